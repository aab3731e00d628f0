package admission

import (
	"fmt"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// closed returns a refusal if State.Closed is set, and nil otherwise.
func (d *decider) closed() *v1alpha1.Refusal {
	if d.Closed == "" {
		return nil
	}
	return refuse(steading.ReasonTenantNotReady, "%s", d.Closed)
}

// lastBackup rejects a claim that has returned after a prune, because it would start empty and appear healthy.
func (d *decider) lastBackup(a Applicant, _ *evaluation) *v1alpha1.Refusal {
	if a.LastBackup == "" {
		return nil
	}
	return refuse(steading.ReasonLastBackupExists,
		"an environment with this name was deleted, and its data is in backup %s: to restore the data, add spec.from: {} to the manifest; "+
			"to start empty, run kubectl annotate --overwrite environments.steading.dev %s -n %s %s=%[1]s",
		a.LastBackup, a.Environment, names.TenantNamespace(d.Tenant), names.AnnotationStartEmpty)
}

// limit rejects a new environment that would exceed maxEnvironments. Environments that are being deleted do not count.
func (d *decider) limit(a Applicant, v *evaluation) *v1alpha1.Refusal {
	if a.Granted != nil {
		return nil
	}
	has, most := *d.counted(a), int(*d.Quota.MaxEnvironments)
	if has >= most {
		return refuse(steading.ReasonEnvironmentLimit,
			"tenant %s has %d of at most %d %s%s: back up and delete an environment, or ask the operator to raise the Tenant's spec.quota.maxEnvironments%s",
			d.Tenant, has, most, a.kindName(), d.beingDeleted("not counting"), d.previewPlaces(a))
	}
	if r := d.personLimit(a); r != nil {
		return r
	}
	v.step("admit as environment %d of %d of tenant %s", has+1, most, d.Tenant)
	return nil
}

// docker rejects a request for the privileged docker sidecar unless the Tenant's spec.docker allows it.
func (d *decider) docker(a Applicant, v *evaluation) *v1alpha1.Refusal {
	if !a.Request.Docker {
		return nil
	}
	if d.Docker != steading.DockerAllowed {
		return refuse(steading.ReasonDockerDenied,
			"tenant %s may not run the privileged docker sidecar: set spec.docker.enabled to false, or ask the operator to set the Tenant's spec.docker to Allowed", d.Tenant)
	}
	v.grant.Docker = true
	v.step("run the privileged docker sidecar")
	return nil
}

// resources checks the requested size against the minimum, the per-environment cap and the tenant's total.
func (d *decider) resources(a Applicant, v *evaluation) *v1alpha1.Refusal {
	want := d.size(a)
	for _, rule := range []func(Applicant, steading.Resources) *v1alpha1.Refusal{d.floor, d.environmentCap, d.machineSize, d.personTotal} {
		if r := rule(a, want); r != nil {
			return r
		}
	}
	if r := d.totalOrBuilders(a, want, v); r != nil {
		return r
	}
	v.grant.Caps = want.DeepCopy()
	capped := "namespace " + names.EnvironmentNamespace(d.Tenant, a.Environment)
	if d.OnMachine(a) {
		capped = "the container"
	}
	v.step("cap %s at %s", capped, amounts(want))
	v.step("use %s of the tenant's %s", amounts(d.others(a).Add(want)), amounts(*d.Quota.Total))
	return nil
}

// floor rejects a size that is too small for the runtime, the services and the components.
func (d *decider) floor(a Applicant, want steading.Resources) *v1alpha1.Refusal {
	floor := d.runtimeFloor(a).Add(a.servicesFloor())
	for _, c := range a.Components {
		floor = floor.Add(c.within(want))
	}
	floor = floor.Add(a.retained())
	for i, w := range want.Amounts() {
		if least := floor.Amounts()[i].Quantity; w.Quantity.Cmp(least) < 0 {
			return refuse(steading.ReasonBelowFloor, "%s %s is below the %s that %s, %s short: %s",
				w.Name, formatQuantity(w.Quantity), formatQuantity(least), d.describeFloor(a, want, w.Name), formatQuantity(minus(least, w.Quantity)), d.remedy(a, w.Name, least)+a.storageAdvice(w.Name))
		}
	}
	return nil
}

// describeFloor formats the minimum of a resource for a message, broken down by runtime and component.
func (d *decider) describeFloor(a Applicant, want steading.Resources, resource string) string {
	runtime := "the runtime"
	if a.Request.Docker {
		runtime = "the runtime with its docker sidecar"
	}
	if a.requestedServices().Alone {
		runtime = "the home volume"
	}
	parts := []string{fmt.Sprintf("%s (%s)", runtime, formatQuantity(amountOf(d.runtimeFloor(a), resource)))}
	if q := amountOf(a.servicesFloor(), resource); !q.IsZero() {
		services := "the services"
		if resource == "storage" {
			services = "spec.volumes"
		}
		parts = append(parts, fmt.Sprintf("%s (%s)", services, formatQuantity(q)))
		if own := amountOf(d.runtimeFloor(a), resource); own.IsZero() {
			parts, runtime = parts[1:], "spec.services"
		}
	}
	for _, c := range a.Components {
		if q := amountOf(c.within(want), resource); !q.IsZero() {
			parts = append(parts, fmt.Sprintf("component %s (%s)", c.Request.Name, formatQuantity(q)))
		}
	}
	if q := amountOf(a.retained(), resource); !q.IsZero() {
		parts = append(parts, fmt.Sprintf("the retained volumes (%s)", formatQuantity(q)))
	}
	overhead := ""
	if q := amountOf(a.overhead, resource); !q.IsZero() {
		overhead = fmt.Sprintf(" with the class's overhead of %s per pod", formatQuantity(q))
	}
	if resource == "storage" && a.minVolume != "" {
		overhead = fmt.Sprintf(" with the class's minimum of %s per volume", a.minVolume)
	}
	if q := amountOf(a.leastLinks(), resource); !q.IsZero() {
		overhead += fmt.Sprintf(" (%s is for the sidecars that serve localhost, docker's resolver, and aliases containing an underscore or a dot)", formatQuantity(q))
	}
	if i := slices.IndexFunc(a.requestedServices().Services, func(s v1alpha1.ServiceRequest) bool { return s.Name == names.SyncService }); i >= 0 {
		if q := amountOf(leastOf(a.requestedServices().Services[i]), resource); !q.IsZero() {
			overhead += fmt.Sprintf(" (%s is for the pod that receives the project's files)", formatQuantity(q))
		}
	}
	if len(parts) == 1 {
		return runtime + " needs" + overhead
	}
	return strings.Join(parts[:len(parts)-1], ", ") + " and " + parts[len(parts)-1] + " need" + overhead
}

// remedy returns advice for a size below the minimum. If services or components raise the minimum above the per-environment cap, a larger
// spec.size cannot help, so the advice is to reduce their needs or have the cap raised.
func (d *decider) remedy(a Applicant, name string, least resource.Quantity) string {
	if most := amountOf(*d.Quota.PerEnvironment, name); least.Cmp(most) > 0 && most.Cmp(amountOf(d.runtimeFloor(a), name)) > 0 {
		if asked := amountOf(a.servicesFloor(), name); !asked.IsZero() {
			return fmt.Sprintf("the limit per environment is %s, so request less in spec.services and spec.volumes, "+
				"or ask the operator to raise the Tenant's spec.quota.perEnvironment.%s", formatQuantity(most), name)
		}
		return fmt.Sprintf("the limit per environment is %s, so lower replicas, requests or limits in the components' values, or ask the operator to raise the Tenant's spec.quota.perEnvironment.%s", formatQuantity(most), name)
	}
	return d.raise(a, name)
}

// raise returns advice on requesting more of a resource.
func (d *decider) raise(a Applicant, name string) string {
	if a.Request.Size != nil {
		// Units are easy to get wrong: Docker's 512m is half a byte in Kubernetes, and a bare 4 is four bytes.
		if q := amountOf(*a.Request.Size, name); name != "cpu" && q.Sign() > 0 && q.Value() < 1<<20 {
			return "write spec.size." + name + " in Mi or Gi: a bare number is bytes, and m is thousandths of a byte"
		}
		return "raise spec.size." + name
	}
	if size := amountOf(d.size(a), name); size.Cmp(amountOf(*d.Quota.PerEnvironment, name)) < 0 {
		return "ask the operator to raise the Tenant's spec.quota.perPerson.total." + name
	}
	return fmt.Sprintf("ask the operator to raise the Tenant's spec.quota.perEnvironment.%s", name)
}

// environmentCap rejects a size above the per-environment cap. An environment may keep its current size, so that a lowered cap does not
// block its upgrades.
func (d *decider) environmentCap(a Applicant, want steading.Resources) *v1alpha1.Refusal {
	most := d.Quota.PerEnvironment.Amounts()
	has := capsOf(a).Amounts()
	for i, w := range want.Amounts() {
		if w.Quantity.Cmp(most[i].Quantity) > 0 && w.Quantity.Cmp(has[i].Quantity) > 0 {
			return refuse(steading.ReasonOverEnvironmentCap,
				"%s %s exceeds the per-environment limit of %s for tenant %s by %s: lower spec.size.%s, or ask the operator to raise the Tenant's spec.quota.perEnvironment.%s",
				w.Name, formatQuantity(w.Quantity), formatQuantity(most[i].Quantity), d.Tenant, formatQuantity(minus(w.Quantity, most[i].Quantity)), w.Name, w.Name)
		}
	}
	return nil
}

// tenantTotal rejects a size that would exceed the tenant's total, counting environments that are being deleted. Only growth is rejected,
// so that a tenant above a lowered total can still upgrade and shrink.
func (d *decider) tenantTotal(a Applicant, want steading.Resources) *v1alpha1.Refusal {
	others := d.others(a).Amounts()
	budget := d.Quota.Total.Amounts()
	has := countedOf(a).Amounts()
	for i, w := range want.Amounts() {
		if a.givenBack() && w.Name != "storage" {
			continue // CPU and memory are checked when the environment starts.
		}
		projected := others[i].Quantity.DeepCopy()
		projected.Add(w.Quantity)
		if projected.Cmp(budget[i].Quantity) <= 0 || w.Quantity.Cmp(has[i].Quantity) <= 0 {
			continue
		}
		over := minus(projected, budget[i].Quantity)
		refusal := refuse(steading.ReasonOverTenantTotal,
			"the total %s of tenant %s would be %s (%s for this environment and %s for %s%s%s), which exceeds the quota of %s by %s: %s, back up and delete an environment, or ask the operator to raise the Tenant's spec.quota.total.%s%s",
			w.Name, d.Tenant, formatQuantity(projected), formatQuantity(w.Quantity), formatQuantity(others[i].Quantity), count(d.othersSized(a), "other"), d.beingDeleted("counting"), d.notGivenBack(a, w.Name),
			formatQuantity(budget[i].Quantity), formatQuantity(over), d.lower(a, w.Name), w.Name,
			usedBy(d.othersOfTenant(a), (*Allocation).Counts, w.Name)+d.previewStorage(a, w.Name))
		return untilShrunk(refusal, w.Name, over, subtract(d.excess, a.Granted.excess()))
	}
	return nil
}

// untilShrunk marks a refusal as temporary if the quota is exceeded only by what other environments keep for a rollback. Storage is
// excluded, because a volume stays until a user deletes it.
func untilShrunk(r *v1alpha1.Refusal, name string, over resource.Quantity, kept steading.Resources) *v1alpha1.Refusal {
	if name != "storage" && over.Cmp(amountOf(kept, name)) <= 0 {
		r.Temporary = true
		r.Message = "waiting for other environments to finish shrinking. Until their changes have worked, " + r.Message
	}
	return r
}

// lower returns advice on requesting less of a resource.
func (d *decider) lower(a Applicant, name string) string {
	if has := amountOf(countedOf(a), name); !has.IsZero() {
		return fmt.Sprintf("set spec.size.%s to the current %s or less", name, formatQuantity(has))
	}
	if a.Request.Size != nil {
		return "lower spec.size." + name
	}
	return fmt.Sprintf("set spec.size.%s (the plugin's --%[1]s) below the default of %s", name, formatQuantity(amountOf(d.size(a), name)))
}

// others returns the tenant's quota usage, excluding the applicant's own usage.
func (d *decider) others(a Applicant) steading.Resources { return subtract(d.total, countedOf(a)) }

func (d *decider) othersSized(a Applicant) int {
	if a.Granted != nil && a.Granted.Counts() != nil {
		return d.sized - 1
	}
	return d.sized
}

func (d *decider) beingDeleted(counting string) string {
	if d.leaving == 0 {
		return ""
	}
	return fmt.Sprintf(", %s %d being deleted", counting, d.leaving)
}

// notGivenBack returns a message fragment with the amount of a resource that is still reserved for other environments whose size was
// lowered. It returns "" if that amount is zero.
func (d *decider) notGivenBack(a Applicant, name string) string {
	q := amountOf(subtract(d.excess, a.Granted.excess()), name)
	if q.IsZero() {
		return ""
	}
	return fmt.Sprintf(", counting %s that is still in use after a size was lowered", formatQuantity(q))
}

// countedOf returns the resources that the applicant currently counts against the tenant's total quota.
func countedOf(a Applicant) steading.Resources {
	if a.Granted == nil || a.Granted.Counts() == nil {
		return *steading.MustResources("0", "0", "0")
	}
	return *a.Granted.Counts()
}

// capsOf returns the applicant's currently granted size, or zero.
func capsOf(a Applicant) steading.Resources {
	if a.Granted == nil || a.Granted.Grant.Caps == nil {
		return *steading.MustResources("0", "0", "0")
	}
	return *a.Granted.Grant.Caps
}

func subtract(r, o steading.Resources) steading.Resources {
	return steading.Resources{CPU: minus(r.CPU, o.CPU), Memory: minus(r.Memory, o.Memory), Storage: minus(r.Storage, o.Storage)}
}

func minus(a, b resource.Quantity) resource.Quantity {
	d := a.DeepCopy()
	d.Sub(b)
	return d
}

// formatQuantity formats a quantity in canonical form: 36864Mi becomes 36Gi.
func formatQuantity(q resource.Quantity) string { return q.String() }

func amounts(r steading.Resources) string {
	return fmt.Sprintf("%s CPU, %s memory, %s storage", formatQuantity(r.CPU), formatQuantity(r.Memory), formatQuantity(r.Storage))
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
