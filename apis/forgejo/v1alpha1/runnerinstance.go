package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A RunnerInstance is the record of one runner, which takes one job: what it was made with, what it registered as, and how
// it ended. Its external resource is the registration with Forgejo. A Job or VirtualMachine runs it, with a credential of
// its own. Once the runner has ended, its registration and credential are deleted; the record and the Job or VirtualMachine
// are kept as history. Deleting the record kills the runner.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,forgejo}
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.atProvider.phase"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.atProvider.reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="FORGEJO",type="string",JSONPath=".status.atProvider.state",priority=1
// +kubebuilder:printcolumn:name="CHILD",type="string",JSONPath=".status.atProvider.child.name",priority=1
// +kubebuilder:printcolumn:name="NAMESPACE",type="string",JSONPath=".spec.forProvider.config.jobNamespace",priority=1
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status",priority=1
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status",priority=1
type RunnerInstance struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   RunnerInstanceSpec   `json:"spec"`
	Status RunnerInstanceStatus `json:"status,omitempty"`
}

// RunnerInstanceSpec is the desired state of a RunnerInstance.
type RunnerInstanceSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is what the runner was made with.
	ForProvider RunnerInstanceParameters `json:"forProvider"`
}

// RunnerInstanceParameters is what the runner was made with.
//
// +kubebuilder:validation:XValidation:rule="has(self.job) == has(oldSelf.job) && (!has(self.job) || self.job == oldSelf.job)",message="the job that a runner was made for is immutable"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.drain) || !oldSelf.drain || (has(self.drain) && self.drain)",message="drain cannot be taken back"
type RunnerInstanceParameters struct {
	// Identity of the tenant; the UID is the pool's composite's.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="the identity, claim and pool of a runner are immutable"
	Identity runtimev1.Identity `json:"identity"`
	// Claim of the pool. The token's Secret is read from the claim's namespace.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="the identity, claim and pool of a runner are immutable"
	Claim runtimev1.ClaimReference `json:"claim"`
	// Pool that made it.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="the identity, claim and pool of a runner are immutable"
	Pool PoolReference `json:"pool"`
	// Config that the runner was made with. It keeps it to its end.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a runner keeps the config that it was made with"
	Config RunnerConfig `json:"config"`
	// Job in the queue that the runner was made for. Absent for spares. Unless the config's assignment is Targeted, the
	// runner may take another one.
	// +optional
	Job *QueuedJob `json:"job,omitempty"`
	// Drain retires the runner, unless it has a job. Its pool sets it.
	// +optional
	Drain bool `json:"drain,omitempty"`
}

// PoolReference names the Runner that made an instance.
type PoolReference struct {
	// Name of the Runner.
	Name string `json:"name"`
	// UID of the Runner.
	UID types.UID `json:"uid"`
}

// RunnerConfig is the part of a pool's settings that a runner is made with. Two runners of equal configs are alike.
type RunnerConfig struct {
	// Forgejo is the server that it registers with, unless gitea is.
	// +optional
	Forgejo steading.ForgejoServer `json:"forgejo,omitzero"`
	// Gitea is the server that it registers with, unless forgejo is.
	// +optional
	Gitea *steading.ForgejoServer `json:"gitea,omitempty"`
	// Labels that it declares.
	// +listType=set
	Labels []string `json:"labels"`
	// Images that the jobs of some labels run in.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +listType=map
	// +listMapKey=label
	Images []steading.LabelImage `json:"images,omitempty"`
	// JobNamespace that it runs in.
	JobNamespace string `json:"jobNamespace"`
	// Assignment says which job it takes.
	Assignment steading.RunnerAssignment `json:"assignment"`
	// StartupTimeoutSeconds is how long it may take until the server has seen it.
	StartupTimeoutSeconds int32 `json:"startupTimeoutSeconds"`
	// JobTimeoutSeconds is how long it may live without a job, and how long it may work on one.
	JobTimeoutSeconds int32 `json:"jobTimeoutSeconds"`
	// Pod it runs in. Its runnerImage is the one that applies, be it the claim's or the operator's.
	// +optional
	Pod *steading.RunnerPod `json:"pod,omitempty"`
	// Outbound is the operator's CA and proxy for that pod.
	// +optional
	Outbound steading.Outbound `json:"outbound,omitzero"`
	// Class of that pod, which the job namespace's label steading.dev/class names. Absent: none.
	// +optional
	Class *runtimev1.GrantedClass `json:"class,omitempty"`
	// VM it runs in.
	// +optional
	VM *steading.RunnerVM `json:"vm,omitempty"`
	// Engine it runs on. Its runnerImage is the one that applies.
	// +optional
	Engine *steading.RunnerEngine `json:"engine,omitempty"`
}

// Forge returns the server that the runner registers with.
func (c RunnerConfig) Forge() steading.Forge { return steading.ForgeOf(c.Forgejo, c.Gitea) }

// A QueuedJob is one attempt of a job in a server's queue.
type QueuedJob struct {
	// Handle of the attempt, unique on the server. Empty for Gitea, and for servers older than Forgejo 15.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Handle string `json:"handle,omitempty"`
	// ID of the job.
	ID int64 `json:"id"`
	// Name of the job, cut at 255 bytes.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	Name string `json:"name,omitempty"`
	// OwnerID of the repository's owner.
	// +optional
	OwnerID int64 `json:"ownerID,omitempty"`
	// RepositoryID that the job is of.
	// +optional
	RepositoryID int64 `json:"repositoryID,omitempty"`
}

// RunnerInstanceStatus is the observed state of a RunnerInstance.
type RunnerInstanceStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is what was seen.
	// +optional
	AtProvider RunnerInstanceObservation `json:"atProvider,omitempty"`
}

// RunnerPhase sums up a runner in a word.
// +kubebuilder:validation:Enum=Pending;Completed;Failed
type RunnerPhase string

// Phases of a runner. What it does while it is pending Forgejo says.
const (
	RunnerPending   RunnerPhase = "Pending"
	RunnerCompleted RunnerPhase = "Completed"
	RunnerFailed    RunnerPhase = "Failed"
)

// RunnerReason is the reason of a verdict.
// +kubebuilder:validation:Enum=RunnerConsumed;Drained;JobGone;JobTimeout;StartupTimeout;RunnerExited;RunnerLost;RegistrationLost;CredentialsLost;CreateFailed;JobCancelled;RunnerEvicted
type RunnerReason string

// Reasons of verdicts.
const (
	// RunnerConsumed took its job and reported it, whatever the job's result. Completed.
	RunnerConsumed RunnerReason = "RunnerConsumed"
	// Drained was retired by its pool without a job. Completed.
	Drained RunnerReason = "Drained"
	// JobGone ended since the one job that it was to take does not wait any more: it was cancelled, or another runner took it.
	// Completed.
	JobGone RunnerReason = "JobGone"
	// JobCancelled was stopped since it went on with a job that had ended on the server. Completed.
	JobCancelled RunnerReason = "JobCancelled"
	// JobTimeout lived longer than jobTimeoutSeconds without a job, or with one. Failed.
	JobTimeout RunnerReason = "JobTimeout"
	// StartupTimeout was not registered or not seen by the server within startupTimeoutSeconds. Failed.
	StartupTimeout RunnerReason = "StartupTimeout"
	// RunnerExited ended without having reported a job. Failed.
	RunnerExited RunnerReason = "RunnerExited"
	// RunnerLost ended during a job. Failed.
	RunnerLost RunnerReason = "RunnerLost"
	// RunnerEvicted had its pod evicted, preempted or deleted during a job. Failed.
	RunnerEvicted RunnerReason = "RunnerEvicted"
	// RegistrationLost was deleted on the server before it had a job. Failed.
	RegistrationLost RunnerReason = "RegistrationLost"
	// CredentialsLost has a registration whose credential is gone before anything could run with it. Failed.
	CredentialsLost RunnerReason = "CredentialsLost"
	// CreateFailed could not be made for a reason that trying again does not change: its registration or its Job was refused.
	// Failed.
	CreateFailed RunnerReason = "CreateFailed"
)

// ForgejoState is what the server says of a runner.
// +kubebuilder:validation:Enum=Offline;Idle;Active;Gone
type ForgejoState string

// States of a runner on the server.
const (
	// StateOffline was never seen, or not for a minute.
	StateOffline ForgejoState = "Offline"
	// StateIdle waits for a job; or has taken one within the last second or so.
	StateIdle ForgejoState = "Idle"
	// StateActive is running a job.
	StateActive ForgejoState = "Active"
	// StateGone is not registered any more.
	StateGone ForgejoState = "Gone"
)

// RunnerInstanceObservation is what was seen of a runner.
type RunnerInstanceObservation struct {
	// Phase sums up the runner in a word.
	// +optional
	// +kubebuilder:default=Pending
	Phase RunnerPhase `json:"phase,omitempty"`
	// Reason of the verdict. Empty while there is none.
	// +optional
	Reason RunnerReason `json:"reason,omitempty"`
	// Message says more of the verdict, or what the runner waits for.
	// +optional
	Message string `json:"message,omitempty"`
	// Registration with the server. Absent until there is one. It is kept for information after it was deleted on the
	// server.
	// +optional
	Registration *Registration `json:"registration,omitempty"`
	// State of the runner on the server, when it was last asked.
	// +optional
	State ForgejoState `json:"state,omitempty"`
	// Child that runs the runner. Absent until it was made.
	// +optional
	Child *ChildReference `json:"child,omitempty"`
	// StartTime is when the child's pod or machine was seen to run. Absent until then.
	// +optional
	StartTime *metav1.Time `json:"startTime,omitempty"`
	// OnlineTime is when the server was seen to have heard of the runner. Absent until then.
	// +optional
	OnlineTime *metav1.Time `json:"onlineTime,omitempty"`
	// ActiveTime is when the runner was seen to have a job. Absent until then. A short job may never be seen.
	// +optional
	ActiveTime *metav1.Time `json:"activeTime,omitempty"`
	// CompletionTime of the verdict.
	// +optional
	CompletionTime *metav1.Time `json:"completionTime,omitempty"`
	// Released is whether only history is left of a runner that has ended: it is not registered, has no credential, and its
	// child does not run. Until then it counts as live.
	// +optional
	Released bool `json:"released,omitempty"`
}

// Registration of a runner with Forgejo. The token that was told with it is in the credential's Secret only.
type Registration struct {
	// ID on the server.
	ID int64 `json:"id"`
	// UUID that the runner names itself by.
	// +kubebuilder:validation:MaxLength=128
	UUID string `json:"uuid"`
	// OwnerID is the ID on the server of the user whose jobs the runner serves, if the pool's scope is a user. Only that
	// user's tokens can see the runner. Absent in other scopes.
	// +optional
	OwnerID int64 `json:"ownerID,omitempty"`
}

// ChildReference names what runs a runner, in the job namespace.
type ChildReference struct {
	// Kind of the child: Job, VirtualMachine or Workload.
	Kind string `json:"kind"`
	// Name of it, the instance's.
	Name string `json:"name"`
	// UID of it. An object of the same name with another UID is not the runner's.
	UID types.UID `json:"uid"`
	// InstanceUID is the UID of the VirtualMachineInstance that was seen to run. KubeVirt makes another if it is deleted, which
	// is not the runner's. Absent until then, and for a Job.
	// +optional
	InstanceUID types.UID `json:"instanceUID,omitempty"`
}

// RunnerInstanceList is a list of runner instances.
//
// +kubebuilder:object:root=true
type RunnerInstanceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []RunnerInstance `json:"items"`
}

func init() { SchemeBuilder.Register(&RunnerInstance{}, &RunnerInstanceList{}) }
