package admission

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/minresources/componenttotal"
)

// State is the input of [Decide] for one tenant.
type State struct {
	// Tenant is the tenant's name.
	Tenant string
	// Closed is the reason why nothing may be granted now, such as the deletion of the tenant. It is empty if grants are allowed.
	Closed string
	// Unknown is true until the tenant's ownership of its namespace is confirmed. Nothing is decided before that.
	Unknown bool
	// Quota is the tenant's quota, with defaults applied.
	Quota steading.Quota
	// Docker is the tenant's policy for the docker sidecar.
	Docker steading.DockerPolicy
	// Restricted is true if the tenant requires a restricted network.
	Restricted bool
	// Builds is nil unless the tenant may have builders. Builder is the configuration that the builders run with.
	Builds  *steading.Builds
	Builder v1alpha1.GrantedBuilder
	// Platform is the tenant's policy for the platform's own cluster.
	Platform steading.PlatformClusterPolicy
	// Policy is the tenant's policy for the scheduled hours, idle stops and expiry of its environments.
	Policy steading.EnvironmentPolicy
	// AllowedImages are the registries, paths and repositories that a claim's image may come from.
	AllowedImages []string
	// Classes are all classes that the operator has defined. TenantClasses selects those that the tenant may use.
	Classes       []v1alpha1.Class
	TenantClasses steading.TenantClasses
	// Contexts holds the tenant's clusters, and the platform's own cluster under its reserved name, in any order.
	Contexts []Context
	// Machines are the tenant's machine contexts, sorted by name. They accept only environments that request them by name.
	Machines []Context
	// MachineFloor is the minimum size for the default image on a machine. If it is nil, the minimum for any image applies.
	MachineFloor *steading.Resources
	// Chart is the runtime chart for new grants, or nil if it is unresolved.
	Chart *v1alpha1.Chart
	// ChartProblem explains why Chart is nil. If Chart is nil and ChartProblem is empty, the lookup is in progress, and requests that need
	// the chart stay undecided.
	ChartProblem string
	// Floor returns the minimum resources of the runtime chart, with or without the docker sidecar.
	Floor func(docker bool) steading.Resources
	// Applicants are the tenant's environments, in any order.
	Applicants []Applicant
}

// A Context is a cluster or machine that environments may be placed on.
type Context struct {
	// Name of the context; the platform's own cluster is called [steading.PlatformContext].
	Name string
	// Problem is the reason why the context is not running, or empty.
	Problem string
	// Drain is true if the context accepts no new environments. Existing environments stay on it.
	Drain bool
	// Exposure configures how the context's environments are exposed. If it is nil, they are not exposed.
	Exposure *v1alpha1.Exposure
	// Max is the maximum number of environments on the context. If it is nil, only the tenant's limit applies.
	Max *int32
	// Size has the CPUs and the memory of a machine. It is nil for a cluster, and until the machine has responded.
	Size *steading.Resources
}

func (c Context) platform() bool { return c.Name == steading.PlatformContext }

// open reports whether the context accepts new environments, ignoring capacity.
func (c Context) open() bool { return c.Problem == "" && !c.Drain }

// An Applicant is an environment with its request and its current grant.
type Applicant struct {
	// UID of the Placement.
	UID types.UID
	// Environment is the environment's name.
	Environment string
	// Claimed is the creation time of the claim. Older claims are decided first.
	Claimed time.Time
	// Preview is true if the environment is the preview of a pull request. It only affects the messages of refusals.
	Preview bool
	// LastBackup names the last backup of a deleted environment with the same name, if the applicant must not start without its data.
	LastBackup string
	Request    v1alpha1.Request
	// Leaving is true if the environment is being deleted or has expired. Such an environment gets no new grant. Its allocation counts
	// towards resource totals and its context's capacity, but not towards the quota's maxEnvironments.
	Leaving bool
	// Paused is true if an operator paused the environment's Placement. The environment gets no new grant, and its current grant still
	// counts against the quota.
	Paused bool
	// Granted is the current allocation, or nil.
	Granted *Allocation
	// Components holds the requested components with their charts. They are resolved only for a pending request or a dry run.
	Components []Candidate
	// Offers holds the responses received so far, by context name, to the query whether a context can run the class that NextClass returns.
	Offers map[string]Offer
	// Architectures is set for the plan of a move, once the lookups have finished.
	Architectures *Architectures
	// Image is the image to run on a machine. It is nil during the lookup, or if ImageProblem is set.
	Image        *steading.ChosenImage
	ImageProblem string
	// Schedule reports whether the environment may run now. If it is nil, the environment may always run.
	Schedule *steading.ScheduleStatus
	// Queued is when the environment began to wait for quota to start, or the current time if it is not waiting yet.
	Queued metav1.Time
	// Down is true if all the environment's Releases are scaled to zero, or its Workload is stopped.
	Down bool
	// Resting is like Down, but also counts a Release as stopped if the Release was never deployed, or if its update failed while it was
	// stopped.
	Resting bool
	// StopRefused is true if the runtime's Release cannot stop, because its chart is refused.
	StopRefused bool
	// Seen is the workspace status that the runtime's Release reports.
	Seen v1alpha1.WorkspaceObservation

	// builder is the desired builder configuration, or nil if the applicant is not a builder.
	builder *v1alpha1.GrantedBuilder
	// overhead is the resources that the class adds to each pod.
	overhead steading.Resources
	// minVolume is the class's minimum volume size.
	minVolume steading.Bytes
}

// A Candidate is a requested component with the result of its chart lookup.
type Candidate struct {
	Request v1alpha1.ComponentRequest
	// Chart is nil during the lookup, or if Refusal is set.
	Chart *v1alpha1.Chart
	// Needs holds the resources that the chart requires. It is nil if they are unknown, and the component then counts as needing none.
	Needs *componenttotal.Component
	// Refusal is the reason why the component cannot be deployed.
	Refusal *v1alpha1.Refusal
}

// An Allocation holds a grant and the request for which it was granted.
type Allocation struct {
	Grant   v1alpha1.Grant
	Request v1alpha1.Request
	// Reserved counts against the quota instead of Grant.Caps while the environment may still use more than Grant.Caps. It may be nil.
	Reserved *steading.Resources
}

// Counts returns the resources that the allocation counts against the tenant's total quota, or nil.
func (h *Allocation) Counts() *steading.Resources {
	if h.Grant.GivenBack {
		return &steading.Resources{Storage: h.full().Storage}
	}
	return h.full()
}

// full returns the allocation's quota usage while the environment runs.
func (h *Allocation) full() *steading.Resources { return larger(h.Grant.Caps, h.Reserved) }

// excess returns the amount by which Reserved exceeds Grant.Caps.
func (h *Allocation) excess() steading.Resources {
	if h == nil || h.Reserved == nil {
		return *steading.MustResources("0", "0", "0")
	}
	return subtract(*h.full(), *h.Grant.Caps)
}

// Reserve sets Reserved to cover r, or clears Reserved if Grant.Caps already covers r.
func (h *Allocation) Reserve(r *steading.Resources) {
	h.Reserved = nil
	if h.Grant.Caps == nil || r == nil {
		return
	}
	if all := larger(h.Grant.Caps, r); !all.Equal(*h.Grant.Caps) {
		h.Reserved = all
	}
}

// Settle lowers the reservation to the namespace's limit, and then raises it to cover inUse, which may be nil.
func (h *Allocation) Settle(limit steading.Resources, inUse *steading.Resources) {
	h.Reserve(larger(new(limit.Min(*h.full())), inUse))
}

// A Decision holds the result of admission for one applicant.
type Decision struct {
	// UID of the Placement.
	UID types.UID
	// Granted is the applicant's allocation after the decision, or nil.
	Granted *Allocation
	// Undecided is true while the decision waits for a lookup or for the tenant's Home object. The Placement retains its previous status.
	Undecided bool
	// Refusal is set if the current request was refused.
	Refusal *v1alpha1.Refusal
	// Plan lists the steps of a dry run.
	Plan []string
	// PlanVerdict is the outcome of a dry run.
	PlanVerdict *steading.PlanVerdict
	// PlannedContext is where a dry run would place the environment, or empty.
	PlannedContext string
	// Schedule is copied from the applicant.
	Schedule *steading.ScheduleStatus
}

// IsRecord reports whether a request is for a record: an environment that counts against maxEnvironments, but for which nothing is
// deployed.
func IsRecord(r v1alpha1.Request) bool {
	return r.Type != steading.TypeRuntime || r.Version == ""
}

// pending reports whether the request differs from the grant and needs a decision.
func (a Applicant) pending() bool {
	switch {
	case a.Leaving, a.Paused:
		return false
	case a.Granted == nil:
		return true
	case IsRecord(a.Request):
		// Keep the existing grant: removing spec.version must not take down a running environment.
		return false
	default:
		return a.Request.Version != a.Granted.Request.Version ||
			a.Request.Context != "" && a.Request.Context != a.Granted.Grant.Context ||
			a.Request.Docker != a.Granted.Request.Docker ||
			a.Request.Class != a.Granted.Request.Class ||
			a.workspacePending() ||
			a.builderPending() ||
			a.Granted.Grant.OnMachine() && len(a.Request.ClusterOnly) > 0 ||
			!sameComponents(a.Request.Components, a.Granted.Grant.Components) ||
			!sameSize(a.Request.Size, a.Granted.Request.Size)
	}
}

// sameComponents reports whether the requested components equal the granted ones.
func sameComponents(asked []v1alpha1.ComponentRequest, have []v1alpha1.GrantedComponent) bool {
	if len(asked) != len(have) {
		return false
	}
	for _, r := range asked {
		if !slices.ContainsFunc(have, r.GrantedBy) {
			return false
		}
	}
	return true
}

// Placed reports whether the environment already has a context.
func (a Applicant) Placed() bool { return a.Granted != nil && a.Granted.Grant.Context != "" }

// size returns the requested size. Without spec.size, it returns the per-environment cap, limited to the per-user total and to the size of
// the machine. These limits never lower the granted size, so an environment does not shrink when it is transferred to a user with a lower
// total.
func (s *State) size(a Applicant) steading.Resources {
	if a.Request.Size != nil {
		return *a.Request.Size
	}
	size := *s.Quota.PerEnvironment
	if total := s.quotaOfPerson(a).Total; total != nil {
		size = size.Min(total.Max(capsOf(a)))
	}
	return s.withinMachine(a, size)
}

func sameSize(a, b *steading.Resources) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Equal(*b)
}
