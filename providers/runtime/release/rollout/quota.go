package rollout

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// overQuota matches a rejection by the environment's ResourceQuota. The message lists only the exceeded resources.
var overQuota = regexp.MustCompile(`exceeded quota: ` + names.Quota + `, requested: ([^ ]+), used: ([^ ]+), limited: `)

// sizeOf maps the resources of the ResourceQuota to the Environment fields that determine their limits.
var sizeOf = map[string]string{"pods": "spec.size.cpu", "limits.cpu": "spec.size.cpu", "limits.memory": "spec.size.memory", "requests.storage": "spec.size.storage"}

// overPriority appears in the rejection of a pod with a system priority class.
const overPriority = "exceeded quota: " + names.PriorityQuota + ","

// WithRemedy appends a remedy, such as the required size, to a rejection by the environment's quotas.
func WithRemedy(message string) string {
	if strings.Contains(message, overPriority) {
		return message + ": set another priorityClassName, or none; this priority class is reserved for cluster-critical pods"
	}
	m := overQuota.FindStringSubmatch(message)
	if m == nil {
		return message
	}
	used := strings.Split(m[2], ",")
	least := map[string]resource.Quantity{}
	for _, requested := range strings.Split(m[1], ",") {
		name, amount, _ := strings.Cut(requested, "=")
		field, ok := sizeOf[name]
		if !ok {
			continue
		}
		i := slices.IndexFunc(used, func(u string) bool { return strings.HasPrefix(u, name+"=") })
		if i < 0 {
			continue
		}
		need := sum(amount, used[i][len(name)+1:])
		if name == "pods" {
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
