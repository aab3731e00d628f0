package v1alpha1

import (
	"cmp"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Release is a Helm release of an environment's runtime or of one of its components. It is deployed into the environment's namespace with
// that namespace's deployer ServiceAccount.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,runtime}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".status.atProvider.deployed.version"
// +kubebuilder:printcolumn:name="REVISION",type="integer",JSONPath=".status.atProvider.revision"
// +kubebuilder:printcolumn:name="STATE",type="string",JSONPath=".status.atProvider.state"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Release struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ReleaseSpec   `json:"spec"`
	Status ReleaseStatus `json:"status,omitempty"`
}

// ReleaseSpec is the desired state of a Release.
type ReleaseSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider specifies what to deploy.
	ForProvider ReleaseParameters `json:"forProvider"`
}

// ReleaseParameters specify what to deploy: the runtime at a version, or a component.
//
// +kubebuilder:validation:XValidation:rule="has(self.component) != has(self.version)",message="set exactly one of 'version' (for the runtime) and 'component'"
type ReleaseParameters struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// Claim references the Environment that the Release belongs to.
	Claim ClaimReference `json:"claim"`
	// Context whose cluster the environment is on, or "platform".
	Context string `json:"context"`
	// Namespace to deploy into.
	Namespace string `json:"namespace"`
	// ReleaseName is the Helm release's name: <tenant>-devops, or <tenant>-<component>.
	ReleaseName string `json:"releaseName"`
	// Chart to deploy, by digest.
	Chart Chart `json:"chart"`
	// Version of the runtime image. Absent for a component.
	// +optional
	// +kubebuilder:validation:MinLength=1
	Version string `json:"version,omitempty"`
	// Component to deploy. Absent for the runtime.
	// +optional
	Component *ReleaseComponent `json:"component,omitempty"`
	// Workspace customizes the runtime. If it is absent, the runtime uses its chart's defaults.
	// +optional
	Workspace *Workspace `json:"workspace,omitempty"`
	// StopAfterIdle is how long the workspace must be unused before it is reported as idle. A change redeploys nothing.
	// +optional
	StopAfterIdle steading.Period `json:"stopAfterIdle,omitempty"`
	// Restarts contains the requests, taken from the Environment's annotations, to restart, hold or stop individual containers. These
	// requests are never rolled back.
	// +optional
	Restarts *Restarts `json:"restarts,omitempty"`
	// RollbackNotBefore is the earliest time at which a failing change is rolled back. Changing this field redeploys nothing.
	// +optional
	RollbackNotBefore *metav1.Time `json:"rollbackNotBefore,omitempty"`
	// StopTimeout replaces the stop timeouts of the containers that the next deployment stops. Changing this field redeploys nothing.
	// +optional
	StopTimeout *StopTimeout `json:"stopTimeout,omitempty"`
	// AcceptLoss confirms that the data of lost volumes may be given up. It takes effect only if it equals status.atProvider.volumes.loss.
	// Changing this field redeploys nothing.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	AcceptLoss string `json:"acceptLoss,omitempty"`
	// AcceptRestore accepts the data that an unfinished restore has left. It takes effect only if it equals
	// status.atProvider.unfinishedRestore.id. Changing this field redeploys nothing.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	AcceptRestore string `json:"acceptRestore,omitempty"`
	// Power is Running, or Stopped for zero replicas.
	Power steading.Power `json:"power"`
	// StartsEarly lets the first install of a stopped environment create the services' pods, which wait until the environment is started.
	// +optional
	StartsEarly bool `json:"startsEarly,omitempty"`
	// Caps are the resource limits of the namespace. The runtime's chart sizes its containers from them. A component is not redeployed when
	// they change.
	Caps steading.Resources `json:"caps"`
	// Docker is true if the privileged docker sidecar may run in the namespace. The runtime's chart then includes the sidecar.
	// +optional
	Docker bool `json:"docker,omitempty"`
	// BehindLogin is true if only the gate may reach the namespace's pods. The chart's network policies then open no port.
	// +optional
	BehindLogin bool `json:"behindLogin,omitempty"`
	// Egress connects the Release's pods to the environment's egress proxy. Absent if the environment has no allowlist of hosts.
	// +optional
	Egress *PodEgress `json:"egress,omitempty"`
	// Addresses are the variables with the environment's URLs and hostnames, for the runtime and the services. Absent if it has none.
	// +optional
	Addresses *map[string]string `json:"addresses,omitempty"` // A pointer, so that the struct stays comparable.
	// Class that applies to the Release's pods and volumes. Absent if the environment has no class.
	// +optional
	Class *GrantedClass `json:"class,omitempty"`
	// Registry of the tenant's own image.
	// +optional
	Registry *steading.Registry `json:"registry,omitempty"`
	// Operations is true for the platform's own tenant.
	// +optional
	Operations bool `json:"operations,omitempty"`
	// Values are Helm values. For the runtime, they override the values that are derived from the other fields. For a component, they
	// override the values from component.valuesFrom.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Values *apiextensionsv1.JSON `json:"values,omitempty"`
}

// Restarts replace or remove the pods of single containers. The keys are the containers' names.
type Restarts struct {
	// Asked maps each container's name to a value that changes with each requested restart.
	// +optional
	Asked map[string]string `json:"asked,omitempty"`
	// Held maps a container's name to the time at which a user requested a hold. A held container does not start its own command, and waits
	// for a one-off command instead.
	// +optional
	Held map[string]string `json:"held,omitempty"`
	// Stopped lists the services that have no pod while the other services run. They keep their shares of the environment's spec.size.
	// +optional
	// +listType=atomic
	Stopped []string `json:"stopped,omitempty"`
}

// MaxStopSeconds is the longest [StopTimeout].
const MaxStopSeconds = 600

// A StopTimeout is how long containers may take to exit at one stop.
type StopTimeout struct {
	// Seconds is the time after which a container's processes are killed.
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=600
	Seconds int32 `json:"seconds"`
	// Request identifies the stop. The timeout does not apply again until this value changes.
	// +kubebuilder:validation:MaxLength=64
	Request string `json:"request"`
}

// ReleaseComponent contains the settings that apply only to a component.
type ReleaseComponent struct {
	// Name of the component.
	Name string `json:"name"`
	// ValuesFrom are Secrets and ConfigMaps of the claim's namespace that hold values, merged in order.
	// +optional
	// +listType=atomic
	ValuesFrom []steading.ValuesFrom `json:"valuesFrom,omitempty"`
	// DefaultMemory is the memory limit for containers of the component's Deployments and StatefulSets that set none. Absent: the
	// namespace's default.
	// +optional
	DefaultMemory *resource.Quantity `json:"defaultMemory,omitempty"`
	// KeepVolumes retains the component's Secrets when it is uninstalled, even if it has no volume. A change redeploys nothing.
	// +optional
	KeepVolumes bool `json:"keepVolumes,omitempty"`
}

// ReleaseStatus is the observed state of a Release.
type ReleaseStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider ReleaseObservation `json:"atProvider,omitempty"`
}

// ReleaseState is the state of a Release.
// +kubebuilder:validation:Enum=Deploying;RollingOut;Deployed;Failed;RolledBack;Deleting
type ReleaseState string

// States of a Release.
const (
	// ReleaseDeploying means that a Helm operation is in progress.
	ReleaseDeploying ReleaseState = "Deploying"
	// ReleaseRollingOut means that the Helm release is deployed, but its workloads are not ready yet.
	ReleaseRollingOut ReleaseState = "RollingOut"
	// ReleaseDeployed is deployed, and its workloads are ready or scaled to zero on purpose.
	ReleaseDeployed ReleaseState = "Deployed"
	// ReleaseFailed could not be deployed.
	ReleaseFailed ReleaseState = "Failed"
	// ReleaseRolledBack means that an upgrade failed, and the previous version is running.
	ReleaseRolledBack ReleaseState = "RolledBack"
	// ReleaseDeleting is being uninstalled.
	ReleaseDeleting ReleaseState = "Deleting"
)

// ReleaseObservation is the observed state of a Release.
type ReleaseObservation struct {
	// State of the Release.
	// +optional
	State ReleaseState `json:"state,omitempty"`
	// Reason for a state other than Deployed: one of the reasons of the Deployed condition.
	// +optional
	Reason string `json:"reason,omitempty"`
	// Message for the state, from Helm, the pod or its controller.
	// +optional
	Message string `json:"message,omitempty"`
	// Revision of the Helm release.
	// +optional
	Revision int64 `json:"revision,omitempty"`
	// Deployed is the last successful deployment, which is the one that currently serves.
	// +optional
	Deployed *Deployed `json:"deployed,omitempty"`
	// Ran is set while the release is stopped, and is the last deployment that was running. A failed start is rolled back to that
	// deployment.
	// +optional
	Ran *Deployed `json:"ran,omitempty"`
	// LastWorking contains the last parameters with which the workloads ran and became ready, as JSON. A backup saves them if the current
	// parameters were rolled back, or have not run yet.
	// +optional
	LastWorking ReleaseSnapshot `json:"lastWorking,omitempty"`
	// Image that was chosen for the requested version.
	// +optional
	Image *steading.ChosenImage `json:"image,omitempty"`
	// Workspace is the observed state of the workspace, if there is one.
	// +optional
	Workspace *WorkspaceObservation `json:"workspace,omitempty"`
	// Volumes records the volumes that contain the Release's data. While any of them is lost or being deleted, the only change that the
	// Release deploys is a stop.
	// +optional
	Volumes *VolumeRecord `json:"volumes,omitempty"`
	// LostKeys is set after a stop at which a Redis server could not save its keys. It is removed once the release has run for a day.
	// +optional
	LostKeys *LostKeys `json:"lostKeys,omitempty"`
	// UnfinishedRestore is set while the environment's data is partially restored. Only the runtime's Release reports it.
	// +optional
	UnfinishedRestore *UnfinishedRestore `json:"unfinishedRestore,omitempty"`
	// Paused describes why and until when a Task pauses the environment. The rest of the status is not updated during the pause.
	// +optional
	Paused string `json:"paused,omitempty"`
	// PausedBy is the backup or restore whose Task pauses the environment.
	// +optional
	PausedBy *steading.Holder `json:"pausedBy,omitempty"`
	// Digests maps each image to the digest that its tag resolved to when the image was first observed.
	// +optional
	Digests *map[string]string `json:"digests,omitempty"` // A pointer keeps the type comparable.
	// Repositories lists the repositories of the images in the last deployment, such as docker.io/library/postgres, whether or not that
	// deployment became ready.
	// +optional
	// +listType=atomic
	Repositories *[]string `json:"repositories,omitempty"` // A pointer keeps the type comparable.
	// FailedRequest is a digest of the request that failed and was rolled back; the same request is not tried again.
	// +optional
	FailedRequest string `json:"failedRequest,omitempty"`
	// Rollback explains why the failed request was rolled back. Absent if the cause is unknown.
	// +optional
	Rollback steading.Rollback `json:"rollback,omitzero"`
	// FirstDeployedAt is when the release first became ready.
	// +optional
	FirstDeployedAt *metav1.Time `json:"firstDeployedAt,omitempty"`
	// UpgradeBackup is the backup that precedes a change of a database's image. It is removed once the release runs again.
	// +optional
	UpgradeBackup UpgradeBackup `json:"upgradeBackup,omitzero"`
	// RecordKey identifies the key with which Helm's records of the release are signed. If it is absent or names another key, the existing
	// records are checked and signed once.
	// +optional
	RecordKey string `json:"recordKey,omitempty"`
}

// LostKeys describes a stop that discarded the recent keys of Redis servers.
type LostKeys struct {
	// Message names the services, and why they could not save.
	Message string `json:"message"`
	// At is when the stop began.
	At metav1.Time `json:"at"`
}

// An UpgradeBackup is the backup that a Release takes before it changes a database's image.
type UpgradeBackup struct {
	// Export is the name of the TenantExport. It is recorded before the TenantExport is created.
	Export string `json:"export"`
	// Request is the digest of the request that needed the backup. A failed backup is retried immediately for another request.
	Request string `json:"request"`
}

// MovedPrefix is a key prefix in Digests. If an image's tag has moved to another digest on the node, the new digest is stored under
// MovedPrefix followed by the image.
const MovedPrefix = "now:"

// RunningDigest returns the digest with which a node was last seen to run a tag, or "".
func (o *ReleaseObservation) RunningDigest(image string) string {
	if o.Digests == nil {
		return ""
	}
	return cmp.Or((*o.Digests)[MovedPrefix+image], (*o.Digests)[image])
}

// Deployed describes a successful deployment.
type Deployed struct {
	// Version of the runtime, or of the component's chart.
	Version string `json:"version"`
	// Power state of the deployment.
	Power steading.Power `json:"power"`
	// Caps are the resource limits of the deployment.
	Caps steading.Resources `json:"caps"`
	// Class of the deployment.
	// +optional
	Class string `json:"class,omitempty"`
	// ExtendedResources that the environment's class provided in this deployment.
	// +optional
	ExtendedResources *map[string]int64 `json:"extendedResources,omitempty"` // A pointer keeps the type comparable.
	// Volumes names the PersistentVolumeClaims of the deployment's stack or component that contain data. Absent if there are none, or if
	// the deployment was recorded before v0.7.0.
	// +optional
	// +listType=atomic
	Volumes *[]string `json:"volumes,omitempty"` // A pointer keeps the type comparable.
	// Image of the deployment's runtime. Absent if there is no runtime, or if the deployment was recorded before v0.8.0.
	// +optional
	Image *steading.ChosenImage `json:"image,omitempty"`
	// ServiceImages maps the names of the deployment's services to their images. Absent if there are no services, or if the deployment was
	// recorded before v0.8.0.
	// +optional
	ServiceImages *map[string]string `json:"serviceImages,omitempty"` // A pointer keeps the type comparable.
	// Revision of the Helm release that was deployed.
	Revision int64 `json:"revision"`
	// Made is when the Helm revision was created. It distinguishes revisions with the same number, because revision numbers restart at 1 if
	// the namespace is deleted and the release is reinstalled.
	// +optional
	Made *metav1.Time `json:"made,omitempty"`
}

// GetVolumes returns Volumes. The deployment may be nil.
func (d *Deployed) GetVolumes() []string {
	if d == nil || d.Volumes == nil {
		return nil
	}
	return *d.Volumes
}

// StepTo describes the transition from deployment d to the given version and power state. d is nil before the first deployment.
func (d *Deployed) StepTo(version string, power steading.Power) string {
	switch stopped := power == steading.PowerStopped; {
	case d == nil:
		return "installing version " + version
	case stopped && d.Power != steading.PowerStopped:
		return "stopping"
	case !stopped && d.Power == steading.PowerStopped:
		return "starting version " + version
	case d.Version == version:
		return "applying a change to version " + version
	default:
		return "upgrading to version " + version
	}
}

// ReleaseList is a list of releases.
//
// +kubebuilder:object:root=true
type ReleaseList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Release `json:"items"`
}

func init() { SchemeBuilder.Register(&Release{}, &ReleaseList{}) }
