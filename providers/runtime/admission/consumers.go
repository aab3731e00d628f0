package admission

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// maxConsumers is the maximum number of environments that a quota error lists.
const maxConsumers = 5

// othersOfTenant yields the tenant's other environments and builders, with their allocations.
func (d *decider) othersOfTenant(a Applicant) iter.Seq2[Applicant, *Allocation] {
	return func(yield func(Applicant, *Allocation) bool) {
		for _, other := range d.Applicants {
			if held := d.held[other.UID]; held != nil && held != a.Granted && !yield(other, held) {
				return
			}
		}
	}
}

// usedBy returns the last sentence of a quota error, which lists the largest consumers of a resource, or "" if there are no consumers. The
// callback "counted" returns the part of an allocation that counts towards the quota, or nil.
func usedBy(others iter.Seq2[Applicant, *Allocation], counted func(*Allocation) *steading.Resources, resourceName string) string {
	type consumer struct {
		name   string
		amount resource.Quantity
	}
	var all []consumer
	for other, held := range others {
		if size := counted(held); size != nil {
			all = append(all, consumer{other.Environment, amountOf(*size, resourceName)})
		}
	}
	all = slices.DeleteFunc(all, func(c consumer) bool { return c.amount.IsZero() })
	if len(all) == 0 {
		return ""
	}
	slices.SortFunc(all, func(a, b consumer) int { return cmp.Or(b.amount.Cmp(a.amount), cmp.Compare(a.name, b.name)) })
	var named []string
	for _, c := range all[:min(len(all), maxConsumers)] {
		named = append(named, fmt.Sprintf("%s (%s)", c.name, formatQuantity(c.amount)))
	}
	text := ". The quota is used by " + strings.Join(named, ", ")
	if len(all) > maxConsumers {
		text += " and " + count(len(all)-maxConsumers, "other")
	}
	return text
}
