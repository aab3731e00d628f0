// Package v1alpha1 contains the API types of provider-engine, in the group engine.steading.dev.
//
// An EngineNode is a machine without Kubernetes, a Workload is a container on such a machine, and an EngineGroup places Workloads on nodes.
// Execution, ImageBuild and RawOperation each perform one operation once. All objects are in steading-system, except for the Workloads of
// runners.
//
// +kubebuilder:object:generate=true
// +groupName=engine.steading.dev
package v1alpha1
