package catalog

import (
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/bytesize"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// SecretsKind is the kind of the artifacts that hold Secrets.
const SecretsKind = "secrets"

// Names of the artifacts of [SecretsKind].
const (
	// ClaimSecrets is the artifact with the Secrets and ConfigMaps that the Environment claim refers to.
	ClaimSecrets = "claim"
	// ChartSecrets is the artifact with the Secrets that Helm charts have rendered.
	ChartSecrets = "charts"
)

// StoreOf returns the store that an artifact was created from.
func StoreOf(a bundle.Artifact) runtimev1.StoreReference {
	return runtimev1.StoreReference{Component: a.Component, Name: a.Name, Kind: a.Kind}
}

// AsOf returns the point in time of a bundle's data, or else the time when the bundle was started.
func AsOf(m bundle.Manifest) time.Time {
	if m.DataAt.IsZero() {
		return m.CreatedAt
	}
	return m.DataAt
}

// Describe fills in the status of an export from the manifest of a sealed bundle.
func Describe(m bundle.Manifest, e *v1alpha1.EnvironmentExport) {
	claim, _ := yaml.JSONToYAML(m.Claim) // Cannot fail: the claim was parsed with its manifest.
	e.Name, e.UID, e.Scheduled, e.Size, e.Claim = m.Environment, types.UID(m.EnvironmentUID), m.Scheduled, m.Size(), string(claim)
	e.Bundle, e.StartedAt = m.ID, new(metav1.NewTime(m.CreatedAt))
	SetResult(m, e)
	e.Stores, e.NotIncluded, e.WholeSize = nil, nil, m.WholeSize()
	if !m.DataAt.IsZero() {
		e.DataAt = new(metav1.NewTime(m.DataAt))
	}
	if at := m.ExpiresAt(); !at.IsZero() {
		e.ExpiresAt = new(metav1.NewTime(at))
	}
	e.SafetyOf = m.Annotations[bundle.SafetyAnnotation]
	e.Obsolescence = obsolescenceOf(m)
	e.Lineage = lineageOf(m)
	e.InheritedUntil = inheritedUntilOf(m)
	e.Objects = nil
	for _, o := range m.Objects {
		e.Objects = append(e.Objects, v1alpha1.SavedObject(o))
	}
	if m.Private {
		e.Encryption = &v1alpha1.Encryption{Recipients: m.Recipients, LockedIdentity: m.LockedIdentity}
	}
	for _, a := range m.Artifacts {
		if a.Kind != SecretsKind {
			e.Stores = append(e.Stores, v1alpha1.StoreProgress{
				StoreReference: StoreOf(a), State: v1alpha1.StoreCopied, DataSize: a.DataSize, Size: a.Size, SHA256: a.SHA256,
				Base: a.Layers()[0].Bundle, WholeDataSize: a.WholeDataSize, PatchedSHA256: a.PatchedSHA256, DiskBytes: a.DiskBytes, Inodes: a.Inodes,
			})
		}
	}
	for _, o := range m.NotIncluded {
		e.NotIncluded = append(e.NotIncluded, runtimev1.Omission(o))
	}
}

// SetResult sets the phase and defect in an export's status from its manifest. It assumes that all files of the bundle are in the bucket.
func SetResult(m bundle.Manifest, e *v1alpha1.EnvironmentExport) {
	e.Phase, e.Reason, e.Message, e.Defect = v1alpha1.Complete, "", "", nil
	switch d := m.Defect(); {
	case d == nil:
	case d.Partial:
		Reject(e, d.Reason, d.String())
	default:
		e.Defect = &v1alpha1.Defect{Reason: xpv2.ConditionReason(d.Reason), Message: d.String()}
	}
}

// Reject marks an export as failed because its bundle cannot restore all data.
func Reject(e *v1alpha1.EnvironmentExport, reason, message string) {
	e.Defect = &v1alpha1.Defect{Reason: xpv2.ConditionReason(reason), Message: message}
	e.Phase, e.Reason, e.Message = v1alpha1.Failed, e.Defect.Reason, message
}

// claimFrom returns the JSON of a bundle's Environment claim with spec.from.export set to export.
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
func Size(n int64) string { return bytesize.Format(n) }
