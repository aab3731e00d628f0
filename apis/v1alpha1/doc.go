// Package v1alpha1 contains the claims of the group steading.dev, which are the objects that users write and read.
//
// Crossplane binds each claim of kind K to a cluster-scoped composite of kind XK with the same spec and status. The
// CompositeResourceDefinitions in xrds/ are generated from these types.
//
// +kubebuilder:object:generate=true
// +groupName=steading.dev
package v1alpha1
