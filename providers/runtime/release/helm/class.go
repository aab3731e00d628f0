package helm

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/class"
)

// classify applies the environment's class to an object's pods and PersistentVolumeClaims.
func (s stamp) classify(obj *unstructured.Unstructured) error {
	if s.class == nil {
		return nil
	}
	// Apply the class's minimum size only to the home volume and the volumes in spec.volumes, because admission accounts for the minimum
	// only for these.
	if s.component == "" && (obj.GetName() == names.HomeClaim(s.identity.Tenant) || obj.GetLabels()[names.LabelVolume] != "") {
		if err := raiseClaim(obj, s.class.MinVolumeSize.Quantity()); err != nil {
			return err
		}
	}
	claims := mapsAt(obj.Object, "spec", "volumeClaimTemplates")
	if obj.GetKind() == kindClaim {
		claims = append(claims, obj.Object)
	}
	var err error
	if pod := podIn(obj); pod != nil {
		for _, volume := range mapsAt(pod, "volumes") {
			claims = append(claims, mapsAt(volume, "ephemeral", "volumeClaimTemplate")...)
		}
		err = cmp.Or(s.classifyPod(pod), s.annotatePod(obj))
	}
	for i := 0; i < len(claims) && err == nil; i++ {
		err = s.classifyClaim(claims[i])
	}
	if err != nil {
		return refuse("the chart contains %s with %w: remove that setting from the chart's values, or choose another spec.class", describe(obj), err)
	}
	return nil
}

// classifyPod applies the class to a pod spec. It writes back only the fields that a class sets, so that the chart's other fields are
// unchanged.
func (s stamp) classifyPod(pod map[string]any) error {
	spec := corev1.PodSpec{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(pod, &spec); err != nil {
		return nil //nolint:nilerr // The API server reports the malformed field, or else the admission policy refuses the pod.
	}
	if err := class.Pod(s.class, &spec); err != nil {
		return err
	}
	set, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&corev1.PodSpec{
		RuntimeClassName: spec.RuntimeClassName, HostUsers: spec.HostUsers, NodeSelector: spec.NodeSelector, Tolerations: spec.Tolerations,
	})
	if err != nil {
		return err
	}
	delete(set, "containers")
	maps.Copy(pod, set)
	for _, container := range mapsAt(pod, "containers") {
		if s.component == "" && container["name"] == names.RuntimeContainer {
			return s.giveExtended(container)
		}
	}
	return nil
}

func (s stamp) annotatePod(obj *unstructured.Unstructured) error {
	for _, template := range slices.Concat(mapsAt(obj.Object, "spec", "template"), mapsAt(obj.Object, "spec", "jobTemplate", "spec", "template")) {
		for key, value := range s.class.PodAnnotations {
			if err := setNested(template, value, "metadata", "annotations", key); err != nil {
				return err
			}
		}
	}
	return nil
}

// giveExtended sets the extended resources of the runtime's container. It first removes existing amounts, because the manifest of an
// earlier revision may contain them during a rollback.
func (s stamp) giveExtended(container map[string]any) error {
	for name := range s.class.ExtendedResources {
		unstructured.RemoveNestedField(container, "resources", "limits", name)
	}
	for name, amount := range s.class.RuntimeResources {
		if err := setNested(container, strconv.FormatInt(amount, 10), "resources", "limits", name); err != nil {
			return err
		}
	}
	return nil
}

func (s stamp) classifyClaim(claim map[string]any) error {
	asked, _, _ := unstructured.NestedString(claim, "spec", "storageClassName")
	name, err := class.Volume(s.class, asked)
	if name == "" {
		return err
	}
	return setNested(claim, name, "spec", "storageClassName")
}

// podIn returns the spec of a workload's pods, without copying it, or nil.
func podIn(obj *unstructured.Unstructured) map[string]any {
	for _, path := range [][]string{{"spec", "template", "spec"}, {"spec", "jobTemplate", "spec", "template", "spec"}} {
		if found := mapsAt(obj.Object, path...); len(found) > 0 && found[0]["containers"] != nil {
			return found[0]
		}
	}
	return nil
}

// mapsAt returns the map at a path, or the maps of the list there, without copying them.
func mapsAt(obj map[string]any, path ...string) []map[string]any {
	found, _, _ := unstructured.NestedFieldNoCopy(obj, path...)
	items, isList := found.([]any)
	if !isList {
		items = []any{found}
	}
	var all []map[string]any
	for _, item := range items {
		if m, ok := item.(map[string]any); ok {
			all = append(all, m)
		}
	}
	return all
}
