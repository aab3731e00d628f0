// Package apis contains Steading's API: the Go types of every kind, and the names and defaults derived from them. It does no I/O and
// imports no other part of this module.
//
// [github.com/steading-dev/steading/apis/v1alpha1] contains the claims that users write: Tenant, Environment, Context.
// [github.com/steading-dev/steading/apis/runtime/v1alpha1] contains the managed resources of provider-runtime.
// [github.com/steading-dev/steading/apis/names] derives every name.
package apis
