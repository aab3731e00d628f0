package catalog

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// SecretsKind is the kind of the artifact with the Secrets and ConfigMaps that a claim names.
const SecretsKind = "secrets"

// StoreOf returns the store that an artifact was made from.
func StoreOf(a bundle.Artifact) runtimev1.StoreReference {
	return runtimev1.StoreReference{Component: a.Component, Name: a.Name, Kind: a.Kind}
}

// AsOf returns the moment that a bundle holds, or else when it was begun.
func AsOf(m bundle.Manifest) time.Time {
	if m.DataAt.IsZero() {
		return m.CreatedAt
	}
	return m.DataAt
}

// Describe writes what a complete bundle holds into the status of an export.
func Describe(m bundle.Manifest, e *v1alpha1.EnvironmentExport) {
	claim, _ := yaml.JSONToYAML(m.Claim) // It was parsed as JSON with its manifest.
	e.Name, e.UID, e.Scheduled, e.Size, e.Claim = m.Environment, types.UID(m.EnvironmentUID), m.Scheduled, m.Size(), string(claim)
	e.Phase, e.Reason, e.Message, e.Bundle, e.StartedAt = v1alpha1.Complete, "", "", m.ID, new(metav1.NewTime(m.CreatedAt))
	e.Stores, e.NotIncluded, e.WholeSize = nil, nil, m.WholeSize()
	if !m.DataAt.IsZero() {
		e.DataAt = new(metav1.NewTime(m.DataAt))
	}
	if at, err := time.Parse(time.RFC3339, m.Annotations[ExpiresAnnotation]); err == nil {
		e.ExpiresAt = new(metav1.NewTime(at))
	}
	if e.SafetyOf = m.Annotations[SafetyAnnotation]; m.Private {
		e.Encryption = &v1alpha1.Encryption{Recipients: m.Recipients, LockedIdentity: m.LockedIdentity}
	}
	for _, a := range m.Artifacts {
		if a.Kind != SecretsKind {
			e.Stores = append(e.Stores, v1alpha1.StoreProgress{
				StoreReference: StoreOf(a), State: v1alpha1.StoreCopied, DataSize: a.DataSize, Size: a.Size, SHA256: a.SHA256,
				Base: a.Layers()[0].Bundle, WholeDataSize: a.WholeDataSize,
			})
		}
	}
	for _, o := range m.NotIncluded {
		e.NotIncluded = append(e.NotIncluded, runtimev1.Omission(o))
	}
}

// claimFrom returns a bundle's claim with another spec.from.export.
func claimFrom(claim []byte, export string) ([]byte, error) {
	if len(claim) == 0 {
		return claim, nil
	}
	u := &unstructured.Unstructured{}
	if err := u.UnmarshalJSON(claim); err != nil {
		return nil, err
	}
	if err := unstructured.SetNestedField(u.Object, export, "spec", "from", "export"); err != nil {
		return nil, err
	}
	return u.MarshalJSON()
}

// Size formats a number of bytes for messages.
func Size(n int64) string { return bundle.FormatSize(n) }
