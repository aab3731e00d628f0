package v1alpha1

import (
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Task is an operation on an environment's data. provider-backup creates it, and provider-runtime carries it out on the environment's
// cluster. It has the name of the environment's Boundary, so an environment has at most one Task at a time.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,runtime}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="FOR",type="string",JSONPath=".spec.forProvider.purpose"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Task struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   TaskSpec   `json:"spec"`
	Status TaskStatus `json:"status,omitempty"`
}

// TaskSpec is the desired state of the Task.
type TaskSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state.
	ForProvider TaskParameters `json:"forProvider"`
}

// TaskStatus is the observed state of the Task.
type TaskStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider TaskObservation `json:"atProvider,omitempty"`
}

// TaskParameters specify which workloads to pause and which steps to run.
type TaskParameters struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// Claim references the Environment.
	Claim ClaimReference `json:"claim"`
	// Context whose cluster the environment is on, or "platform".
	Context string `json:"context"`
	// Holder is the UID of the export or restore that the Task works for.
	Holder types.UID `json:"holder"`
	// Purpose is the kind and name of the export or restore that the Task works for, separated by a space, such as "TenantExport nightly".
	Purpose string `json:"purpose"`
	// RenewedUntil is when the Task expires, unless the export or restore that it works for renews it. A running step may finish first.
	RenewedUntil metav1.Time `json:"renewedUntil"`
	// UnitImage is the image with the binary that steps run. Default: the image that is published with the runtime chart.
	// +optional
	UnitImage string `json:"unitImage,omitempty"`
	// StoreHost is the hostname or IP address of the S3 server, which steps may reach from an environment with an allowlist of hosts.
	// +optional
	StoreHost string `json:"storeHost,omitempty"`
	// StorePort is the TCP port of the S3 server, which steps may reach from an isolated environment.
	StorePort int32 `json:"storePort"`
	// StoreNetworks are the CIDRs in which steps may connect to storePort. Default: all IP addresses.
	// +listType=atomic
	// +optional
	StoreNetworks []string `json:"storeNetworks,omitempty"`
	// EarlierStores are the S3 servers of the tenant's earlier backup destinations. The steps of a restore may also connect to them.
	// +listType=atomic
	// +optional
	EarlierStores []StoreAddress `json:"earlierStores,omitempty"`
	// DeclaredHooks are the claim's hooks, by the name of their component or container.
	// +optional
	DeclaredHooks map[string]steading.ComponentHooks `json:"declaredHooks,omitempty"`
	// Hooks to run, in this order. Hooks that precede a backup run when the hold (the pause of the environment) begins. The other hooks run
	// during the hold. If any hook has become due, the Task automatically runs afterBackup when the hold ends.
	// +listType=atomic
	// +optional
	Hooks []HookCall `json:"hooks,omitempty"`
	// Declared maps each component to the stores that the Environment declares for it. They replace the stores that the component's chart
	// declares.
	// +optional
	Declared map[string][]steading.Store `json:"declared,omitempty"`
	// Expected are the stores (volumes and databases) in the backup bundle to restore. If a StatefulSet would create the
	// PersistentVolumeClaim of one of these volumes, that PersistentVolumeClaim is created in advance.
	// +listType=atomic
	// +optional
	Expected []StoreReference `json:"expected,omitempty"`
	// Retained lists the retained volumes to create, so that a recreated environment gets their data too.
	// +listType=atomic
	// +optional
	Retained []RetainedVolume `json:"retained,omitempty"`
	// Prepared is true once the steps that precede any pause have succeeded. Those steps copy no data.
	// +optional
	Prepared bool `json:"prepared,omitempty"`
	// RestoreSecrets restores the Secrets that Helm charts generated. They are read from a Secret in steading-system that is named after
	// the Task.
	// +optional
	RestoreSecrets bool `json:"restoreSecrets,omitempty"`
	// Hold pauses the environment until the Task ends.
	// +optional
	Hold *Hold `json:"hold,omitempty"`
	// Step to run. It starts once the hold (the pause of the environment) is in effect.
	// +optional
	Step *Step `json:"step,omitempty"`
	// Beside lists steps that run concurrently with spec.forProvider.step. They start before the hold, and are instructed to wait until the
	// hold is in effect.
	// +kubebuilder:validation:MaxItems=10
	// +listType=atomic
	// +optional
	Beside []Step `json:"beside,omitempty"`
	// Overwrites describes the data that a restore into an existing environment has begun to replace. It is recorded on the home's
	// PersistentVolumeClaim before any data changes, and is removed when restoredFrom is set.
	// +optional
	Overwrites *UnfinishedRestore `json:"overwrites,omitempty"`
	// RestoredFrom names a backup bundle to record on the home's PersistentVolumeClaim, as the source of its data.
	// +optional
	RestoredFrom string `json:"restoredFrom,omitempty"`
}

// A StoreAddress is where steps may reach an S3 server from an isolated environment.
type StoreAddress struct {
	// Host is the hostname or IP address of the server.
	// +optional
	Host string `json:"host,omitempty"`
	// Port of the server.
	Port int32 `json:"port"`
	// Networks are the CIDRs of the S3 server. Default: all IP addresses.
	// +listType=atomic
	// +optional
	Networks []string `json:"networks,omitempty"`
}

// A Hold pauses an environment's workloads by keeping them at zero replicas.
type Hold struct {
	// Limit is the maximum duration of the hold. After that, the Task is terminated even if a step is running.
	Limit metav1.Duration `json:"limit"`
	// Closed is true if the environment's URLs respond with 503 during the hold, as a restore requires.
	// +optional
	Closed bool `json:"closed,omitempty"`
	// Up lists the workloads that must run during the hold, as kind/name.
	// +listType=atomic
	// +optional
	Up []string `json:"up,omitempty"`
	// Freeze suspends the processes of the runtime and the services in place. Default: they are scaled to zero.
	// +optional
	Freeze Freeze `json:"freeze,omitempty"`
	// Stop names the services that are scaled to zero instead of frozen, because they write their data to disk when they shut down.
	// +listType=atomic
	// +optional
	Stop []string `json:"stop,omitempty"`
	// Spare names the services that are never scaled to zero, because they may lose the data in their memory. They keep running if they are
	// not frozen.
	// +listType=atomic
	// +optional
	Spare []string `json:"spare,omitempty"`
	// Scope limits the workloads that may be scaled to zero. Default: all workloads.
	// +optional
	Scope *HoldScope `json:"scope,omitempty"`
}

// A HoldScope limits a hold, because a workload that is scaled to zero loses its memory and its files outside volumes.
type HoldScope struct {
	// Stoppable lists the workloads, as kind/name, that may be scaled to zero. The other workloads are at most frozen.
	// +listType=atomic
	// +optional
	Stoppable []string `json:"stoppable,omitempty"`
}

// MayStop reports whether the hold's scope allows scaling a workload, given as kind/name, to zero.
func (h *Hold) MayStop(workload string) bool {
	return h.Scope == nil || slices.Contains(h.Scope.Stoppable, workload)
}

// Freeze specifies which processes of the runtime or a service must be frozen. If they cannot be frozen, the workload is scaled to zero,
// unless it is outside the hold's scope.
// +kubebuilder:validation:Enum=All;Possible
type Freeze string

// Kinds of freezes.
const (
	// FreezeAll requires that every process that may write is frozen.
	FreezeAll Freeze = "All"
	// FreezePossible freezes the processes that can be frozen. Others, such as a container's first process, keep running.
	FreezePossible Freeze = "Possible"
)

// Stillness describes how a hold prevents the runtime and the services from writing. It is Frozen if at least one of them is frozen.
// +kubebuilder:validation:Enum=Frozen;Stopped
type Stillness string

// Kinds of stillness.
const (
	RuntimeFrozen  Stillness = "Frozen"
	RuntimeStopped Stillness = "Stopped"
)

// FreezeObservation records the freeze of the runtime's or one service's processes. It is written before the freeze begins.
type FreezeObservation struct {
	// Service is the name of the service. Absent for the runtime.
	// +optional
	Service string `json:"service,omitempty"`
	// Pod whose processes may be frozen. Absent once they are thawed.
	// +optional
	Pod string `json:"pod,omitempty"`
	// RenewedAt is when the timer that thaws the frozen processes was last set.
	// +optional
	RenewedAt *metav1.Time `json:"renewedAt,omitempty"`
	// Milliseconds is how long the processes were frozen.
	// +optional
	Milliseconds int64 `json:"milliseconds,omitempty"`
	// Running names a process that continues to run, as the freeze mode Possible allows.
	// +optional
	Running string `json:"running,omitempty"`
	// Refused explains why the pod is not frozen. Its workload is scaled to zero instead, unless it is spared.
	// +optional
	Refused string `json:"refused,omitempty"`
	// Spared is true if the hold does not scale the workload to zero, so that its processes keep running if they cannot be frozen.
	// +optional
	Spared bool `json:"spared,omitempty"`
}

// A Step is one run of the mover, the process that copies data, in a pod.
type Step struct {
	// ID identifies the step. The instructions for the process that copies data, called the order, are in a Secret in steading-system that
	// is named after the ID.
	// +kubebuilder:validation:Pattern=`^[0-9a-f]{12}$`
	ID string `json:"id"`
	// Revision is the number of times that the order was replaced with one that has newly signed URLs. The running pod receives the latest
	// order.
	// +optional
	Revision int32 `json:"revision,omitempty"`
	// Limit is the maximum duration of a step that begins before the hold. If it is absent, the limit of the hold applies.
	// +optional
	Limit *metav1.Duration `json:"limit,omitempty"`
	// Store is the volume or database that the step's pod gets access to. Absent if it needs none.
	// +optional
	Store *StoreReference `json:"store,omitempty"`
}

// A StoreReference names a store (a volume or a database) within an environment.
type StoreReference struct {
	// Component that contains the store, or devops for the runtime.
	Component string `json:"component"`
	// Name within the component.
	Name string `json:"name"`
	// Kind is the name of the store's recipe, or "command".
	Kind string `json:"kind"`
}

// Describe returns a human-readable name of the store.
func (r StoreReference) Describe() string { return r.Kind + " " + r.Component + "/" + r.Name }

// TaskObservation is the observed state of a Task. The Task's condition Ready reports what it is waiting for.
type TaskObservation struct {
	// Inventory of the environment, taken once.
	// +optional
	Inventory *Inventory `json:"inventory,omitempty"`
	// Precedence is the state that orders the Task and the environment's deployments.
	// +optional
	Precedence TaskPrecedence `json:"precedence,omitzero"`
	// PausedAt is when the hold began. It is cleared once the workloads have resumed.
	// +optional
	PausedAt *metav1.Time `json:"pausedAt,omitempty"`
	// Closed is true once a restore with an afterRestore hook has confirmed that no route leads to the environment's pods.
	// +optional
	Closed bool `json:"closed,omitempty"`
	// Still is set while the hold is in effect, and reports whether the runtime and the services are frozen or stopped.
	// +optional
	Still Stillness `json:"still,omitempty"`
	// Freeze of the runtime, if the hold requested one.
	// +optional
	Freeze *FreezeObservation `json:"freeze,omitempty"`
	// ServiceFreezes are the freezes of the services that could write data.
	// +listType=atomic
	// +optional
	ServiceFreezes *[]FreezeObservation `json:"serviceFreezes,omitempty"` // A pointer keeps the type comparable.
	// Hooks that were due so far.
	// +listType=atomic
	// +optional
	Hooks *[]HookObservation `json:"hooks,omitempty"` // A pointer keeps the type comparable.
	// Step that runs, or ran last.
	// +optional
	Step *StepObservation `json:"step,omitempty"`
	// Beside lists the concurrent steps that are running or have finished.
	// +optional
	Beside *BesideObservation `json:"beside,omitempty"`
	// Overwrites is the value of spec.forProvider.overwrites that was last recorded on the home's PersistentVolumeClaim.
	// +optional
	Overwrites *UnfinishedRestore `json:"overwrites,omitempty"`
	// RestoredFrom is the backup bundle that is recorded on the home's PersistentVolumeClaim.
	// +optional
	RestoredFrom string `json:"restoredFrom,omitempty"`
	// Unserved is set if a step cannot start because the database server that it needs is not running.
	// +optional
	Unserved *Unserved `json:"unserved,omitempty"`
	// SecretsRestored is true once the Secrets that charts generated are restored.
	// +optional
	SecretsRestored bool `json:"secretsRestored,omitempty"`
	// Ended explains why the Task was aborted. It then runs nothing more.
	// +optional
	Ended *TaskEnd `json:"ended,omitempty"`
}

// TaskPrecedence is the state that orders a Task and the deployments of its environment.
type TaskPrecedence struct {
	// WaitingSince is when the Task first waited for a one-off service to finish.
	// +optional
	WaitingSince *metav1.Time `json:"waitingSince,omitempty"`
	// Revisions lists the Helm revisions that the inventory describes. It is cleared once all Releases are paused at these revisions.
	// +optional
	Revisions string `json:"revisions,omitempty"`
	// Unready lists the workloads, as kind/name, that were not ready when a backup's hold began. The hold ends without waiting for them.
	// +listType=atomic
	// +optional
	Unready *[]string `json:"unready,omitempty"` // A pointer keeps the type comparable.
	// Yielded is true if deployments may continue although the Task's last hooks or its cleanup have not finished.
	// +optional
	Yielded bool `json:"yielded,omitempty"`
}

// Unserved describes a step that cannot start because its database server is not running.
type Unserved struct {
	// Step is the ID of the step.
	Step string `json:"step"`
	// Message describes the problem with the server.
	Message string `json:"message"`
	// Damaged is true if the database server was started but does not become ready, which suggests that its data is damaged.
	// +optional
	Damaged bool `json:"damaged,omitempty"`
}

// Reasons of a Task.
const (
	// ReasonWorking is for a Task that waits for workloads or for its step.
	ReasonWorking xpv2.ConditionReason = "Working"
	// ReasonInterrupted aborts a Task that may succeed if it is retried.
	ReasonInterrupted xpv2.ConditionReason = "Interrupted"
	// ReasonSuperseded aborts a Task whose inventory a deployment has outdated. The Task has not changed any data.
	ReasonSuperseded xpv2.ConditionReason = "Superseded"
	// ReasonPauseTooLong aborts a Task whose hold has reached its limit.
	ReasonPauseTooLong xpv2.ConditionReason = "PauseTooLong"
	// ReasonCannotRun aborts a Task that cannot run in the environment.
	ReasonCannotRun xpv2.ConditionReason = "CannotRun"
)

// TaskEnd explains why a Task was aborted.
type TaskEnd struct {
	// At is when the Task was aborted.
	At metav1.Time `json:"at"`
	// Reason is a machine-readable, one-word cause.
	Reason xpv2.ConditionReason `json:"reason"`
	// Message is a human-readable explanation.
	Message string `json:"message"`
}

// StepObservation is the progress of a step.
type StepObservation struct {
	// ID of the step.
	ID string `json:"id"`
	// Revision of the step's instructions (the order) that the step's pod has received.
	// +optional
	Revision int32 `json:"revision,omitempty"`
	// Exited is true once the mover, the process that copies data, has exited.
	// +optional
	Exited bool `json:"exited,omitempty"`
	// Silent is true while the mover runs and its output cannot be read.
	// +optional
	Silent bool `json:"silent,omitempty"`
	// Report is the last line of the mover's output.
	// +optional
	Report string `json:"report,omitempty"`
}

// BesideObservation is the progress of the steps that run concurrently with the Task's main step.
type BesideObservation struct {
	// Steps that may have a pod.
	// +listType=atomic
	// +optional
	Steps []StepObservation `json:"steps,omitempty"`
}

// HeldBy returns the kind and the name of the export or restore that the Task works for.
func (p *TaskParameters) HeldBy() steading.Holder {
	kind, name, _ := strings.Cut(p.Purpose, " ")
	return steading.Holder{Kind: kind, Name: name}
}

// Freezes returns the freeze of the runtime, and then those of the services.
func (o *TaskObservation) Freezes() (all []*FreezeObservation) {
	if o.Freeze != nil {
		all = append(all, o.Freeze)
	}
	for i := 0; o.ServiceFreezes != nil && i < len(*o.ServiceFreezes); i++ {
		all = append(all, &(*o.ServiceFreezes)[i])
	}
	return all
}

// Frozen reports whether the processes of any pod may be frozen.
func (o *TaskObservation) Frozen() bool {
	return slices.ContainsFunc(o.Freezes(), func(f *FreezeObservation) bool { return f.Pod != "" })
}

// Steps returns all requested steps.
func (p *TaskParameters) Steps() (all []*Step) {
	if p.Step != nil {
		all = append(all, p.Step)
	}
	for i := range p.Beside {
		all = append(all, &p.Beside[i])
	}
	return all
}

// Steps returns all steps that may have a pod.
func (o *TaskObservation) Steps() (all []*StepObservation) {
	if o.Step != nil {
		all = append(all, o.Step)
	}
	for i := 0; o.Beside != nil && i < len(o.Beside.Steps); i++ {
		all = append(all, &o.Beside.Steps[i])
	}
	return all
}

// StepOf returns the observed state of a step, or nil.
func (o *TaskObservation) StepOf(id string) *StepObservation {
	for _, s := range o.Steps() {
		if s.ID == id {
			return s
		}
	}
	return nil
}

// TaskList is a list of Tasks.
//
// +kubebuilder:object:root=true
type TaskList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Task `json:"items"`
}

func init() { SchemeBuilder.Register(&Task{}, &TaskList{}) }
