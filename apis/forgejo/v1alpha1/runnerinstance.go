package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A RunnerInstance represents one runner, which runs one CI job. It contains the runner's configuration, registration and result. Its
// external resource is the registration with Forgejo. A Kubernetes Job or a VirtualMachine runs the runner, with its own credential. Once
// the runner has exited, its registration and credential are deleted. The RunnerInstance and the Job or VirtualMachine are kept as history.
// Deleting the RunnerInstance kills the runner.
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

	// ForProvider contains the parameters that the runner was created with.
	ForProvider RunnerInstanceParameters `json:"forProvider"`
}

// RunnerInstanceParameters are the parameters that a runner was created with.
//
// +kubebuilder:validation:XValidation:rule="has(self.job) == has(oldSelf.job) && (!has(self.job) || self.job == oldSelf.job)",message="a runner's job is immutable"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.drain) || !oldSelf.drain || (has(self.drain) && self.drain)",message="the field 'drain' cannot be turned off once it is true"
type RunnerInstanceParameters struct {
	// Identity of the tenant, with the UID of the pool's composite.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="the identity, claim and pool of a runner are immutable"
	Identity runtimev1.Identity `json:"identity"`
	// Claim references the RunnerPool. The Secret with the server's token is read from the RunnerPool's namespace.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="the identity, claim and pool of a runner are immutable"
	Claim runtimev1.ClaimReference `json:"claim"`
	// Pool that created the runner.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="the identity, claim and pool of a runner are immutable"
	Pool PoolReference `json:"pool"`
	// Config that the runner was created with. It never changes.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a runner's config is immutable"
	Config RunnerConfig `json:"config"`
	// Job is the queued CI job that the runner was created for. Absent for spare runners. Unless config.assignment is Targeted, the runner
	// may take a different job.
	// +optional
	Job *QueuedJob `json:"job,omitempty"`
	// Drain retires the runner, unless it is running a job. The pool's Runner sets this field.
	// +optional
	Drain bool `json:"drain,omitempty"`
}

// PoolReference names the Runner that created an instance.
type PoolReference struct {
	// Name of the Runner.
	Name string `json:"name"`
	// UID of the Runner.
	UID types.UID `json:"uid"`
}

// RunnerConfig is the part of a pool's settings that a runner is created with. Runners with equal configs are equivalent.
type RunnerConfig struct {
	// Forgejo is the Forgejo server that the runner registers with. Absent if gitea is set.
	// +optional
	Forgejo steading.ForgejoServer `json:"forgejo,omitzero"`
	// Gitea is the Gitea server that the runner registers with. Absent if forgejo is set.
	// +optional
	Gitea *steading.ForgejoServer `json:"gitea,omitempty"`
	// Labels that the runner declares.
	// +listType=set
	Labels []string `json:"labels"`
	// Images specifies, by label, the images that CI jobs run in.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +listType=map
	// +listMapKey=label
	Images []steading.LabelImage `json:"images,omitempty"`
	// JobNamespace is the namespace in which the runner runs.
	JobNamespace string `json:"jobNamespace"`
	// Assignment specifies which job the runner takes.
	Assignment steading.RunnerAssignment `json:"assignment"`
	// StartupTimeoutSeconds is how long the runner may take to connect to the server.
	StartupTimeoutSeconds int32 `json:"startupTimeoutSeconds"`
	// JobTimeoutSeconds is how long the runner may wait for a job, and how long it may work on one.
	JobTimeoutSeconds int32 `json:"jobTimeoutSeconds"`
	// Pod contains the settings of the pod in which the runner runs. Its runnerImage is the effective image, from either the RunnerPool or
	// the operator's settings.
	// +optional
	Pod *steading.RunnerPod `json:"pod,omitempty"`
	// Outbound contains the operator's CA and proxy settings for the runner's pod.
	// +optional
	Outbound steading.Outbound `json:"outbound,omitzero"`
	// Restriction of the runner's network. Absent if the network is not restricted.
	// +optional
	Restriction *NetworkRestriction `json:"restriction,omitempty"`
	// Class of the runner's pod, as named by the label steading.dev/class on the job namespace. Absent if the pod has no class.
	// +optional
	Class *runtimev1.GrantedClass `json:"class,omitempty"`
	// VM in which the runner runs.
	// +optional
	VM *steading.RunnerVM `json:"vm,omitempty"`
	// Engine contains the settings of a runner that runs on a machine without Kubernetes. Its runnerImage is the effective image.
	// +optional
	Engine *steading.RunnerEngine `json:"engine,omitempty"`
}

// Forge returns the server that the runner registers with.
func (c RunnerConfig) Forge() steading.Forge { return steading.ForgeOf(c.Forgejo, c.Gitea) }

// A NetworkRestriction holds the settings of a runner's pod to which the network policy of its pool applies.
type NetworkRestriction struct {
	// Nameserver is the IP address of the pool's egress proxy. Absent if the pool has no allowlist of hosts.
	// +optional
	Nameserver string `json:"nameserver,omitempty"`
	// CheckImage is the image that verifies that the network policy is enforced. Absent if the pool has no allowlist of hosts.
	// +optional
	CheckImage string `json:"checkImage,omitempty"`
}

// A QueuedJob is one attempt of a job in a server's queue.
type QueuedJob struct {
	// Handle of the attempt, unique on the server. Empty for Gitea, and for servers older than Forgejo 15.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Handle string `json:"handle,omitempty"`
	// ID of the job.
	ID int64 `json:"id"`
	// Name of the job, truncated to 255 bytes.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	Name string `json:"name,omitempty"`
	// OwnerID is the ID of the owner of the job's repository.
	// +optional
	OwnerID int64 `json:"ownerID,omitempty"`
	// RepositoryID is the ID of the job's repository.
	// +optional
	RepositoryID int64 `json:"repositoryID,omitempty"`
}

// RunnerInstanceStatus is the observed state of a RunnerInstance.
type RunnerInstanceStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider RunnerInstanceObservation `json:"atProvider,omitempty"`
}

// RunnerPhase summarizes the state of a runner.
// +kubebuilder:validation:Enum=Pending;Completed;Failed
type RunnerPhase string

// Phases of a runner. While a runner is pending, [ForgejoState] shows what it is doing.
const (
	RunnerPending   RunnerPhase = "Pending"
	RunnerCompleted RunnerPhase = "Completed"
	RunnerFailed    RunnerPhase = "Failed"
)

// RunnerReason is the reason why a runner completed or failed.
// +kubebuilder:validation:Enum=RunnerConsumed;Drained;JobGone;JobTimeout;StartupTimeout;RunnerExited;RunnerLost;RegistrationLost;CredentialsLost;CreateFailed;JobCancelled;RunnerEvicted;ServerUnavailable
type RunnerReason string

// Reasons why a runner completed or failed.
const (
	// RunnerConsumed means that the runner took its job and reported the result, whatever the result was. The phase is Completed.
	RunnerConsumed RunnerReason = "RunnerConsumed"
	// Drained means that the pool retired the runner before it had a job. The phase is Completed.
	Drained RunnerReason = "Drained"
	// JobGone means that the only job that the runner could take is no longer queued, because it was canceled or another runner took it.
	// The phase is Completed.
	JobGone RunnerReason = "JobGone"
	// JobCancelled means that the runner was stopped because it was still running a job that the server had already finished or canceled.
	// The phase is Completed.
	JobCancelled RunnerReason = "JobCancelled"
	// JobTimeout means that the runner waited for a job, or worked on one, for longer than jobTimeoutSeconds. The phase is Failed.
	JobTimeout RunnerReason = "JobTimeout"
	// StartupTimeout means that the runner was not registered, or did not connect to the server, within startupTimeoutSeconds. The phase is
	// Failed.
	StartupTimeout RunnerReason = "StartupTimeout"
	// RunnerExited means that the runner exited without reporting a job. The phase is Failed.
	RunnerExited RunnerReason = "RunnerExited"
	// RunnerLost means that the runner terminated during a job, or that its job ran out of memory. The phase is Failed.
	RunnerLost RunnerReason = "RunnerLost"
	// RunnerEvicted means that the runner's pod was evicted, preempted or deleted. The phase is Failed.
	RunnerEvicted RunnerReason = "RunnerEvicted"
	// ServerUnavailable means that the runner exited without a job during an outage of its server. The phase is Failed.
	ServerUnavailable RunnerReason = "ServerUnavailable"
	// RegistrationLost means that the runner was deleted on the server before it had a job. The phase is Failed.
	RegistrationLost RunnerReason = "RegistrationLost"
	// CredentialsLost means that the credential of the runner's registration was lost before the runner could use it. The phase is Failed.
	CredentialsLost RunnerReason = "CredentialsLost"
	// CreateFailed means that the runner's registration or Job was rejected for a reason that a retry would not fix. The phase is Failed.
	CreateFailed RunnerReason = "CreateFailed"
)

// ForgejoState is the state of a runner as the server reports it.
// +kubebuilder:validation:Enum=Offline;Idle;Active;Gone
type ForgejoState string

// States of a runner on the server.
const (
	// StateOffline means that the runner has never contacted the server, or not in the last minute.
	StateOffline ForgejoState = "Offline"
	// StateIdle means that the runner is waiting for a job, or took one within about the last second.
	StateIdle ForgejoState = "Idle"
	// StateActive means that the runner is running a job.
	StateActive ForgejoState = "Active"
	// StateGone means that the runner is no longer registered.
	StateGone ForgejoState = "Gone"
)

// RunnerInstanceObservation is the observed state of a runner.
type RunnerInstanceObservation struct {
	// Phase summarizes the state of the runner.
	// +optional
	// +kubebuilder:default=Pending
	Phase RunnerPhase `json:"phase,omitempty"`
	// Reason why the runner completed or failed. Empty while it is pending.
	// +optional
	Reason RunnerReason `json:"reason,omitempty"`
	// Message gives details of the result, or describes what the runner is waiting for.
	// +optional
	Message string `json:"message,omitempty"`
	// Registration is the runner's registration with the Forgejo or Gitea server. Absent until the runner is registered. The field is kept
	// for information after the registration is deleted on the server.
	// +optional
	Registration *Registration `json:"registration,omitempty"`
	// State of the runner on the server, as of the last query.
	// +optional
	State ForgejoState `json:"state,omitempty"`
	// Child is the Job, VirtualMachine or Workload that runs the runner. Absent until it is created.
	// +optional
	Child *ChildReference `json:"child,omitempty"`
	// StartTime is when the child's pod or machine was first observed running. Absent until then.
	// +optional
	StartTime *metav1.Time `json:"startTime,omitempty"`
	// OnlineTime is when the runner was first observed to have connected to the server. Absent until then.
	// +optional
	OnlineTime *metav1.Time `json:"onlineTime,omitempty"`
	// ActiveTime is when the runner was first observed to have a job. Absent until then. A short job may never be observed.
	// +optional
	ActiveTime *metav1.Time `json:"activeTime,omitempty"`
	// CompletionTime is when the runner completed or failed.
	// +optional
	CompletionTime *metav1.Time `json:"completionTime,omitempty"`
	// Released is true once a finished runner is cleaned up: it is not registered, has no credential, and its Job, VirtualMachine or
	// Workload is not running. Until then, the runner counts as live.
	// +optional
	Released bool `json:"released,omitempty"`
}

// Registration is a runner's registration with Forgejo. The token that the server returned with it is stored only in the credential's
// Secret.
type Registration struct {
	// ID on the server.
	ID int64 `json:"id"`
	// UUID with which the runner identifies itself.
	// +kubebuilder:validation:MaxLength=128
	UUID string `json:"uuid"`
	// OwnerID is set if the pool's scope is a user. It is the server's ID of the user whose jobs the runner serves. Only that user's tokens
	// can see the runner.
	// +optional
	OwnerID int64 `json:"ownerID,omitempty"`
}

// ChildReference names the object in the job namespace that runs a runner.
type ChildReference struct {
	// Kind of the child: Job, VirtualMachine or Workload.
	Kind string `json:"kind"`
	// Name of the child, which is the same as the RunnerInstance's.
	Name string `json:"name"`
	// UID of the child. An object with the same name but another UID does not belong to the runner.
	UID types.UID `json:"uid"`
	// InstanceUID is the UID of the VirtualMachineInstance that was observed running. If that instance is deleted, KubeVirt creates
	// another, which does not belong to the runner. Absent until one was observed, and for a Job.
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
