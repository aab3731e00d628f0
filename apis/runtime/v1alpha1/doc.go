// Package v1alpha1 contains the managed resources of provider-runtime, in the group runtime.steading.dev.
//
// A Tenant is composed into a Home. An Environment is composed into a Placement, then a Boundary, then a Release. function-steading
// composes all of them in the namespace steading-system; they are never written by hand.
//
// +kubebuilder:object:generate=true
// +groupName=runtime.steading.dev
package v1alpha1
