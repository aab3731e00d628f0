// Package v1alpha1 contains the API types of provider-forgejo, in the group forgejo.steading.dev.
//
// A RunnerPool is composed into a Runner, which watches the queue of a Forgejo server and creates a RunnerInstance for every job that it
// serves. All of these objects are in the namespace steading-system. function-steading composes Runners, and each Runner creates its
// RunnerInstances. Neither is written by hand, but deleting a RunnerInstance kills that runner.
//
// +kubebuilder:object:generate=true
// +groupName=forgejo.steading.dev
package v1alpha1
