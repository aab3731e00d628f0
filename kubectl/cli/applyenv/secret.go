package applyenv

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// SecretRef returns the reference to a Secret in an environment's tenant.
func SecretRef(e *steading.Environment, name string) client.Ref {
	return client.Ref{Resource: corev1.SchemeGroupVersion.WithResource("secrets"), Namespace: e.Namespace, Name: name}
}

// NewSecret returns a Secret that the plugin writes for an environment.
func NewSecret(e *steading.Environment, name string, data map[string][]byte) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{names.LabelComposeOf: e.Name}}, Data: data}
}

// WrittenNow returns the annotations of a Secret that no claim refers to yet. Without them, the platform would delete the Secret as the
// leftover of an earlier environment with the same name.
func WrittenNow() map[string]string {
	return map[string]string{names.AnnotationWrittenAt: time.Now().UTC().Format(time.RFC3339)}
}

// ReplaceSecret writes a whole Secret without reading it, which a member may not do, and reports whether the Secret changed. It detects a
// change by comparing the resourceVersion from a dry run with the resourceVersion after the write. Only a real change increments the
// resourceVersion.
func ReplaceSecret(ctx context.Context, c *client.Client, e *steading.Environment, secret *corev1.Secret) (changed bool, _ error) {
	ref := SecretRef(e, secret.Name)
	before, dryRun := secret.DeepCopy(), ref
	dryRun.DryRun = true
	err := c.Replace(ctx, dryRun, before)
	if kerrors.IsNotFound(err) {
		err = c.Create(ctx, ref, secret)
	} else if err == nil {
		err = c.Replace(ctx, ref, secret)
	}
	if err != nil {
		return false, fmt.Errorf("cannot write the Secret %s: %w", ref.Name, err)
	}
	return secret.ResourceVersion != before.ResourceVersion, nil
}
