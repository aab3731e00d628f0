package v1alpha1

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A WorkspaceRequest is the part of a claim's runtime and repository that admission evaluates.
type WorkspaceRequest struct {
	// Digest of the claim's runtime and repository, which are granted or refused as a whole.
	Digest string `json:"digest"`
	// Image that the claim names. Empty: the default image.
	// +optional
	Image string `json:"image,omitempty"`
	// Sized is true if the runtime gets the part of the size that components and docker do not use, instead of the chart's limits.
	// +optional
	Sized bool `json:"sized,omitempty"`
	// Home is the size that the claim requests for its home.
	// +optional
	Home *resource.Quantity `json:"home,omitempty"`
	// Feature is the newest runtime chart feature that this claim requires. Default: workspace.
	// +optional
	Feature ChartFeature `json:"feature,omitempty"`
	// Services of the claim. Absent: it has neither services nor volumes.
	// +optional
	Services *ServicesRequest `json:"services,omitempty"`
}

// AnnotationSupports in the runtime chart's Chart.yaml lists the chart's features, separated by commas.
const AnnotationSupports = "steading.dev/supports"

// AnnotationMinVersion of a Chart.yaml names the oldest Steading that the chart runs on, such as v0.4.0.
const AnnotationMinVersion = "steading.dev/min-version"

// A ChartFeature is a group of values that not all versions of the runtime chart support.
type ChartFeature string

// Features of the runtime chart.
const (
	// FeatureWorkspace is spec.runtime, spec.repository and stopAfterIdle. The chart has it from 0.2.0 on.
	FeatureWorkspace ChartFeature = "workspace"
	// FeatureDockerLike is kept volumes, set-up steps, a ready check, an init, a stop timeout, /dev/shm and repositories over SSH.
	// The chart has it from 0.3.0 on.
	FeatureDockerLike ChartFeature = "docker-like"
	// FeatureServices is spec.services and spec.volumes. The chart has it from 0.3.0 on.
	FeatureServices ChartFeature = "services"
	// FeatureWorkloads is a chart that places the pods that the provider has built, whatever fields their containers have. The chart has it
	// from 0.4.0 on.
	FeatureWorkloads ChartFeature = "workloads"
	// FeatureComposeLike is the pods and the agent of Steading v0.5.0, which behave more like docker compose's containers. The pods of an
	// earlier chart are left unchanged, so that an upgrade restarts none. The chart has it from 0.5.0 on.
	FeatureComposeLike ChartFeature = "compose-like"
	// FeatureLifecycleHooks is an agent that runs postStart and preStop. The chart has it from 0.6.0 on.
	FeatureLifecycleHooks ChartFeature = "lifecycle-hooks"
	// FeatureRetries is an agent that limits the retries of a service's command. The chart has it from 0.6.0 on.
	FeatureRetries ChartFeature = "retries"
	// FeatureUnsetEnv is an agent that removes the variables of a service's unsetEnv. The chart has it from 0.6.0 on.
	FeatureUnsetEnv ChartFeature = "unset-env"
)

// NeedsWorkloads reports whether a container has a field that only a chart with [FeatureWorkloads] can run.
func NeedsWorkloads(c steading.Container) bool {
	if !reflect.ValueOf(c.Common).IsZero() || len(c.ExtendedResources) > 0 || c.Restart == steading.RestartOnFailure || c.Home.KeepUserHome {
		return true
	}
	if slices.ContainsFunc(c.DependsOn, func(d steading.Dependency) bool { return d.Restart }) || slices.ContainsFunc(c.Setup, steading.SetupStep.UnlessKept) {
		return true
	}
	if slices.ContainsFunc(c.Mounts, func(m steading.Mount) bool { return m.Revision != "" }) {
		return true
	}
	if !c.IsRuntime() {
		return len(c.Setup) > 0
	}
	return c.User != "" || len(c.Files) > 0 || slices.ContainsFunc(c.Env, func(v steading.ServiceVariable) bool { return v.From != nil })
}

// A GrantedWorkspace is a workspace that was admitted.
type GrantedWorkspace struct {
	// Digest of the request. Empty: the claim has neither runtime nor repository.
	// +optional
	Digest string `json:"digest,omitempty"`
	// Share of the size that the runtime has: its container's limits, and its home.
	Share steading.Resources `json:"share"`
	// NextShare replaces share at the next stop, since growing at once would restart the runtime.
	// +optional
	NextShare *steading.Resources `json:"nextShare,omitempty"`
	// Services are the parts of the size that the claim's services have.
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
	// Share of the size that the runtime has: its container's limits, and its home.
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
	KeptAwakeBy *[]steading.SignOfUse `json:"keptAwakeBy,omitempty"` // A pointer keeps the struct comparable, as it was released.
	// Unmeasured explains why activity cannot be measured. The runtime then counts as in use.
	// +optional
	Unmeasured string `json:"unmeasured,omitempty"`
	// VariablesWait is true if changed variables will be applied only when the runtime is no longer in use.
	// +optional
	VariablesWait bool `json:"variablesWait,omitempty"`
	// NotCheckedOut explains why the repository's ref was not checked out at the last start.
	// +optional
	NotCheckedOut string `json:"notCheckedOut,omitempty"`
	// NotKept describes which files are lost at a stop, and how to persist them.
	// +optional
	NotKept string `json:"notKept,omitempty"`
	// FullStarts are the containers that cannot start quickly.
	// +optional
	// +listType=atomic
	FullStarts *[]steading.FullStart `json:"fullStarts,omitempty"` // A pointer keeps the type comparable.
	// Ports reports whether the runtime listens on its ports. Absent if it has none, or if the state is unknown.
	// +optional
	Ports *Verdict `json:"ports,omitempty"`
	// Services is the observed state of the services, without their shares of the size.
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
	// AwakeUntil is the claim's annotation steading.dev/awake-until, unchecked.
	// +optional
	AwakeUntil string `json:"awakeUntil,omitempty"`
}
