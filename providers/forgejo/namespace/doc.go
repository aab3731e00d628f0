// Package namespace decides which namespaces a tenant's runners may use, and confines them there.
//
// Only an operator can assign a namespace to a tenant, with a label. A pool's author decides what runs, and so must not decide where. In
// such a namespace the provider creates the policy objects: its own RoleBinding, a ServiceAccount without a mounted token, a pod quota that
// sums the pools' maxRunners, and network policies. They remain while a pool names the namespace or a runner is left in it.
//
// A foreign object with one of their names is an error, and is never adopted.
package namespace
