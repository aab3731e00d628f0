package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Class says on which nodes and volumes an environment runs, and in which sandbox. It holds for every pod of the environment.
//
// +kubebuilder:validation:XValidation:rule="!has(self.nodeSelector) || self.nodeSelector.all(k, k.matches('^([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$'))",message="a key of nodeSelector is the name of a label, such as example.com/pool"
// +kubebuilder:validation:XValidation:rule="!has(self.extendedResources) || self.extendedResources.all(k, k.matches('^[a-z0-9][-a-z0-9.]*/[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$'))",message="an extended resource has a domain, as in nvidia.com/gpu; CPU, memory and storage are set in spec.size of an Environment"
// +kubebuilder:validation:XValidation:rule="!has(self.extendedResources) || self.extendedResources.all(k, self.extendedResources[k] > 0 && self.extendedResources[k] <= 1000000000000)",message="the amount of an extended resource is a whole number from 1 to 1000000000000"
// +kubebuilder:validation:XValidation:rule="!has(self.tolerations) || self.tolerations.all(t, !has(t.operator) || t.operator != 'Exists' || !has(t.value) || size(t.value) == 0)",message="a toleration with operator Exists has no value"
type Class struct {
	// Name that Tenants allow and Environments choose.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`

	// Description is shown to the owners of tenants that may use the class.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Description string `json:"description,omitempty"`

	// ScalesFromZero says that an autoscaler adds the class's nodes when a pod needs one. Default false, and a cluster without such a
	// node gets no environment of the class.
	// +optional
	ScalesFromZero bool `json:"scalesFromZero,omitempty"`

	ClassSettings `json:",inline"`
}

// ClassSettings are what a class gives to pods and volumes.
type ClassSettings struct {
	// RuntimeClassName names the RuntimeClass of every pod, such as gvisor. Its overhead counts in the environment's size. Default: the
	// node's own runtime.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	RuntimeClassName string `json:"runtimeClassName,omitempty"`

	// UserNamespace runs every pod with hostUsers: false, so that root in a container is not root on the node. Kubernetes has that from
	// 1.33 on. Default false.
	// +optional
	UserNamespace bool `json:"userNamespace,omitempty"`

	// NodeSelector has the labels of the nodes that pods run on. A chart may add further labels. Default: any node.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	NodeSelector map[string]LabelValue `json:"nodeSelector,omitempty"`

	// Tolerations that every pod has. A pod that asks for others is refused. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Tolerations []Toleration `json:"tolerations,omitempty"`

	// PodAnnotations that the pods of the runtime, the services and the components have, such as karpenter.sh/do-not-disrupt: "true".
	// Default: none.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	PodAnnotations map[string]string `json:"podAnnotations,omitempty"`

	// StorageClassName names the StorageClass of every volume. An environment keeps the one that it was created with. Default: what
	// charts name, or else the cluster's default.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	StorageClassName string `json:"storageClassName,omitempty"`

	// MinVolumeSize is the smallest volume that the storage can make, such as 4Gi for Hyperdisk. A smaller home or entry of spec.volumes
	// gets this size, which counts in spec.size.storage. An environment keeps the one that it was created with. Default: none.
	// +optional
	MinVolumeSize steading.Bytes `json:"minVolumeSize,omitempty"`

	// ExtendedResources that each environment has, as whole numbers: {nvidia.com/gpu: 1}. The runtime gets what components leave. They
	// count in spec.quota.extendedResources of the Tenant. Default: none.
	// +optional
	// +kubebuilder:validation:MaxProperties=8
	ExtendedResources map[string]int64 `json:"extendedResources,omitempty"`
}

// A LabelValue is the value of a node's label.
//
// +kubebuilder:validation:MaxLength=63
// +kubebuilder:validation:Pattern=`^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$`
type LabelValue string

// A Toleration lets pods run on nodes that have a taint.
type Toleration struct {
	// Key of the taint.
	// +kubebuilder:validation:MaxLength=317
	// +kubebuilder:validation:Pattern=`^([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$`
	Key string `json:"key"`
	// Operator is Equal, or Exists for any value. Default Equal.
	// +optional
	// +kubebuilder:validation:Enum=Equal;Exists
	Operator string `json:"operator,omitempty"`
	// Value of the taint.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$`
	Value string `json:"value,omitempty"`
	// Effect is NoSchedule, PreferNoSchedule or NoExecute. Default: all three.
	// +optional
	// +kubebuilder:validation:Enum=NoSchedule;PreferNoSchedule;NoExecute
	Effect string `json:"effect,omitempty"`
}

// A GrantedClass is a class as it was when it was granted, with what its RuntimeClass adds on the environment's cluster.
type GrantedClass struct {
	// Name of the class.
	Name string `json:"name"`

	ClassSettings `json:",inline"`

	RuntimeClassEffects `json:",inline"`

	// RuntimeResources is the part of extendedResources that the runtime's container has.
	// +optional
	RuntimeResources map[string]int64 `json:"runtimeResources,omitempty"`
}

// RuntimeClassEffects are what a cluster adds to each pod of a RuntimeClass.
type RuntimeClassEffects struct {
	// OverheadCPU counts in the quota for each pod.
	// +optional
	OverheadCPU *resource.Quantity `json:"overheadCPU,omitempty"`
	// OverheadMemory counts in the quota for each pod.
	// +optional
	OverheadMemory *resource.Quantity `json:"overheadMemory,omitempty"`
	// AddedTolerations are those of the RuntimeClass, each as key=value:effect. An asterisk stands for any.
	// +optional
	// +listType=atomic
	AddedTolerations []string `json:"addedTolerations,omitempty"`
}

// GetName returns the class's name, or "" for nil.
func (c *GrantedClass) GetName() string {
	if c == nil {
		return ""
	}
	return c.Name
}

// GetExtendedResources returns the environment's extended resources. A nil class has none.
func (c *GrantedClass) GetExtendedResources() map[string]int64 {
	if c == nil {
		return nil
	}
	return c.ExtendedResources
}

// Reserved is what leads to the nodes of the operator's classes, and so is closed to environments without a class.
type Reserved struct {
	// Taints that a class tolerates, each as key=value:effect. An asterisk stands for any.
	// +optional
	// +listType=atomic
	Taints []string `json:"taints,omitempty"`
	// RuntimeClasses that a class names.
	// +optional
	// +listType=atomic
	RuntimeClasses []string `json:"runtimeClasses,omitempty"`
	// ExtendedResources that a class has.
	// +optional
	// +listType=atomic
	ExtendedResources []string `json:"extendedResources,omitempty"`
}

// An ImageScope says which pods allowedImages holds for.
// +kubebuilder:validation:Enum=Runtime;AllPods
type ImageScope string

// Scopes of allowedImages.
const (
	ImageScopeRuntime ImageScope = "Runtime"
	ImageScopeAllPods ImageScope = "AllPods"
)
