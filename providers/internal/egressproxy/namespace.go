package egressproxy

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	labelPartOf = "app.kubernetes.io/part-of"
	// installer is the managed-by label value of a namespace for proxies that the provider has created. On the platform's cluster, the
	// chart creates the namespace.
	installer = names.EgressNamespace
)

// MissingNamespace returns the namespace for environments' proxies if it has to be created, or else nil. It returns a
// [framework.NotOursError] if the namespace does not belong to Steading.
func MissingNamespace(ctx context.Context, cluster client.Reader) (*corev1.Namespace, error) {
	have, found, err := ensure.Find(ctx, cluster, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: names.EgressNamespace}})
	if found && have.Labels[labelPartOf] != names.ManagedBy {
		err = &framework.NotOursError{What: ensure.Describe(have)}
	}
	if found || err != nil {
		return nil, err
	}
	return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: names.EgressNamespace, Labels: map[string]string{
		labelPartOf: names.ManagedBy, names.LabelManagedBy: installer, "pod-security.kubernetes.io/enforce": "restricted",
	}}}, nil
}

// RemoveNamespace deletes the namespace for proxies if the provider has created it, unless it still has a proxy, such as that of another
// Context's environment.
func RemoveNamespace(ctx context.Context, cluster client.Client) error {
	like := &unstructured.Unstructured{}
	like.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	like.SetName(names.EgressNamespace)
	ns, found, err := ensure.Find(ctx, cluster, like)
	if !found || ns.GetLabels()[names.LabelManagedBy] != installer || ns.GetDeletionTimestamp() != nil {
		return err
	}
	proxies := &unstructured.UnstructuredList{}
	proxies.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("ServiceList"))
	if err := cluster.List(ctx, proxies, client.InNamespace(names.EgressNamespace), client.Limit(1)); err != nil || len(proxies.Items) > 0 {
		return errors.Wrap(err, "cannot list the egress proxies")
	}
	return ensure.Delete(ctx, cluster, ns)
}
