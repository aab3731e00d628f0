package v1alpha1

import (
	"cmp"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Release is the runtime of an environment, or one of its components, deployed with Helm into its namespace by the
// namespace's own deployer account.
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

	// ForProvider is what to deploy.
	ForProvider ReleaseParameters `json:"forProvider"`
}

// ReleaseParameters is what to deploy: the runtime at a version, or a component.
//
// +kubebuilder:validation:XValidation:rule="has(self.component) != has(self.version)",message="a Release is either the runtime, with a version, or a component"
type ReleaseParameters struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// Claim that the Release serves.
	Claim ClaimReference `json:"claim"`
	// Context whose cluster it is on, or "platform".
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
	// Workspace shapes the runtime. Absent: it is as its chart has it.
	// +optional
	Workspace *Workspace `json:"workspace,omitempty"`
	// StopAfterIdle is after how long without use the workspace is reported as idle. A change redeploys nothing.
	// +optional
	StopAfterIdle steading.Period `json:"stopAfterIdle,omitempty"`
	// Restarts are what the claim's annotations ask of single containers. They are no change that could be rolled back.
	// +optional
	Restarts *Restarts `json:"restarts,omitempty"`
	// RollbackNotBefore delays the rollback of a failing change. A change redeploys nothing.
	// +optional
	RollbackNotBefore *metav1.Time `json:"rollbackNotBefore,omitempty"`
	// AcceptLoss gives up the data of lost volumes, if it equals status.atProvider.volumes.loss. A change redeploys nothing.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	AcceptLoss string `json:"acceptLoss,omitempty"`
	// Power is Running, or Stopped for zero replicas.
	Power steading.Power `json:"power"`
	// Caps of the namespace. The runtime's chart sizes its containers by them. A component is not redeployed when they
	// change.
	Caps steading.Resources `json:"caps"`
	// Docker is whether the privileged docker sidecar may run in the namespace. The runtime's chart then has it.
	// +optional
	Docker bool `json:"docker,omitempty"`
	// BehindLogin is whether only the gate may reach the namespace's pods. The chart's network policies then open no port.
	// +optional
	BehindLogin bool `json:"behindLogin,omitempty"`
	// Addresses are the variables with the environment's addresses, for the runtime and the services. Absent: it has none.
	// +optional
	Addresses *map[string]string `json:"addresses,omitempty"` // A pointer keeps the struct comparable.
	// Class that its pods and volumes get. Absent: none.
	// +optional
	Class *GrantedClass `json:"class,omitempty"`
	// Registry of the tenant's own image.
	// +optional
	Registry *steading.Registry `json:"registry,omitempty"`
	// Operations marks the platform's own tenant.
	// +optional
	Operations bool `json:"operations,omitempty"`
	// Values override those that are derived from the fields above, or those of the component's valuesFrom.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Values *apiextensionsv1.JSON `json:"values,omitempty"`
}

// Restarts give containers new pods, or take their pods away. The keys are the containers' names.
type Restarts struct {
	// Asked has a value that changes with each restart.
	// +optional
	Asked map[string]string `json:"asked,omitempty"`
	// Held has the time at which somebody has asked that the container's command wait for a one-off command.
	// +optional
	Held map[string]string `json:"held,omitempty"`
	// Stopped are the services that have no pod while the others run. They keep their parts of the size.
	// +optional
	// +listType=atomic
	Stopped []string `json:"stopped,omitempty"`
}

// ReleaseComponent is what only a component has.
type ReleaseComponent struct {
	// Name of the component.
	Name string `json:"name"`
	// ValuesFrom are Secrets and ConfigMaps of the claim's namespace that hold values, merged in order.
	// +optional
	// +listType=atomic
	ValuesFrom []steading.ValuesFrom `json:"valuesFrom,omitempty"`
	// DefaultMemory is the limit of those containers of its Deployments and StatefulSets that set none. Absent: the namespace's.
	// +optional
	DefaultMemory *resource.Quantity `json:"defaultMemory,omitempty"`
	// KeepVolumes spares its volume claims and Secrets when it is uninstalled. A change redeploys nothing.
	// +optional
	KeepVolumes bool `json:"keepVolumes,omitempty"`
}

// ReleaseStatus is the observed state of a Release.
type ReleaseStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is what was seen.
	// +optional
	AtProvider ReleaseObservation `json:"atProvider,omitempty"`
}

// ReleaseState is where a Release stands.
// +kubebuilder:validation:Enum=Deploying;RollingOut;Deployed;Failed;RolledBack;Deleting
type ReleaseState string

// States of a Release.
const (
	// ReleaseDeploying has a Helm operation in flight.
	ReleaseDeploying ReleaseState = "Deploying"
	// ReleaseRollingOut is deployed, its workloads are not ready yet.
	ReleaseRollingOut ReleaseState = "RollingOut"
	// ReleaseDeployed is deployed, and its workloads are ready or scaled to zero on purpose.
	ReleaseDeployed ReleaseState = "Deployed"
	// ReleaseFailed could not be deployed.
	ReleaseFailed ReleaseState = "Failed"
	// ReleaseRolledBack failed to upgrade and serves the version before.
	ReleaseRolledBack ReleaseState = "RolledBack"
	// ReleaseDeleting is being uninstalled.
	ReleaseDeleting ReleaseState = "Deleting"
)

// ReleaseObservation is what was seen of a Release.
type ReleaseObservation struct {
	// State in a word.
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
	// Deployed is what serves: the last deployment that succeeded.
	// +optional
	Deployed *Deployed `json:"deployed,omitempty"`
	// Ran is what ran last, while the release is stopped. A start that fails is rolled back to it.
	// +optional
	Ran *Deployed `json:"ran,omitempty"`
	// Image chosen for the version asked for.
	// +optional
	Image *steading.ChosenImage `json:"image,omitempty"`
	// Workspace is what was seen of the workspace, if there is one.
	// +optional
	Workspace *WorkspaceObservation `json:"workspace,omitempty"`
	// Volumes that hold its data. While one is not intact, the Release deploys nothing but a stop.
	// +optional
	Volumes *VolumeRecord `json:"volumes,omitempty"`
	// Paused says for what and until when a Task holds the environment. Meanwhile the rest of the status stays as it was.
	// +optional
	Paused string `json:"paused,omitempty"`
	// PausedBy is the holder of that Task.
	// +optional
	PausedBy *steading.Holder `json:"pausedBy,omitempty"`
	// Digests are what the tags of its images stood for when they were first seen, by image.
	// +optional
	Digests *map[string]string `json:"digests,omitempty"` // A pointer keeps the type comparable.
	// Repositories of the images that the last deployment names, ready or not, such as docker.io/library/postgres.
	// +optional
	// +listType=atomic
	Repositories *[]string `json:"repositories,omitempty"` // A pointer keeps the type comparable.
	// FailedRequest is a digest of the request that failed and was rolled back; the same request is not tried again.
	// +optional
	FailedRequest string `json:"failedRequest,omitempty"`
	// Rollback says why the failed request was rolled back. Absent if that is not known.
	// +optional
	Rollback steading.Rollback `json:"rollback,omitzero"`
	// FirstDeployedAt is when the release first served.
	// +optional
	FirstDeployedAt *metav1.Time `json:"firstDeployedAt,omitempty"`
}

// MovedPrefix followed by an image is the key in Digests of what its tag stands for on the node, once that has changed.
const MovedPrefix = "now:"

// RunningDigest returns the digest with which a node was last seen to run a tag, or "".
func (o *ReleaseObservation) RunningDigest(image string) string {
	if o.Digests == nil {
		return ""
	}
	return cmp.Or((*o.Digests)[MovedPrefix+image], (*o.Digests)[image])
}

// Deployed is what serves.
type Deployed struct {
	// Version of the runtime, or of the component's chart.
	Version string `json:"version"`
	// Power it is in.
	Power steading.Power `json:"power"`
	// Caps it was deployed with.
	Caps steading.Resources `json:"caps"`
	// Class it was deployed in.
	// +optional
	Class string `json:"class,omitempty"`
	// ExtendedResources that the environment had by its class.
	// +optional
	ExtendedResources *map[string]int64 `json:"extendedResources,omitempty"` // A pointer keeps the type comparable.
	// Revision of the Helm release that was deployed.
	Revision int64 `json:"revision"`
	// Made is when that revision was made. It tells revisions apart when the namespace was deleted and the release installed
	// again: they are then counted from 1 again.
	// +optional
	Made *metav1.Time `json:"made,omitempty"`
}

// StepTo describes the way from what is deployed, which is nil at first, to a version and a power state.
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
