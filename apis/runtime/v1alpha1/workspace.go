package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A WorkspaceRequest is the part of a claim's runtime and repository that admission evaluates.
type WorkspaceRequest struct {
	// Digest of the Environment's spec.runtime and spec.repository, which admission grants or rejects as a whole.
	Digest string `json:"digest"`
	// Image is the Environment's spec.runtime.image. Empty for the default image.
	// +optional
	Image string `json:"image,omitempty"`
	// Sized is true if the runtime's limits are the part of the environment's spec.size that components and the docker sidecar do not use.
	// If it is false, the chart's limits apply.
	// +optional
	Sized bool `json:"sized,omitempty"`
	// Home is the size that the claim requests for its home.
	// +optional
	Home *resource.Quantity `json:"home,omitempty"`
	// Feature is ignored. Releases up to v0.10.0 set it to the newest runtime chart feature that the claim requires.
	// +optional
	Feature ChartFeature `json:"feature,omitempty"`
	// Services describes the Environment's services and volumes. Absent if it has neither.
	// +optional
	Services *ServicesRequest `json:"services,omitempty"`
}

// AnnotationSupports in the runtime chart's Chart.yaml lists the chart's features, separated by commas.
const AnnotationSupports = "steading.dev/supports"

// AnnotationMinVersion of a Chart.yaml names the oldest Steading that the chart runs on, such as v0.4.0.
const AnnotationMinVersion = "steading.dev/min-version"

// A ChartFeature is a behavior of the pods that not all versions of the runtime chart support.
type ChartFeature string

// Features of the runtime chart.
const (
	// FeatureSingleCopy means that a container's new pod waits until its previous pod has exited. It was added in chart 0.8.0. A chart
	// without this feature cannot be deployed.
	FeatureSingleCopy ChartFeature = "single-copy"
	// FeatureRevisionKey means that a one-off container starts only with the Secret of its own revision. It was added in chart 0.10.0.
	FeatureRevisionKey ChartFeature = "revision-key"
	// FeatureDefaultInit means that the agent is the init process of every container whose command is known. It was added in chart 0.11.0.
	FeatureDefaultInit ChartFeature = "default-init"
	// FeatureWritableMounts means that the agent copies a project's files into the mounts of the volume steading-mounts. It was added in
	// chart 0.11.0.
	FeatureWritableMounts ChartFeature = "writable-mounts"
)

// A GrantedWorkspace is a workspace that was admitted.
type GrantedWorkspace struct {
	// Digest of the request. Empty: the claim has neither runtime nor repository.
	// +optional
	Digest string `json:"digest,omitempty"`
	// Share is the runtime's part of the environment's spec.size: its container's limits, and the size of its home.
	Share steading.Resources `json:"share"`
	// NextShare is a larger share that takes effect when the environment next stops. Applying it immediately would restart the runtime.
	// +optional
	NextShare *steading.Resources `json:"nextShare,omitempty"`
	// Services are the CPU and memory that each service was granted from the environment's spec.size.
	// +optional
	// +listType=atomic
	Services *[]GrantedService `json:"services,omitempty"` // A pointer keeps the type comparable.
}

// A Workspace is a runtime that its claim customizes, or whose activity is measured. Its pod runs Steading's agent.
type Workspace struct {
	// Runtime as specified in the claim.
	// +optional
	Runtime *steading.Runtime `json:"runtime,omitempty"`
	// Repository as specified in the claim.
	// +optional
	Repository *steading.Repository `json:"repository,omitempty"`
	// Share is the runtime's part of the environment's spec.size: its container's limits, and the size of its home.
	Share steading.Resources `json:"share"`
	// Exposed are the names of the ports that may be reached from outside the namespace.
	// +optional
	// +listType=atomic
	Exposed []string `json:"exposed,omitempty"`
	// Stack contains the claim's services and volumes, which are validated on the claim. Absent if the claim has neither.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Stack *Stack `json:"stack,omitempty"`
	// Builder runs the runtime as a builder, with its home as the cache. Absent if it is not a builder.
	// +optional
	Builder *GrantedBuilder `json:"builder,omitempty"`
}

// Image returns the image that the claim names. It is empty if there is no workspace, or if the workspace runs the default image.
func (w *Workspace) Image() string {
	if w == nil || w.Runtime == nil {
		return ""
	}
	return w.Runtime.Image
}

// Containers returns the services, and the runtime if the environment has one. For a nil workspace, it returns only the runtime with the
// default image.
func (w *Workspace) Containers() []steading.Container {
	if w == nil {
		return steading.Containers(nil, nil, false)
	}
	return steading.Containers(w.Runtime, w.GetStack().Services, w.GetStack().Alone)
}

// WorkspaceObservation is the observed state of a workspace.
type WorkspaceObservation struct {
	// Home is the size that the home's volume claim requests.
	// +optional
	Home *resource.Quantity `json:"home,omitempty"`
	// Idle is true if the runtime has not been used for stopAfterIdle.
	// +optional
	Idle bool `json:"idle,omitempty"`
	// KeptAwakeBy lists the kinds of activity that were observed within the last stopAfterIdle.
	// +optional
	// +listType=atomic
	KeptAwakeBy *[]steading.SignOfUse `json:"keptAwakeBy,omitempty"` // A pointer, so that the struct stays comparable as in released versions.
	// Unmeasured explains why activity cannot be measured. The runtime then counts as in use.
	// +optional
	Unmeasured string `json:"unmeasured,omitempty"`
	// SaveFailure explains why an unused environment is not reported as idle: a Redis server cannot save its keys.
	// +optional
	SaveFailure string `json:"saveFailure,omitempty"`
	// VariablesWait is true if changed variables will be applied only when the runtime is no longer in use.
	// +optional
	VariablesWait bool `json:"variablesWait,omitempty"`
	// NotCheckedOut explains why the repository's ref was not checked out at the last start.
	// +optional
	NotCheckedOut string `json:"notCheckedOut,omitempty"`
	// NotKept describes which files are lost at a stop, and how to persist them.
	// +optional
	NotKept string `json:"notKept,omitempty"`
	// FullStarts lists the containers that have to run their init containers at every start, and therefore cannot start quickly.
	// +optional
	// +listType=atomic
	FullStarts *[]steading.FullStart `json:"fullStarts,omitempty"` // A pointer keeps the type comparable.
	// Ports reports whether the runtime listens on its ports. Absent if it has none, or if the state is unknown.
	// +optional
	Ports *Verdict `json:"ports,omitempty"`
	// Services is the observed state of the services. It omits their granted CPU and memory.
	// +optional
	// +listType=atomic
	Services *[]steading.ServiceStatus `json:"services,omitempty"` // A pointer keeps the type comparable.
}

// A ScheduleRequest contains a claim's time-based settings.
type ScheduleRequest struct {
	steading.Schedule `json:",inline"`

	// ExpireAt as specified in the claim.
	// +optional
	ExpireAt *metav1.Time `json:"expireAt,omitempty"`
	// AwakeUntil is the value of the Environment's annotation steading.dev/awake-until. It has not been validated.
	// +optional
	AwakeUntil string `json:"awakeUntil,omitempty"`
}
