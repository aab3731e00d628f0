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
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/adoption"
)

const configKind = "ClusterProviderConfig"

var (
	secretKind       = corev1.SchemeGroupVersion.WithKind("Secret")
	backupConfigKind = kindOf("backup", configKind)
	tenantKind       = steading.GroupVersion.WithKind(steading.TenantKind)
	environmentKind  = steading.GroupVersion.WithKind(steading.EnvironmentKind)
)

// kindOf returns a kind of a provider's API group.
func kindOf(provider, kind string) schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: provider + "." + steading.Group, Version: steading.GroupVersion.Version, Kind: kind}
}

// The kinds of usage records.
const (
	dayKind   = "UsageDay"
	eventKind = "UsageEvent"
)

// The kinds in a kit, grouped by scope. Each kind comes before the kinds that refer to it.
var (
	clusterKinds = []schema.GroupVersionKind{
		backupConfigKind, kindOf("engine", configKind),
		kindOf("forgejo", configKind), kindOf("runtime", configKind),
	}
	systemKinds = []schema.GroupVersionKind{
		secretKind, kindOf("runtime", dayKind), kindOf("runtime", eventKind), tenantKind,
	}
	tenantKinds = []schema.GroupVersionKind{
		secretKind, corev1.SchemeGroupVersion.WithKind("ConfigMap"), steading.GroupVersion.WithKind(steading.ContextKind),
		environmentKind, steading.GroupVersion.WithKind(steading.RunnerPoolKind),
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

// Access calls read while the caller has permission to read a tenant's namespace. It may call read again after an error.
type Access func(ctx context.Context, tenant string, read func() error) error

// AsAdministrator is the [Access] of a caller who may read everything.
func AsAdministrator(_ context.Context, _ string, read func() error) error { return read() }

// Collect builds a kit from a running platform.
func Collect(ctx context.Context, c Cluster, access Access) (*Kit, error) {
	k := &Kit{Version: kitVersion}
	if err := cmp.Or(k.collect(ctx, c, ""), k.collect(ctx, c, names.SystemNamespace), k.collectAccounts(ctx, c)); err != nil {
		return nil, err
	}
	for _, item := range slices.Clone(k.Items) {
		if item.GetKind() != steading.TenantKind {
			continue
		}
		if err := access(ctx, item.GetName(), func() error { return k.collect(ctx, c, names.TenantNamespace(item.GetName())) }); err != nil {
			return nil, err
		}
	}
	return k, nil
}

// collect adds the objects of a namespace to the kit. On an error, it adds none of them.
func (k *Kit) collect(ctx context.Context, c Cluster, namespace string) error {
	var items []*unstructured.Unstructured
	for _, kind := range kindsIn(namespace) {
		list, err := c.in(kind, namespace).List(ctx, metav1.ListOptions{})
		if namespace == "" && kerrors.IsNotFound(err) {
			continue // A provider may not be installed.
		}
		if err != nil {
			return fmt.Errorf("cannot list %ss for the kit: %w", kind.Kind, err)
		}
		for _, o := range list.Items {
			if derived(&o) || isLoginKey(&o) || o.GetDeletionTimestamp() != nil {
				continue
			}
			if err := prepare(ctx, c, &o); err != nil {
				return err
			}
			items = append(items, &o)
		}
	}
	k.Items = append(k.Items, items...)
	return nil
}

// derived reports whether a controller recreates the object, so that a kit can omit it. The Environment of a rehearsal is an example.
func derived(o *unstructured.Unstructured) bool {
	// An object counts as owned, and is omitted, only if its owner is a Steading object other than a Cluster. A Context's stored
	// credential, which a Cluster owns, stays in the kit, because it may be the only credential that still works. Objects that other
	// Kubernetes operators own stay too, such as the Secret of an ExternalSecret, which may hold the backup keys.
	owned := slices.ContainsFunc(o.GetOwnerReferences(), func(owner metav1.OwnerReference) bool {
		return strings.Contains(owner.APIVersion, "steading.dev/") && owner.Kind != "Cluster"
	})
	return owned || o.GetAPIVersion() == "v1" && (o.GetName() == "kube-root-ca.crt" ||
		slices.Contains([]string{names.OrderType, names.ReferenceCopyType, string(corev1.SecretTypeServiceAccountToken), "helm.sh/release.v1"}, text(o, "type")))
}

// transient matches the annotations that must not be copied to the recreated object.
var transient = regexp.MustCompile(`crossplane\.io/|^steading\.dev/(abandon|break-glass|recovered-at|recovery-finished-at)$`)

// prepare edits an object so that it can be created on a new control plane.
func prepare(ctx context.Context, c Cluster, o *unstructured.Unstructured) error {
	annotations := map[string]string{}
	maps.Copy(annotations, o.GetAnnotations())
	maps.DeleteFunc(annotations, func(name, _ string) bool { return transient.MatchString(name) })
	uid, err := compositeUID(ctx, c, o)
	if err != nil {
		return err
	}
	if o.GroupVersionKind() == tenantKind { // Some bundles may still belong to the Tenant's predecessors.
		uid = adoption.Join(uid, annotations[names.AnnotationAdoptFrom])
	}
	if uid != "" {
		annotations[names.AnnotationAdoptFrom] = uid
	}
	o.SetAnnotations(annotations)
	// Pin spec.contextRef to the current context. Otherwise admission might choose another context and leave the data behind. The
	// platform's own cluster is not pinned, because the data on it is lost anyway.
	if placed := text(o, "status", "context", "name"); placed != "" && placed != steading.PlatformContext {
		if err := unstructured.SetNestedField(o.Object, placed, "spec", "contextRef", "name"); err != nil {
			return err
		}
	}
	if err := cmp.Or(takeUpdates(o), keepAwaitingRestore(o)); err != nil {
		return err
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

// compositeUID returns the UID of a claim's composite. It is empty if the object is not a claim, or if the composite does not exist yet.
func compositeUID(ctx context.Context, c Cluster, o *unstructured.Unstructured) (string, error) {
	name := text(o, "spec", "resourceRef", "name")
	if name == "" {
		return "", nil
	}
	composite, err := c.Get(ctx, steading.GroupVersion.WithKind(text(o, "spec", "resourceRef", "kind")), "", name)
	if kerrors.IsNotFound(err) {
		return "", nil
	}
	if err != nil {
		return "", fmt.Errorf("cannot read the composite of %s: %w", describe(o), err)
	}
	return string(composite.GetUID()), nil
}

// keepAwaitingRestore sets spec.from again on a cloned Environment that has not finished its restore. Only the status prevents such an
// Environment from starting, and a kit does not include the status.
func keepAwaitingRestore(o *unstructured.Unstructured) error {
	spec, _ := o.Object["spec"].(map[string]any)
	if o.GetKind() != steading.EnvironmentKind || spec == nil || spec["from"] != nil {
		return nil
	}
	e := &steading.Environment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(map[string]any{"status": o.Object["status"]}, e); err != nil {
		return fmt.Errorf("cannot read %s: %w", describe(o), err)
	}
	if e.AwaitsRestore() {
		spec["from"] = map[string]any{}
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
