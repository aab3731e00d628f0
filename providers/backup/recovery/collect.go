package recovery

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const configKind = runtimev1.ClusterProviderConfigKind

// The kinds in a kit, grouped by scope. Each comes before the kinds that refer to it.
var (
	clusterKinds = []schema.GroupVersionKind{
		backupv1.GroupVersion.WithKind(configKind), enginev1.GroupVersion.WithKind(configKind),
		forgejov1.GroupVersion.WithKind(configKind), runtimev1.GroupVersion.WithKind(configKind),
	}
	systemKinds = []schema.GroupVersionKind{
		corev1.SchemeGroupVersion.WithKind("Secret"), runtimev1.GroupVersion.WithKind("UsageEvent"), steading.GroupVersion.WithKind(steading.TenantKind),
	}
	tenantKinds = []schema.GroupVersionKind{
		corev1.SchemeGroupVersion.WithKind("Secret"), corev1.SchemeGroupVersion.WithKind("ConfigMap"), steading.GroupVersion.WithKind(steading.ContextKind),
		steading.GroupVersion.WithKind(steading.EnvironmentKind), steading.GroupVersion.WithKind(steading.RunnerPoolKind),
	}
)

func kindsIn(namespace string) []schema.GroupVersionKind {
	if _, ok := names.TenantOf(namespace); ok {
		return tenantKinds
	}
	return map[string][]schema.GroupVersionKind{"": clusterKinds, names.SystemNamespace: systemKinds}[namespace]
}

func belongs(o *unstructured.Unstructured) bool {
	return slices.Contains(kindsIn(o.GetNamespace()), o.GroupVersionKind())
}

// Collect a kit from a running platform. The client has to read the Secrets in tenants' namespaces.
func Collect(ctx context.Context, c client.Reader) (*Kit, error) {
	k := &Kit{Version: kitVersion}
	if err := cmp.Or(k.collect(ctx, c, ""), k.collect(ctx, c, names.SystemNamespace)); err != nil {
		return nil, err
	}
	for _, item := range slices.Clone(k.Items) {
		if item.GetKind() != steading.TenantKind {
			continue
		}
		if err := k.collect(ctx, c, names.TenantNamespace(item.GetName())); err != nil {
			return nil, err
		}
	}
	return k, nil
}

func (k *Kit) collect(ctx context.Context, c client.Reader, namespace string) error {
	for _, kind := range kindsIn(namespace) {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		// A platform need not have every provider.
		if err := c.List(ctx, list, client.InNamespace(namespace)); err != nil && (namespace != "" || !meta.IsNoMatchError(err)) {
			return fmt.Errorf("cannot list %ss for the kit: %w", kind.Kind, err)
		}
		for _, o := range list.Items {
			if derived(&o) || o.GetDeletionTimestamp() != nil {
				continue
			}
			if err := prepare(ctx, c, &o); err != nil {
				return err
			}
			k.Items = append(k.Items, &o)
		}
	}
	return nil
}

// derived reports whether a controller makes the object again, as it does the Environment of a rehearsal.
func derived(o *unstructured.Unstructured) bool {
	// A context's kept credential stays: it may be the only one that still works. So does what other operators own, such as the
	// Secret of an ExternalSecret: it may hold the keys of the bundles.
	owned := slices.ContainsFunc(o.GetOwnerReferences(), func(owner metav1.OwnerReference) bool {
		return strings.Contains(owner.APIVersion, "steading.dev/") && owner.Kind != runtimev1.ClusterKind
	})
	return owned || o.GetAPIVersion() == "v1" && (o.GetName() == "kube-root-ca.crt" ||
		slices.Contains([]string{names.OrderType, string(corev1.SecretTypeServiceAccountToken), "helm.sh/release.v1"}, text(o, "type")))
}

// transient matches the annotations that must not be copied to the recreated object.
var transient = regexp.MustCompile(`crossplane\.io/|^steading\.dev/(abandon|break-glass)$`)

// prepare edits an object so that it can be created on a new control plane.
func prepare(ctx context.Context, c client.Reader, o *unstructured.Unstructured) error {
	annotations := map[string]string{}
	maps.Copy(annotations, o.GetAnnotations())
	maps.DeleteFunc(annotations, func(name, _ string) bool { return transient.MatchString(name) })
	if name := text(o, "spec", "resourceRef", "name"); name != "" {
		composite := &unstructured.Unstructured{}
		composite.SetGroupVersionKind(steading.GroupVersion.WithKind(text(o, "spec", "resourceRef", "kind")))
		if err := c.Get(ctx, client.ObjectKey{Name: name}, composite); err != nil {
			return fmt.Errorf("cannot read the composite of %s: %w", describe(o), err)
		}
		annotations[names.AnnotationAdoptFrom] = string(composite.GetUID())
	}
	o.SetAnnotations(annotations)
	// Pin the context, or admission might choose another and leave the data behind. Data on the platform's own cluster is lost
	// anyway.
	if placed := text(o, "status", "context", "name"); placed != "" && placed != steading.PlatformContext {
		if err := unstructured.SetNestedField(o.Object, placed, "spec", "contextRef", "name"); err != nil {
			return err
		}
	}
	delete(o.Object, "status")
	for _, field := range []string{"resourceRef", "compositionRef", "compositionRevisionRef"} {
		unstructured.RemoveNestedField(o.Object, "spec", field)
	}
	for _, field := range []string{"uid", "resourceVersion", "generation", "managedFields", "finalizers", "ownerReferences"} {
		unstructured.RemoveNestedField(o.Object, "metadata", field)
	}
	return nil
}

func text(o *unstructured.Unstructured, path ...string) string {
	value, _, _ := unstructured.NestedString(o.Object, path...)
	return value
}

func describe(o *unstructured.Unstructured) string {
	if o.GetNamespace() == "" {
		return o.GroupVersionKind().GroupKind().String() + " " + o.GetName()
	}
	return o.GetKind() + " " + o.GetNamespace() + "/" + o.GetName()
}
