package placement

import (
	"fmt"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// closed refuses all requests while State.Closed is set.
func (t *tally) closed() *v1alpha1.Refusal {
	if t.Closed == "" {
		return nil
	}
	return refuse(steading.ReasonTenantNotReady, "%s", t.Closed)
}

// limit refuses a new environment beyond maxEnvironments. Those being deleted do not count.
func (t *tally) limit(a Applicant, v *verdict) *v1alpha1.Refusal {
	if a.Held != nil {
		return nil
	}
	most := int(*t.Quota.MaxEnvironments)
	if t.environments >= most {
		return refuse(steading.ReasonEnvironmentLimit,
			"tenant %s has %d of at most %d environments%s: delete one, or ask the operator to raise the Tenant's spec.quota.maxEnvironments",
			t.Tenant, t.environments, most, t.beingDeleted("not counting"))
	}
	v.step("admit as environment %d of %d of tenant %s", t.environments+1, most, t.Tenant)
	return nil
}

// docker refuses the privileged sidecar where the operator did not allow it.
func (t *tally) docker(a Applicant, v *verdict) *v1alpha1.Refusal {
	if !a.Request.Docker {
		return nil
	}
	if t.Docker != steading.DockerAllowed {
		return refuse(steading.ReasonDockerDenied,
			"tenant %s may not run the privileged docker sidecar: set spec.docker.enabled to false, or ask the operator to set the Tenant's spec.docker to Allowed", t.Tenant)
	}
	v.grant.Docker = true
	v.step("run the privileged docker sidecar")
	return nil
}

// resources checks the requested size against the floor, the per-environment cap and the tenant's total.
func (t *tally) resources(a Applicant, v *verdict) *v1alpha1.Refusal {
	want := t.size(a.Request)
	for _, rule := range []func(Applicant, steading.Resources) *v1alpha1.Refusal{t.floor, t.environmentCap, t.tenantTotal} {
		if r := rule(a, want); r != nil {
			return r
		}
	}
	v.grant.Caps = want.DeepCopy()
	capped := "namespace " + names.EnvironmentNamespace(t.Tenant, a.Environment)
	if t.onMachine(a) {
		capped = "the container"
	}
	v.step("cap %s at %s", capped, amounts(want))
	v.step("use %s of the tenant's %s", amounts(t.others(a).Add(want)), amounts(*t.Quota.Total))
	return nil
}

// floor refuses a size that is too small for the runtime and the components.
func (t *tally) floor(a Applicant, want steading.Resources) *v1alpha1.Refusal {
	floor := t.runtimeFloor(a)
	for _, c := range a.Components {
		floor = floor.Add(c.within(want))
	}
	for i, w := range want.Amounts() {
		if least := floor.Amounts()[i].Quantity; w.Quantity.Cmp(least) < 0 {
			return refuse(steading.ReasonBelowFloor, "%s %s is below the %s that %s, %s short: %s",
				w.Name, show(w.Quantity), show(least), t.needing(a, want, w.Name), show(minus(least, w.Quantity)), t.remedy(a, w.Name, least))
		}
	}
	return nil
}

// needing breaks a resource's floor down by runtime and component, for a message.
func (t *tally) needing(a Applicant, want steading.Resources, resource string) string {
	runtime := "the runtime"
	if a.Request.Docker {
		runtime = "the runtime with its docker sidecar"
	}
	parts := []string{fmt.Sprintf("%s (%s)", runtime, show(amountOf(t.runtimeFloor(a), resource)))}
	for _, c := range a.Components {
		if q := amountOf(c.within(want), resource); !q.IsZero() {
			parts = append(parts, fmt.Sprintf("component %s (%s)", c.Request.Name, show(q)))
		}
	}
	if len(parts) == 1 {
		return runtime + " needs"
	}
	return strings.Join(parts[:len(parts)-1], ", ") + " and " + parts[len(parts)-1] + " need"
}

// remedy returns advice for a size below the floor. A larger size does not help if components push the floor above the tenant's cap.
func (t *tally) remedy(a Applicant, name string, least resource.Quantity) string {
	if most := amountOf(*t.Quota.PerEnvironment, name); least.Cmp(most) > 0 && most.Cmp(amountOf(t.runtimeFloor(a), name)) > 0 {
		return fmt.Sprintf("an environment may have %s, so lower replicas, requests or limits in the components' values, or ask the operator to raise the Tenant's spec.quota.perEnvironment.%s", show(most), name)
	}
	return t.raise(a, name)
}

// raise says how to ask for more of a resource.
func (t *tally) raise(a Applicant, name string) string {
	if a.Request.Size != nil {
		// Units are easy to get wrong: Docker's 512m is half a byte in Kubernetes, and a bare 4 is four bytes.
		if q := amountOf(*a.Request.Size, name); name != "cpu" && q.Sign() > 0 && q.Value() < 1<<20 {
			return "write spec.size." + name + " in Mi or Gi: a bare number is bytes, and m is thousandths of a byte"
		}
		return "raise spec.size." + name
	}
	return fmt.Sprintf("ask the operator to raise the Tenant's spec.quota.perEnvironment.%s", name)
}

// environmentCap refuses a size above the per-environment cap. An environment may keep its current size, so that a lowered cap does
// not block its upgrades.
func (t *tally) environmentCap(a Applicant, want steading.Resources) *v1alpha1.Refusal {
	most := t.Quota.PerEnvironment.Amounts()
	held := held(a).Amounts()
	for i, w := range want.Amounts() {
		if w.Quantity.Cmp(most[i].Quantity) > 0 && w.Quantity.Cmp(held[i].Quantity) > 0 {
			return refuse(steading.ReasonOverEnvironmentCap,
				"%s %s is over the %s that one environment of tenant %s may have, %s too much: lower spec.size.%s, or ask the operator to raise the Tenant's spec.quota.perEnvironment.%s",
				w.Name, show(w.Quantity), show(most[i].Quantity), t.Tenant, show(minus(w.Quantity, most[i].Quantity)), w.Name, w.Name)
		}
	}
	return nil
}

// tenantTotal refuses a size that would exceed the tenant's total, counting environments that are being deleted. Only growth is
// refused, so that a tenant above a lowered total can still upgrade and shrink.
func (t *tally) tenantTotal(a Applicant, want steading.Resources) *v1alpha1.Refusal {
	others := t.others(a).Amounts()
	budget := t.Quota.Total.Amounts()
	held := countedOf(a).Amounts()
	for i, w := range want.Amounts() {
		if a.givenBack() && w.Name != "storage" {
			continue // Checked when it starts.
		}
		projected := others[i].Quantity.DeepCopy()
		projected.Add(w.Quantity)
		if projected.Cmp(budget[i].Quantity) <= 0 || w.Quantity.Cmp(held[i].Quantity) <= 0 {
			continue
		}
		return refuse(steading.ReasonOverTenantTotal,
			"%s of tenant %s would be %s (%s for this environment and %s for %s%s%s), the budget is %s, %s too much: %s, delete an environment, or ask the operator to raise the Tenant's spec.quota.total.%s",
			w.Name, t.Tenant, show(projected), show(w.Quantity), show(others[i].Quantity), count(t.othersSized(a), "other"), t.beingDeleted("counting"), t.notGivenBack(a, w.Name),
			show(budget[i].Quantity), show(minus(projected, budget[i].Quantity)), t.lower(a, w.Name), w.Name)
	}
	return nil
}

// lower returns advice on requesting less of a resource.
func (t *tally) lower(a Applicant, name string) string {
	if has := amountOf(countedOf(a), name); !has.IsZero() {
		return fmt.Sprintf("set spec.size.%s to the %s that it has or less", name, show(has))
	}
	if a.Request.Size != nil {
		return "lower spec.size." + name
	}
	return fmt.Sprintf("set spec.size.%s below the default of %s", name, show(amountOf(*t.Quota.PerEnvironment, name)))
}

// chart pins the runtime's version and chart in the grant.
func (t *tally) chart(a Applicant, v *verdict) *v1alpha1.Refusal {
	if t.Chart == nil && t.ChartProblem == "" {
		v.undecided = true
		return nil
	}
	if t.Chart == nil {
		return refuse(steading.ReasonChartNotResolved, "%s", t.ChartProblem)
	}
	v.grant.Version, v.grant.Chart = a.Request.Version, t.Chart.DeepCopy()
	v.step("deploy %s at version %s from chart %s %s", names.Release(t.Tenant), a.Request.Version, t.Chart.Repository, t.Chart.Version)
	return nil
}

// others returns the tenant's usage without the applicant.
func (t *tally) others(a Applicant) steading.Resources { return less(t.total, countedOf(a)) }

func (t *tally) othersSized(a Applicant) int {
	if a.Held != nil && a.Held.counts() != nil {
		return t.sized - 1
	}
	return t.sized
}

func (t *tally) beingDeleted(counting string) string {
	if t.leaving == 0 {
		return ""
	}
	return fmt.Sprintf(", %s %d being deleted", counting, t.leaving)
}

// notGivenBack describes how much of a resource is still reserved for other environments that were shrunk.
func (t *tally) notGivenBack(a Applicant, name string) string {
	q := amountOf(less(t.kept, a.Held.kept()), name)
	if q.IsZero() {
		return ""
	}
	return fmt.Sprintf(", counting %s that is still in use after a size was lowered", show(q))
}

// countedOf returns the applicant's current part of the tenant's total.
func countedOf(a Applicant) steading.Resources {
	if a.Held == nil || a.Held.counts() == nil {
		return *steading.MustResources("0", "0", "0")
	}
	return *a.Held.counts()
}

// held is the size that the applicant has now.
func held(a Applicant) steading.Resources {
	if a.Held == nil || a.Held.Grant.Caps == nil {
		return *steading.MustResources("0", "0", "0")
	}
	return *a.Held.Grant.Caps
}

func less(r, o steading.Resources) steading.Resources {
	return steading.Resources{CPU: minus(r.CPU, o.CPU), Memory: minus(r.Memory, o.Memory), Storage: minus(r.Storage, o.Storage)}
}

func minus(a, b resource.Quantity) resource.Quantity {
	d := a.DeepCopy()
	d.Sub(b)
	return d
}

// show writes a quantity the short way: 36864Mi is 36Gi.
func show(q resource.Quantity) string { return q.String() }

func amounts(r steading.Resources) string {
	return fmt.Sprintf("%s CPU, %s memory, %s storage", show(r.CPU), show(r.Memory), show(r.Storage))
}

func amountOf(r steading.Resources, name string) resource.Quantity {
	for _, a := range r.Amounts() {
		if a.Name == name {
			return a.Quantity
		}
	}
	return resource.Quantity{}
}

func count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

func refuse(reason xpv2.ConditionReason, format string, args ...any) *v1alpha1.Refusal {
	return &v1alpha1.Refusal{Reason: string(reason), Message: fmt.Sprintf(format, args...)}
}
