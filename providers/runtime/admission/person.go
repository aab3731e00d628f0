package admission

import (
	"iter"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// personLimit rejects a new environment that would exceed perPerson.maxEnvironments. An environment that an owner transfers to the user is
// not checked, because it already has a grant.
func (d *decider) personLimit(a Applicant) *v1alpha1.Refusal {
	most := d.quotaOfPerson(a).MaxEnvironments
	if most == nil {
		return nil
	}
	var has int32
	for other := range d.othersOfPerson(a) {
		if !other.Leaving {
			has++
		}
	}
	if has < *most {
		return nil
	}
	return refuse(steading.ReasonPersonLimit,
		"%s has %d of at most %d %s: back up and delete an environment, or ask the operator to raise the Tenant's spec.quota.perPerson.maxEnvironments",
		a.Request.Person, has, *most, a.kindName())
}

// personTotal rejects growth beyond perPerson.total. Builders do not count, since the operator sets their size.
func (d *decider) personTotal(a Applicant, want steading.Resources) *v1alpha1.Refusal {
	budget := d.quotaOfPerson(a).Total
	if budget == nil || a.Request.Builder {
		return nil
	}
	sum, kept := want, steading.Resources{}
	for _, held := range d.chargedToPerson(a) {
		if size := held.Counts(); size != nil {
			sum, kept = sum.Add(*size), kept.Add(held.excess())
		}
	}
	for _, w := range want.Amounts() {
		projected, most := amountOf(sum, w.Name), amountOf(*budget, w.Name)
		if projected.Cmp(most) > 0 && w.Quantity.Cmp(amountOf(capsOf(a), w.Name)) > 0 {
			refusal := refuse(steading.ReasonPersonLimit,
				"the total %s of %s would be %s, but the quota per user is %s: %s, back up and delete an environment, or ask the operator to raise the Tenant's spec.quota.perPerson.total.%[1]s%[6]s",
				w.Name, a.Request.Person, formatQuantity(projected), formatQuantity(most), d.lower(a, w.Name), usedBy(d.chargedToPerson(a), (*Allocation).Counts, w.Name))
			return untilShrunk(refusal, w.Name, minus(projected, most), kept)
		}
	}
	return nil
}

// chargedToPerson yields the user's other environments with their allocations as perPerson.total counts them. A stopped environment counts
// in full unless it has expired, so that this limit never delays a start.
func (d *decider) chargedToPerson(a Applicant) iter.Seq2[Applicant, *Allocation] {
	return func(yield func(Applicant, *Allocation) bool) {
		for other, held := range d.othersOfPerson(a) {
			charged := *held
			charged.Grant.GivenBack = held.Grant.GivenBack && other.expired()
			if !yield(other, &charged) {
				return
			}
		}
	}
}

func (s *State) quotaOfPerson(a Applicant) steading.PersonQuota {
	if a.Request.Person == "" || s.Quota.PerPerson == nil {
		return steading.PersonQuota{}
	}
	return *s.Quota.PerPerson
}

// othersOfPerson yields the user's other environments with their current allocations. The applicant is excluded by comparing allocations
// instead of UIDs, because a dry run shares the allocation of the environment that it plans for.
func (d *decider) othersOfPerson(a Applicant) iter.Seq2[Applicant, *Allocation] {
	return func(yield func(Applicant, *Allocation) bool) {
		for other, held := range d.othersOfTenant(a) {
			same := other.Request.Person == a.Request.Person && other.Request.Builder == a.Request.Builder
			if same && !yield(other, held) {
				return
			}
		}
	}
}
