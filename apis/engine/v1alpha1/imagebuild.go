package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An ImageBuild builds an image on a node and pushes it, at most once. Deleting the ImageBuild leaves the image in its registry.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,engine}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].reason"
// +kubebuilder:printcolumn:name="NODE",type="string",JSONPath=".status.atProvider.node"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type ImageBuild struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ImageBuildSpec   `json:"spec"`
	Status ImageBuildStatus `json:"status,omitempty"`
}

// ImageBuildSpec is the desired state.
type ImageBuildSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="this resource runs only once, so forProvider is immutable: create a new resource"
	ForProvider ImageBuildParameters `json:"forProvider"`
}

// ImageBuildStatus is the observed state.
type ImageBuildStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider ImageBuildObservation `json:"atProvider,omitempty"`
}

// ImageBuildParameters describe an image.
//
// +kubebuilder:validation:XValidation:rule="has(self.dockerfile) != has(self.workload)",message="set either dockerfile or workload"
// +kubebuilder:validation:XValidation:rule="has(self.dockerfile) || !(has(self.files) || has(self.args))",message="the fields 'files' and 'args' need a dockerfile"
type ImageBuildParameters struct {
	// Name of the image. It is appended to spec.build.repository of the provider config.
	// +kubebuilder:validation:Pattern=`^[a-z0-9]+([._/-][a-z0-9]+)*$`
	Name string `json:"name"`
	// Tags to push.
	// +optional
	// +listType=atomic
	// +kubebuilder:default={latest}
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:Pattern=`^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$`
	Tags []string `json:"tags,omitempty"`
	// Dockerfile is the text of the Dockerfile. It is built on a node of the EngineGroup in spec.build.group of the provider config.
	// +optional
	// +kubebuilder:validation:MinLength=1
	Dockerfile string `json:"dockerfile,omitempty"`
	// Files are the build context, as file contents by path.
	// +optional
	Files map[string]string `json:"files,omitempty"`
	// Args are the values of the Dockerfile's ARGs.
	// +optional
	Args map[string]string `json:"args,omitempty"`
	// Workload names a Workload in the same namespace whose files become the image.
	// +optional
	// +kubebuilder:validation:MinLength=1
	Workload string `json:"workload,omitempty"`
	// TimeoutSeconds is how long the build may run before it is terminated.
	// +optional
	// +kubebuilder:default=3600
	// +kubebuilder:validation:Minimum=1
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
}

// ImageBuildObservation is the result of a build.
type ImageBuildObservation struct {
	Run `json:",inline"`

	// Node on which the build runs.
	// +optional
	Node string `json:"node,omitempty"`
	// Images that were pushed.
	// +optional
	// +listType=atomic
	Images []string `json:"images,omitempty"`
	// Digest of the pushed images.
	// +optional
	Digest string `json:"digest,omitempty"`
}

// ImageBuildList is a list of ImageBuilds.
//
// +kubebuilder:object:root=true
type ImageBuildList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ImageBuild `json:"items"`
}

func init() { SchemeBuilder.Register(&ImageBuild{}, &ImageBuildList{}) }
