package rollout

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
)

// sizeOf maps the resources of the ResourceQuota to the Environment fields that determine their limits.
var sizeOf = map[corev1.ResourceName]string{
	corev1.ResourcePods:            "spec.size.cpu",
	corev1.ResourceLimitsCPU:       "spec.size.cpu",
	corev1.ResourceLimitsMemory:    "spec.size.memory",
	corev1.ResourceRequestsStorage: "spec.size.storage",
}

// WithRemedy appends a remedy, such as the required size, to a rejection by the environment's quotas.
func WithRemedy(message string) string {
	if quotaerror.ExcessOf(names.PriorityQuota, message) != nil {
		return message + ": set another priorityClassName, or none; this priority class is reserved for cluster-critical pods"
	}
	over := quotaerror.ExcessOf(names.Quota, message)
	if over == nil {
		return message
	}
	least := map[string]resource.Quantity{}
	for name, field := range sizeOf {
		requested, used := over.Requested[name], over.Used[name]
		if requested == "" || used == "" {
			continue
		}
		need := sum(requested, used)
		if name == corev1.ResourcePods {
			need = *resource.NewMilliQuantity(need.Value()*v1alpha1.PodCPU, resource.DecimalSI)
		}
		if have, ok := least[field]; !ok || need.Cmp(have) > 0 {
			least[field] = need
		}
	}
	if len(least) == 0 {
		return message
	}
	var sizes []string
	for _, field := range slices.Sorted(maps.Keys(least)) {
		if q := least[field]; !q.IsZero() {
			field += " to at least " + q.String()
		}
		sizes = append(sizes, field)
	}
	return message + ": raise " + strings.Join(sizes, " and ") + ", or run fewer workloads in the namespace"
}

// sum adds two quantities. It returns zero if either cannot be parsed, for example because it was redacted.
func sum(a, b string) resource.Quantity {
	x, err := resource.ParseQuantity(a)
	if err != nil {
		return resource.Quantity{}
	}
	y, err := resource.ParseQuantity(b)
	if err != nil {
		return resource.Quantity{}
	}
	x.Add(y)
	return x
}
