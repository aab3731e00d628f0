// Package dryrun checks with server-side dry runs whether a cluster admits a workload and its pod. It changes nothing.
package dryrun

import (
	"context"
	"encoding/json"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/quotaerror"
)

// A Workload is an object with a pod template, such as a Deployment or a Job.
type Workload struct {
	metav1.TypeMeta `json:",inline"`
	Metadata        metav1.ObjectMeta `json:"metadata"`
	Spec            json.RawMessage   `json:"spec"`
}

// Deployment returns a Deployment with one replica, which selects the labels of the template.
func Deployment(namespace, name string, template corev1.PodTemplateSpec) (Workload, error) {
	spec, err := json.Marshal(struct {
		Selector metav1.LabelSelector   `json:"selector"`
		Template corev1.PodTemplateSpec `json:"template"`
	}{metav1.LabelSelector{MatchLabels: template.Labels}, template})
	return Workload{
		TypeMeta: metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"},
		Metadata: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: template.Labels}, Spec: spec,
	}, err
}

// Template returns the workload's pod template.
func (w Workload) Template() (corev1.PodTemplateSpec, error) {
	var spec struct {
		Template corev1.PodTemplateSpec `json:"template"`
	}
	err := json.Unmarshal(w.Spec, &spec)
	return spec.Template, err
}

// In returns a copy of the workload in another namespace.
func (w Workload) In(namespace string) Workload {
	w.Metadata.Namespace = namespace
	return w
}

// Try returns the API server's error for the creation of the workload or of its pod. Both are tried, because a webhook may inspect only one
// of them. The error is a NotFound error if the namespace does not exist.
//
// The requests have the caller's identity. On OpenShift, an administrator may therefore create a pod that its ReplicaSet may not.
func (w Workload) Try(ctx context.Context, caller *client.Client) error {
	config, err := caller.Config()
	if err != nil {
		return err
	}
	config.WarningHandler = rest.NoWarnings{} // The warnings would describe objects that are not created.
	c := client.For(config, "")
	pod, err := w.pod(ctx, c)
	if err != nil {
		return err
	}
	resource := schema.FromAPIVersionAndKind(w.APIVersion, w.Kind).GroupVersion().WithResource(strings.ToLower(w.Kind) + "s")
	if err := create(ctx, c, client.Ref{Resource: resource, Namespace: w.Metadata.Namespace}, w); err != nil || pod == nil {
		return err
	}
	if err := create(ctx, c, client.Ref{Resource: client.Pods, Namespace: w.Metadata.Namespace}, pod); err != nil {
		return PodError{err}
	}
	return nil
}

// A PodError is the error for the pod of a workload that the cluster accepts.
type PodError struct{ error }

func (e PodError) Unwrap() error { return e.error }

// pod returns the workload's pod. Kubernetes rejects a pod whose ServiceAccount does not exist yet, so the pod then gets the default
// ServiceAccount. The result is nil if that is missing too, as in a namespace that was just created.
func (w Workload) pod(ctx context.Context, c *client.Client) (*corev1.Pod, error) {
	template, err := w.Template()
	if err != nil {
		return nil, err
	}
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Name = w.Metadata.Name
	pod.Spec.DeprecatedServiceAccount = ""
	for _, account := range []string{template.Spec.ServiceAccountName, "default"} {
		if account == "" {
			continue
		}
		_, err := client.Get[metav1.PartialObjectMetadata](ctx, c, client.NewRef("", "v1", "serviceaccounts").Named(w.Metadata.Namespace, account))
		if !kerrors.IsNotFound(err) {
			pod.Spec.ServiceAccountName = account
			return pod, err
		}
	}
	return nil, nil //nolint:nilnil // No pod can be tried.
}

func create(ctx context.Context, c *client.Client, ref client.Ref, object any) error {
	ref.DryRun = true
	// Send a copy, because Create decodes the response into its argument, whose maps and slices the caller shares.
	text, err := json.Marshal(object)
	if err != nil {
		return err
	}
	err = c.Create(ctx, ref, new(json.RawMessage(text)))
	if kerrors.IsAlreadyExists(err) { // Admission precedes the check of the name.
		return nil
	}
	return err
}

// Rejected reports whether an error of [Workload.Try] is a decision about the object. An exhausted quota is not, because the pod may
// replace another pod.
func Rejected(err error) bool {
	if kerrors.IsForbidden(err) {
		return !client.QuotaIsBusy(err) && !quotaerror.Exceeded(err.Error())
	}
	return kerrors.IsInvalid(err) || kerrors.IsBadRequest(err)
}
