package class

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// wildcard is the wildcard for a key, value or effect.
const wildcard = "*"

// addedByKubernetes are the tolerations that the API server's admission plugins add to pods.
var addedByKubernetes = []string{
	corev1.TaintNodeNotReady + "=*:NoExecute", corev1.TaintNodeUnreachable + "=*:NoExecute",
	corev1.TaintNodeMemoryPressure + "=*:NoSchedule",
}

// FormatToleration formats a toleration as key=value:effect, as the admission policy does.
func FormatToleration(t corev1.Toleration) string {
	value := t.Value
	if t.Operator != "" && t.Operator != corev1.TolerationOpEqual {
		value = wildcard
	}
	return cmp.Or(t.Key, wildcard) + "=" + value + ":" + cmp.Or(string(t.Effect), wildcard)
}

// Tolerations returns a class's own tolerations in the form of a pod spec.
func Tolerations(s v1alpha1.ClassSettings) []corev1.Toleration {
	all := make([]corev1.Toleration, 0, len(s.Tolerations))
	for _, t := range s.Tolerations {
		all = append(all, corev1.Toleration{
			Key: t.Key, Operator: corev1.TolerationOperator(t.Operator), Value: t.Value, Effect: corev1.TaintEffect(t.Effect),
		})
	}
	return all
}

// tolerated lists the tolerations that a pod of the class may have.
func tolerated(c *v1alpha1.GrantedClass) []string {
	var all []string
	for _, t := range Tolerations(c.ClassSettings) {
		all = append(all, FormatToleration(t))
	}
	// The admission plugin ExtendedResourceToleration adds these, as on GKE and EKS.
	for _, name := range slices.Sorted(maps.Keys(c.ExtendedResources)) {
		all = append(all, name+"=*:NoSchedule")
	}
	return slices.Concat(all, c.AddedTolerations, addedByKubernetes)
}

// covered reports whether a toleration is no broader than some entry of the list.
func covered(t corev1.Toleration, list []string) bool {
	for _, operator := range []corev1.TolerationOperator{t.Operator, corev1.TolerationOpExists} {
		for _, effect := range []corev1.TaintEffect{t.Effect, ""} {
			if slices.Contains(list, FormatToleration(corev1.Toleration{Key: t.Key, Operator: operator, Value: t.Value, Effect: effect})) {
				return true
			}
		}
	}
	return false
}
