package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An Execution runs a command in a Workload, at most once.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,engine}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].reason"
// +kubebuilder:printcolumn:name="WORKLOAD",type="string",JSONPath=".spec.forProvider.workload"
// +kubebuilder:printcolumn:name="EXIT",type="integer",JSONPath=".status.atProvider.exitCode"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Execution struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ExecutionSpec   `json:"spec"`
	Status ExecutionStatus `json:"status,omitempty"`
}

// ExecutionSpec is the desired state.
type ExecutionSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="this resource runs only once, so forProvider is immutable: create a new resource"
	ForProvider ExecutionParameters `json:"forProvider"`
}

// ExecutionStatus is the observed state.
type ExecutionStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider ExecutionObservation `json:"atProvider,omitempty"`
}

// ExecutionParameters describe a command.
type ExecutionParameters struct {
	// Workload names a Workload in the same namespace. The command waits until that Workload is running.
	// +kubebuilder:validation:MinLength=1
	Workload string `json:"workload"`
	// Command to run. It is not run in a shell.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	Command []string `json:"command"`
	// Env is added to the workload's variables.
	// +optional
	Env map[string]string `json:"env,omitempty"`
	// User to run the command as. Default: the workload's user.
	// +optional
	User string `json:"user,omitempty"`
	// WorkingDir is the directory to run the command in. Default: the workload's working directory.
	// +optional
	WorkingDir string `json:"workingDir,omitempty"`
	// Stdin is the command's input.
	// +optional
	Stdin string `json:"stdin,omitempty"`
	// TimeoutSeconds is how long the command may run. After that, the command and the processes that it has started are killed.
	// +optional
	// +kubebuilder:default=600
	// +kubebuilder:validation:Minimum=1
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
}

// ExecutionObservation is the result of a command.
type ExecutionObservation struct {
	Run `json:",inline"`

	// ID of the command on the node.
	// +optional
	ID string `json:"id,omitempty"`
	// ExitCode of the command.
	// +optional
	ExitCode *int32 `json:"exitCode,omitempty"`
}

// ExecutionList is a list of Executions.
//
// +kubebuilder:object:root=true
type ExecutionList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Execution `json:"items"`
}

func init() { SchemeBuilder.Register(&Execution{}, &ExecutionList{}) }
