package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Class specifies the nodes, the storage and the sandbox that an environment uses. It applies to every pod of the environment.
//
// +kubebuilder:validation:XValidation:rule="!has(self.nodeSelector) || self.nodeSelector.all(k, k.matches('^([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$'))",message="each key of nodeSelector must be a label name, such as example.com/pool"
// +kubebuilder:validation:XValidation:rule="!has(self.extendedResources) || self.extendedResources.all(k, k.matches('^[a-z0-9][-a-z0-9.]*/[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$'))",message="the name of an extended resource must include a domain, as in nvidia.com/gpu; CPU, memory and storage are set in spec.size of an Environment"
// +kubebuilder:validation:XValidation:rule="!has(self.extendedResources) || self.extendedResources.all(k, self.extendedResources[k] > 0 && self.extendedResources[k] <= 1000000000000)",message="the amount of an extended resource must be a whole number from 1 to 1000000000000"
// +kubebuilder:validation:XValidation:rule="!has(self.tolerations) || self.tolerations.all(t, !has(t.operator) || t.operator != 'Exists' || !has(t.value) || size(t.value) == 0)",message="a toleration with operator Exists must not have a value"
type Class struct {
	// Name of the class. Tenants allow a class, and Environments choose one, by this name.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`

	// Description is shown to the owners of tenants that may use the class.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Description string `json:"description,omitempty"`

	// ScalesFromZero declares that an autoscaler adds the class's nodes when a pod needs one. Default false: no environment of the class is
	// placed on a cluster that has no such node.
	// +optional
	ScalesFromZero bool `json:"scalesFromZero,omitempty"`

	ClassSettings `json:",inline"`
}

// ClassSettings are the settings that a class applies to pods and volumes.
type ClassSettings struct {
	// RuntimeClassName names the RuntimeClass of every pod, such as gvisor. The RuntimeClass's overhead counts toward the environment's
	// spec.size. Default: the node's default container runtime.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	RuntimeClassName string `json:"runtimeClassName,omitempty"`

	// UserNamespace runs every pod with hostUsers: false, so that root in a container is not root on the node. It requires Kubernetes 1.33
	// or later. Default false.
	// +optional
	UserNamespace bool `json:"userNamespace,omitempty"`

	// NodeSelector contains the labels of the nodes that pods run on. A chart may add more labels. Default: any node.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	NodeSelector map[string]LabelValue `json:"nodeSelector,omitempty"`

	// Tolerations that every pod gets. A pod with other tolerations is rejected. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Tolerations []Toleration `json:"tolerations,omitempty"`

	// PodAnnotations are added to the pods of the runtime, the services and the components, such as karpenter.sh/do-not-disrupt: "true".
	// Default: none.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	PodAnnotations map[string]string `json:"podAnnotations,omitempty"`

	// StorageClassName names the StorageClass of every volume. An environment keeps the StorageClass that it was created with. Default: the
	// one that a chart names, or else the cluster's default.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	StorageClassName string `json:"storageClassName,omitempty"`

	// MinVolumeSize is the smallest volume that the storage can provision, such as 4Gi for Hyperdisk. A home or an entry of spec.volumes
	// that requests less is rounded up to this size, which counts toward spec.size.storage. An environment keeps the value that it was
	// created with. Default: none.
	// +optional
	MinVolumeSize steading.Bytes `json:"minVolumeSize,omitempty"`

	// ExtendedResources that each environment of the class gets, as whole numbers, such as {nvidia.com/gpu: 1}. The runtime gets the amount
	// that components do not use. The resources count toward spec.quota.extendedResources of the Tenant. Default: none.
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

// A GrantedClass is a snapshot of a class at the time of the grant, including the effects of its RuntimeClass on the environment's cluster.
type GrantedClass struct {
	// Name of the class.
	Name string `json:"name"`

	ClassSettings `json:",inline"`

	RuntimeClassEffects `json:",inline"`

	// RuntimeResources is the part of extendedResources that is assigned to the runtime's container.
	// +optional
	RuntimeResources map[string]int64 `json:"runtimeResources,omitempty"`
}

// RuntimeClassEffects are the overhead and the tolerations that a cluster adds to each pod of a RuntimeClass.
type RuntimeClassEffects struct {
	// OverheadCPU is the RuntimeClass's CPU overhead. It counts toward the quota once for each pod.
	// +optional
	OverheadCPU *resource.Quantity `json:"overheadCPU,omitempty"`
	// OverheadMemory is the RuntimeClass's memory overhead. It counts toward the quota once for each pod.
	// +optional
	OverheadMemory *resource.Quantity `json:"overheadMemory,omitempty"`
	// AddedTolerations are the tolerations that the RuntimeClass adds to each pod, each as key=value:effect. An asterisk is a wildcard.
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

// Reserved lists the settings that give access to the nodes of the operator's classes. Environments without a class may not use them.
type Reserved struct {
	// Taints lists the taints that any class tolerates, each as key=value:effect. An asterisk is a wildcard.
	// +optional
	// +listType=atomic
	Taints []string `json:"taints,omitempty"`
	// RuntimeClasses lists the RuntimeClasses that any class uses.
	// +optional
	// +listType=atomic
	RuntimeClasses []string `json:"runtimeClasses,omitempty"`
	// ExtendedResources lists the extended resources that any class provides.
	// +optional
	// +listType=atomic
	ExtendedResources []string `json:"extendedResources,omitempty"`
}

// An ImageScope specifies the pods to which allowedImages applies.
// +kubebuilder:validation:Enum=Runtime;AllPods
type ImageScope string

// Scopes of allowedImages.
const (
	ImageScopeRuntime ImageScope = "Runtime"
	ImageScopeAllPods ImageScope = "AllPods"
)
