package helm

import (
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/egresspod"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
	"github.com/steading-dev/steading/providers/internal/quantitycheck"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
)

// A stamp adds the environment's identity to each object and pod template that a chart renders, and rejects objects that an environment's
// chart may not create.
type stamp struct {
	identity v1alpha1.Identity
	// component is the component's name, or empty for the runtime.
	component string
	namespace string
	mapper    meta.RESTMapper
	// stopped is true if the rendered workloads are scaled to zero.
	stopped bool
	// keepVolumes retains a component's Secrets when it is uninstalled, even if it has no volume.
	keepVolumes bool
	// storage is the limit of the namespace's volumes.
	storage resource.Quantity
	// privileged is true if the namespace allows privileged pods.
	privileged bool
	// behindLogin is true if only the gate may reach the pods.
	behindLogin bool
	// sizes are the current sizes of a workspace's PersistentVolumeClaims.
	sizes map[string]*resource.Quantity
	// memory is the default memory limit in Deployments and StatefulSets. If it is nil, the namespace's default applies.
	memory *resource.Quantity
	// class is the environment's class, or nil.
	class *v1alpha1.GrantedClass
	// level is set by [Client.UseLevel].
	level string
	// egress is the [EgressDigest] of the Release. proxy is set by [Client.UseProxy].
	egress string
	proxy  egresspod.Settings
}

// stampOf returns a release's stamp. It sets stopped only for components, because the runtime chart is stopped through its own Helm value.
func stampOf(p v1alpha1.ReleaseParameters, m meta.RESTMapper) stamp {
	s := stamp{identity: p.Identity, namespace: p.Namespace, mapper: m, privileged: p.Docker, behindLogin: p.BehindLogin, class: p.Class}
	s.egress = EgressDigest(p.Egress)
	s.storage = p.Caps.Storage
	if p.Component != nil {
		s.component, s.stopped, s.memory = p.Component.Name, p.Power == steading.PowerStopped, p.Component.DefaultMemory
		s.keepVolumes = p.Component.KeepVolumes
	}
	return s
}

// all checks and stamps the objects, and returns their manifest.
func (s stamp) all(objs []*unstructured.Unstructured) (manifest, error) {
	for _, obj := range objs {
		if err := s.object(obj); err != nil {
			return nil, err
		}
	}
	return manifestOf(objs)
}

func (s stamp) object(obj *unstructured.Unstructured) error {
	gvk := obj.GroupVersionKind()
	mapping, err := s.mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
	if meta.IsNoMatchError(err) {
		return refuse("the chart contains %s, a kind that the cluster does not serve", describe(obj))
	}
	if err != nil {
		return errors.Wrapf(err, "cannot look up the kind of %s", describe(obj))
	}
	if mapping.Scope.Name() == meta.RESTScopeNameRoot {
		hint := ""
		if gvk.Group == rbacv1.GroupName {
			hint = ": look for a value such as rbac.namespaced or rbac.create, in subcharts too"
		}
		return refuse("the chart contains %s, which is cluster-scoped; an environment's charts may create namespaced objects only%s", describe(obj), hint)
	}
	if of, _, _ := unstructured.NestedString(obj.Object, "spec", "type"); gvk.GroupKind().String() == "Service" && (of == "LoadBalancer" || of == "NodePort") {
		return refuse(`the chart contains %s of type %s; environments may not use this type: set a value such as "service.type: ClusterIP", and list the component in spec.expose.services`, describe(obj), of)
	}
	if ns := obj.GetNamespace(); ns != "" && ns != s.namespace {
		return refuse("the chart contains %s in namespace %s; an environment's charts may create objects in %s only", describe(obj), ns, s.namespace)
	}
	if helmRecord(obj) {
		return refuse("the chart contains %s, which is a Helm release record; an environment's charts may not create release records", describe(obj))
	}
	if secretType(obj) == corev1.SecretTypeServiceAccountToken {
		return refuse("the chart contains %s of type %s; an environment's charts may not create Secrets of this type: mount the ServiceAccount's token in the pods instead", describe(obj), secretType(obj))
	}
	if s.component != "" && names.OfRuntime(s.identity.Tenant, obj.GetName()) {
		return refuse("the chart contains %s, whose name is reserved for the environment's runtime; rename the component or the object", describe(obj))
	}
	if gvk.Kind == "Service" && gateconfig.IsBackend(obj.GetName()) {
		return refuse("the chart contains %s, whose name is reserved for the auth proxy (gate); rename the object", describe(obj))
	}
	// Reject out-of-bounds quantities now, before Helm parses them when it decodes the object into its Go type.
	if err := quantitycheck.Check(obj.Object); err != nil {
		return refuse("the chart contains %s with a quantity that is out of bounds: %w", describe(obj), err)
	}
	if err := s.keepSize(obj); err != nil {
		return err
	}
	if err := s.classify(obj); err != nil {
		return err
	}
	if err := s.giveLevel(obj); err != nil {
		return err
	}
	retainedvolumes.RetainInManifest(obj)
	obj.SetNamespace(s.namespace)
	if obj.GetKind() == "NetworkPolicy" {
		// Remove the chart's egress rules. Network policies are additive, so these rules could only allow traffic that steading-egress
		// blocks.
		unstructured.RemoveNestedField(obj.Object, "spec", "egress")
	}
	if s.stopped {
		if err := stop(obj); err != nil {
			return err
		}
	}
	if !isLongRunning(obj) {
		s.memory = nil
	}
	if err := s.mark(obj.Object); err != nil {
		return err
	}
	return s.connectToProxy(obj) // This comes last, because it copies the limits that mark has added.
}

// isLongRunning reports whether an object is a long-running workload: a Deployment or a StatefulSet.
func isLongRunning(obj *unstructured.Unstructured) bool {
	return obj.GetKind() == kindDeployment || obj.GetKind() == "StatefulSet"
}

// helmRecord reports whether an object imitates a Helm record by its labels, type or name.
func helmRecord(obj *unstructured.Unstructured) bool {
	owner, _, _ := unstructured.NestedString(obj.Object, "metadata", "labels", "owner")
	release, _, _ := unstructured.NestedString(obj.Object, "metadata", "labels", "name")
	labeled := owner == "helm" && release != ""
	return obj.GetKind() == kindSecret && (labeled || strings.HasPrefix(string(secretType(obj)), "helm.sh/") || strings.HasPrefix(obj.GetName(), "sh.helm.release."))
}

// secretType returns a Secret's type, or "" for other kinds.
func secretType(obj *unstructured.Unstructured) corev1.SecretType {
	if obj.GetKind() != kindSecret {
		return ""
	}
	of, _, _ := unstructured.NestedString(obj.Object, "type")
	return corev1.SecretType(of)
}

// mark checks an object and its nested pod templates, and adds missing resource limits and the identity labels to them.
func (s stamp) mark(obj map[string]any) error {
	for _, field := range []string{"serviceAccountName", "serviceAccount"} {
		if account, _, _ := unstructured.NestedString(obj, "spec", field); names.OfSteading(account) {
			return refuse("the chart contains pods that run as ServiceAccount %s, which is reserved for Steading: use another ServiceAccount", account)
		}
	}
	if v := podsecurity.NonClaimVolumes(podVolumes(obj)); v != "" && !s.privileged {
		return refuse("the chart contains pods in which %s: use a PersistentVolumeClaim", v)
	}
	if err := limit(obj, s.memory); err != nil {
		return err
	}
	if err := s.metadata(obj); err != nil {
		return err
	}
	for _, path := range [][]string{{"spec", "template"}, {"spec", "jobTemplate"}} {
		inner, ok, err := unstructured.NestedMap(obj, path...)
		if err != nil || !ok || inner["spec"] == nil {
			continue
		}
		if err := s.mark(inner); err != nil {
			return err
		}
		if err := unstructured.SetNestedMap(obj, inner, path...); err != nil {
			return err
		}
	}
	return nil
}

// podVolumes returns the volumes of a pod or pod template. It returns nil if they cannot be decoded: in that case the object is of another
// kind, or the API server rejects it.
func podVolumes(obj map[string]any) []corev1.Volume {
	all, _, _ := unstructured.NestedFieldNoCopy(obj, "spec", "volumes")
	spec := corev1.PodSpec{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(map[string]any{"volumes": all}, &spec); err != nil {
		return nil
	}
	return spec.Volumes
}

// metadata adds the environment's identity as labels and annotations. It does not change app.kubernetes.io/managed-by, which Helm needs to
// recognize its objects.
func (s stamp) metadata(obj map[string]any) error {
	marks := IdentityLabels(s.identity)
	if s.component != "" {
		marks[names.LabelComponent] = s.component
	}
	for k, v := range marks {
		for _, in := range []string{"labels", "annotations"} {
			if err := setNested(obj, v, "metadata", in, k); err != nil {
				return refuse("cannot label an object: its metadata is malformed: %w", err)
			}
		}
	}
	return nil
}

// setNested sets a nested field, and replaces any parent field that is null. Null parents are common, because templates often render a key
// without a value.
func setNested(obj map[string]any, value any, path ...string) error {
	for i := 1; i < len(path); i++ {
		if found, ok, _ := unstructured.NestedFieldNoCopy(obj, path[:i]...); ok && found == nil {
			unstructured.RemoveNestedField(obj, path[:i]...)
		}
	}
	return unstructured.SetNestedField(obj, value, path...)
}

// IdentityLabels returns the identity labels of an environment's Helm objects and records.
func IdentityLabels(id v1alpha1.Identity) map[string]string {
	return map[string]string{
		names.LabelTenant:      id.Tenant,
		names.LabelEnvironment: id.Environment,
		names.LabelComposite:   string(id.UID),
	}
}

// stop scales a Deployment or StatefulSet to zero, or suspends a Job or CronJob. It is used only for components, because the runtime chart
// stops its own workloads.
func stop(obj *unstructured.Unstructured) error {
	var err error
	switch obj.GroupVersionKind().GroupKind().String() {
	case "Deployment.apps", "StatefulSet.apps":
		err = unstructured.SetNestedField(obj.Object, int64(0), "spec", "replicas")
	case "CronJob.batch", "Job.batch":
		err = unstructured.SetNestedField(obj.Object, true, "spec", "suspend")
	}
	if err != nil {
		return refuse("cannot stop %s: its spec is malformed: %w", describe(obj), err)
	}
	return nil
}
