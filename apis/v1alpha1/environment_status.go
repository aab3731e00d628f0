package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// EnvironmentPhase summarizes the state of an environment.
// +kubebuilder:validation:Enum=Registered;Pending;Provisioning;Running;Failed;Expired;Deleting;DeletionBlocked
type EnvironmentPhase string

// Phases of an environment.
const (
	// EnvironmentRegistered means that the environment is only a record and is not deployed. This is the case if spec.type is remote-agent
	// or local-agent, if the environment has no version, or if spec.state is Planned.
	EnvironmentRegistered EnvironmentPhase = "Registered"
	// EnvironmentPending is not admitted or not placed; the conditions Admitted and Placed give the reason.
	EnvironmentPending EnvironmentPhase = "Pending"
	// EnvironmentProvisioning is being deployed.
	EnvironmentProvisioning EnvironmentPhase = "Provisioning"
	// EnvironmentRunning is serving, or is intentionally stopped; status.power shows which.
	EnvironmentRunning EnvironmentPhase = "Running"
	// EnvironmentFailed could not be deployed; the condition Deployed gives the reason.
	EnvironmentFailed EnvironmentPhase = "Failed"
	// EnvironmentExpired has expired. The claim remains, but its namespace and data are deleted.
	EnvironmentExpired EnvironmentPhase = "Expired"
	// EnvironmentDeleting is being deleted.
	EnvironmentDeleting EnvironmentPhase = "Deleting"
	// EnvironmentDeletionBlocked cannot be deleted yet; the condition DeletionBlocked gives the reason.
	EnvironmentDeletionBlocked EnvironmentPhase = "DeletionBlocked"
)

// Power indicates whether an environment is running or scaled to zero.
// +kubebuilder:validation:Enum=Running;Stopped
type Power string

// Power states of an environment.
const (
	PowerRunning Power = "Running"
	PowerStopped Power = "Stopped"
)

// EnvironmentStatus is the observed state of an environment.
type EnvironmentStatus struct {
	xpv2.ConditionedStatus `json:",inline"`

	// ObservedGeneration is the latest metadata.generation of the claim whose result the status reports. While it is lower than
	// metadata.generation, a change is still being applied, and the conditions may describe an earlier spec. The composite reports its
	// claim's generation too.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase summarizes the state of the environment. While the environment is being deleted, the status no longer reports what runs.
	// +optional
	Phase EnvironmentPhase `json:"phase,omitempty"`

	// Message describes what the environment is waiting for or why it failed, or gives a note about a running environment.
	// +optional
	Message string `json:"message,omitempty"`

	// Stale is true while status.message reports that the environment's cluster cannot be read. The rest of the status then shows the last
	// observed state.
	// +optional
	Stale bool `json:"stale,omitempty"`

	// LastRefusalTemporary is true if admission's most recent refusal ends without any action, once other environments run with their
	// lowered sizes. It keeps its value after the refusal has ended, so read it only while the condition Admitted reports a refusal.
	// +optional
	LastRefusalTemporary bool `json:"lastRefusalTemporary,omitempty"`

	// Rollback explains why the last change of the runtime or the services was rolled back. Absent once another change is attempted.
	// +optional
	Rollback *Rollback `json:"rollback,omitempty"`

	// Power is Running, or Stopped if the deployment is scaled to zero. Absent while nothing is deployed, and while the environment is
	// being deleted.
	// +optional
	Power Power `json:"power,omitempty"`

	// Restart is the last value of the annotation steading.dev/restart for which the environment was stopped, truncated to 64 characters.
	// When the annotation differs from this value, the environment is stopped and then started again.
	// +optional
	Restart string `json:"restart,omitempty"`

	// PausedBy names the backup or restore that has paused the environment. It is set while the condition Paused is true.
	// +optional
	PausedBy *Holder `json:"pausedBy,omitempty"`

	// Namespace is where the environment runs, on the cluster of its context.
	// +optional
	Namespace string `json:"namespace,omitempty"`

	// Context is where the environment was placed, and why.
	// +optional
	Context *PlacedContext `json:"context,omitempty"`

	// DeployedVersion is the version that was last deployed with success.
	// +optional
	DeployedVersion string `json:"deployedVersion,omitempty"`

	// Image that runs, and why it was chosen.
	// +optional
	Image *ChosenImage `json:"image,omitempty"`

	// Updates lists the running version and digest, and the available updates, of the runtime and of each service and component that has an
	// update policy.
	// +optional
	Updates *UpdatesStatus `json:"updates,omitempty"`

	// Hostname of the first exposed service. Absent while it has none.
	// +optional
	Hostname string `json:"hostname,omitempty"`

	// URL of the first exposed service. Absent while it has none.
	// +optional
	URL string `json:"url,omitempty"`

	// MCPURL is the URL that you add to an MCP client to let a coding agent work in this environment. Absent unless the operator has
	// enabled MCP in the login service.
	// +optional
	MCPURL string `json:"mcpURL,omitempty"`

	// Access specifies who may open the URLs, with the tenant's default and limit applied. If spec.expose.routes is set, this is the
	// narrowest access of any route, and status.addresses shows the access of each host. Absent if the URLs are public.
	// +optional
	Access Access `json:"access,omitempty"`

	// InheritedAccess is the access of the environment in spec.from: the narrower of its access at the time of the backup and at the time
	// of the copy. It limits the default of spec.expose.access. Absent if that environment was public.
	// +optional
	InheritedAccess Access `json:"inheritedAccess,omitempty"`

	// Addresses lists the URLs of the routed hosts, in the order of expose.services.
	// +optional
	// +listType=atomic
	Addresses []Address `json:"addresses,omitempty"`

	// Address of the first exposed port, as host:port. Only an environment on a machine has one.
	// +optional
	Address string `json:"address,omitempty"`

	// Ports lists the host:port of each exposed port of an environment on a machine.
	// +optional
	// +listType=atomic
	Ports []PortAddress `json:"ports,omitempty"`

	// Caps are the CPU, memory and storage that admission granted. A ResourceQuota enforces them.
	// +optional
	Caps *Resources `json:"caps,omitempty"`

	// Share is the runtime's part of status.caps: its container's limits, and the size of its home. Absent if spec.runtime is not set.
	// +optional
	Share *Resources `json:"share,omitempty"`

	// Class that was granted. Absent if the environment has no class.
	// +optional
	Class string `json:"class,omitempty"`

	// ExtendedResources that the class gives the environment, such as GPUs.
	// +optional
	ExtendedResources map[string]int64 `json:"extendedResources,omitempty"`

	// UnlistedImages are the repositories of the environment's and its components' images that the operator's allowedImages does not cover.
	// Their pods are rejected once the operator sets allowedImagesFor to AllPods.
	// +optional
	// +listType=atomic
	UnlistedImages []string `json:"unlistedImages,omitempty"`

	// Egress is the allowlist of hosts that is in effect, and its recent refusals. Absent if the environment has no allowlist.
	// +optional
	Egress *EgressStatus `json:"egress,omitempty"`

	// Schedule shows the current effect of hours, idleness and expiry on the environment. Absent if none of them applies.
	// +optional
	Schedule *ScheduleStatus `json:"schedule,omitempty"`

	// KeptAwakeBy lists the kinds of activity that were observed within the last stopAfterIdle. Absent if stopAfterIdle is not set, and
	// while the environment is stopped.
	// +optional
	// +listType=atomic
	KeptAwakeBy []SignOfUse `json:"keptAwakeBy,omitempty"`

	// FullStarts lists the containers that cannot start quickly after a stop, because they have to run their init containers at every
	// start. It reflects the containers' last run.
	// +optional
	// +listType=atomic
	FullStarts []FullStart `json:"fullStarts,omitempty"`

	// Components as they are deployed, in the order of the spec; those that are being uninstalled come last.
	// +optional
	// +listType=map
	// +listMapKey=name
	Components []ComponentStatus `json:"components,omitempty"`

	// Services lists the state of each service and its part of spec.size, in the order of spec.services.
	// +optional
	// +listType=map
	// +listMapKey=name
	Services []ServiceStatus `json:"services,omitempty"`

	// KeptVolumes are the retained volumes, which a change has removed from a component or from spec.volumes. They count toward
	// spec.size.storage until they are purged.
	// +optional
	// +listType=atomic
	KeptVolumes []KeptVolume `json:"keptVolumes,omitempty"`

	// UncreatedVolumes names the entries of spec.volumes that do not exist, because the change that added them was rejected or has failed.
	// +optional
	// +listType=atomic
	UncreatedVolumes []string `json:"uncreatedVolumes,omitempty"`

	// KeepDeleted is the retention period of the final backup that is taken when the Environment is deleted. If it is absent, no final
	// backup is taken.
	// +optional
	KeepDeleted Period `json:"keepDeleted,omitempty"`

	// DefaultBackupsSkipped is the reason why the defaults of the Tenant's spec.backup.schedule and spec.backup.keepDeleted do not apply:
	// Preview, Agent (the environment of a coding agent) or StoreUnreachable (its cluster cannot reach the built-in object store).
	// +optional
	DefaultBackupsSkipped BackupSkipReason `json:"defaultBackupsSkipped,omitempty"`

	// Plan lists the actions that would be taken, in order. It is set while spec.state is Planned.
	// +optional
	// +listType=atomic
	Plan []string `json:"plan,omitempty"`

	// PlanVerdict reports whether the environment would be admitted. It is set while spec.state is Planned. Tools should read this field
	// instead of parsing status.plan.
	// +optional
	PlanVerdict *PlanVerdict `json:"planVerdict,omitempty"`

	// Stages report how long each step of the first start took. The admission stage appears when it finishes, and the others once the
	// runtime is ready.
	// +optional
	// +listType=atomic
	Stages []Stage `json:"stages,omitempty"`
}

// A Rollback holds the cause of a rollback. Unlike the message of the condition Deployed, it includes neither the versions nor the remedy.
type Rollback struct {
	// Reason of the failure, one of the reasons of the condition Deployed, such as CheckFailing.
	Reason string `json:"reason"`
	// Message of the failure.
	// +optional
	Message string `json:"message,omitempty"`
}

// A PlanVerdict is the decision that admission would make.
type PlanVerdict struct {
	// Admitted is false if admission would reject the request. The plan's last step is then the refusal.
	Admitted bool `json:"admitted"`
	// Reason of the refusal, one of the reasons of the conditions Admitted and Placed.
	// +optional
	Reason string `json:"reason,omitempty"`
	// Message of the refusal.
	// +optional
	Message string `json:"message,omitempty"`
	// Addresses are the values that the variables STEADING_URL and STEADING_HOSTNAME, and those of each exposed service, would have.
	// They are absent if nothing would be exposed.
	// +optional
	Addresses *map[string]string `json:"addresses,omitempty"` // A pointer, so that the struct stays comparable as in released versions.
}

// A Stage is a finished step of an environment's first start.
type Stage struct {
	// Name is admission, namespace, runtime or component/<name>. The runtime and the components start in parallel.
	Name string `json:"name"`
	// StartedAt is when the stage began.
	StartedAt metav1.Time `json:"startedAt"`
	// EndedAt is when the provider observed that the stage had finished.
	EndedAt metav1.Time `json:"endedAt"`
}

// ComponentStatus is the observed state of a component.
type ComponentStatus struct {
	// Name of the component.
	Name string `json:"name"`
	// Chart from which the component is deployed, with its repository. Absent until the component is admitted.
	// +optional
	Chart string `json:"chart,omitempty"`
	// Version of the chart that was last deployed with success.
	// +optional
	Version string `json:"version,omitempty"`
	// State of the component.
	State ComponentState `json:"state"`
	// Message describes what the component is waiting for, or why it failed. Absent if there is no problem.
	// +optional
	Message string `json:"message,omitempty"`
}

// ComponentState is the state of a component.
// +kubebuilder:validation:Enum=Pending;Deploying;Running;Stopped;Failed;RolledBack;Deleting
type ComponentState string

// States of a component.
const (
	// ComponentPending is not admitted yet, or waits for the environment's namespace.
	ComponentPending ComponentState = "Pending"
	// ComponentDeploying is being installed, upgraded, stopped or started.
	ComponentDeploying ComponentState = "Deploying"
	// ComponentRunning is deployed as requested, and its workloads are ready.
	ComponentRunning ComponentState = "Running"
	// ComponentStopped is scaled to zero on purpose.
	ComponentStopped ComponentState = "Stopped"
	// ComponentFailed could not be deployed, and no version of it is running.
	ComponentFailed ComponentState = "Failed"
	// ComponentRolledBack could not be changed as requested, and runs its previous deployment.
	ComponentRolledBack ComponentState = "RolledBack"
	// ComponentDeleting is being uninstalled.
	ComponentDeleting ComponentState = "Deleting"
)

// PlacedContext is where an environment was placed.
type PlacedContext struct {
	// Name of the Context, or "platform".
	Name string `json:"name"`
	// Reason is Requested, FirstWithRoom or PlatformFallback.
	Reason PlacementReason `json:"reason"`
	// Outage is set while the platform cannot reach the context. The environment may still be running, and the other status fields show its
	// last known state.
	// +optional
	Outage *ContextOutage `json:"outage,omitempty"`
}

// A ContextOutage describes why the platform cannot reach a context.
type ContextOutage struct {
	// Reason of the Context's condition Reachable.
	Reason string `json:"reason"`
	// Message gives the cause.
	// +optional
	Message string `json:"message,omitempty"`
	// Since is when the outage was detected.
	Since metav1.Time `json:"since"`
}

// PlacementReason is the reason why a context was chosen.
// +kubebuilder:validation:Enum=Requested;FirstWithRoom;PlatformFallback
type PlacementReason string

// Reasons for a placement.
const (
	PlacementRequested        PlacementReason = "Requested"
	PlacementFirstWithRoom    PlacementReason = "FirstWithRoom"
	PlacementPlatformFallback PlacementReason = "PlatformFallback"
)

// ChosenImage is the image that runs.
type ChosenImage struct {
	// Ref is the image with its tag.
	Ref string `json:"ref"`
	// Digest that the tag resolved to on the environment's machine. Absent on a cluster, and for an image that was built on the machine.
	// +optional
	Digest string `json:"digest,omitempty"`
	// Choice is Tenant (the tenant's own image), Canonical (the platform's) or Claim (spec.runtime.image).
	Choice ImageChoice `json:"choice"`
	// Reason for the choice: Requested, Confirmed, NoRegistry, NotPublished, Inconclusive or SubstitutedForPlatformTenant.
	Reason string `json:"reason"`
	// Message gives the reason in a sentence.
	// +optional
	Message string `json:"message,omitempty"`
}

// ImageChoice is the source of the runtime's image.
// +kubebuilder:validation:Enum=Tenant;Canonical;Claim
type ImageChoice string

// Choices of the runtime image.
const (
	ImageTenant    ImageChoice = "Tenant"
	ImageCanonical ImageChoice = "Canonical"
	ImageClaim     ImageChoice = "Claim"
)
