package v1alpha1

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Runner is a pool of runners. It watches the queue of a Forgejo server, and creates a RunnerInstance for every job that it serves. Its
// deletion waits until all of its RunnerInstances are gone.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,forgejo}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="WAITING",type="integer",JSONPath=".status.atProvider.waiting"
// +kubebuilder:printcolumn:name="AVAILABLE",type="integer",JSONPath=".status.atProvider.available"
// +kubebuilder:printcolumn:name="ACTIVE",type="integer",JSONPath=".status.atProvider.active"
// +kubebuilder:printcolumn:name="LIVE",type="integer",JSONPath=".status.atProvider.live"
// +kubebuilder:printcolumn:name="MAX",type="integer",JSONPath=".spec.forProvider.settings.maxRunners"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Runner struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   RunnerSpec   `json:"spec"`
	Status RunnerStatus `json:"status,omitempty"`
}

// RunnerSpec is the desired state of a Runner.
type RunnerSpec struct {
	// ForProvider is the desired state, taken from the pool's claim.
	ForProvider RunnerParameters `json:"forProvider"`
}

// RunnerParameters is the desired state of a pool, taken from its claim.
type RunnerParameters struct {
	// Identity of the tenant, with the UID of the pool's composite.
	Identity runtimev1.Identity `json:"identity"`
	// Claim references the RunnerPool that the Runner belongs to. The Secret with the server's token is read from the RunnerPool's
	// namespace.
	Claim runtimev1.ClaimReference `json:"claim"`
	// Settings of the pool.
	Settings steading.RunnerPoolSpec `json:"settings"`
	// Kill names the runners of the pool to delete, even if they are running a job. Other names are ignored.
	// +optional
	// +listType=set
	Kill []string `json:"kill,omitempty"`
}

// RunnerStatus is the observed state of a Runner.
type RunnerStatus struct {
	xpv2.ConditionedStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider steading.RunnerPoolObservation `json:"atProvider,omitempty"`

	// Counted is the total number of runner results that consecutiveFailures has taken into account. Of two versions of this status, the
	// one with the higher number is newer.
	// +optional
	Counted int64 `json:"counted,omitempty"`

	// Raised is the value that status.counted had when consecutiveFailures last increased. Runners that were created before that increase
	// belong to the same attempt, so their failures do not increase consecutiveFailures again.
	// +optional
	Raised int64 `json:"raised,omitempty"`

	// Namespaces in which the pool has created runners, sorted, including the current jobNamespace. A former namespace stays listed until
	// it contains no objects of the pool.
	// +optional
	// +listType=set
	Namespaces []string `json:"namespaces,omitempty"`
}

// GetCondition returns the condition of the given type.
func (r *Runner) GetCondition(t xpv2.ConditionType) xpv2.Condition { return r.Status.GetCondition(t) }

// SetConditions replaces conditions by type.
func (r *Runner) SetConditions(c ...xpv2.Condition) { r.Status.SetConditions(c...) }

// JobNamespaces returns the current job namespace and those that may still contain objects of the pool, sorted.
func (r *Runner) JobNamespaces() []string {
	all := append(slices.Clone(r.Status.Namespaces), r.Spec.ForProvider.Settings.JobNamespace)
	slices.Sort(all)
	return slices.Compact(all)
}

// RunnerList is a list of runners.
//
// +kubebuilder:object:root=true
type RunnerList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Runner `json:"items"`
}

func init() { SchemeBuilder.Register(&Runner{}, &RunnerList{}) }
