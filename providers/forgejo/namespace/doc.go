// Package namespace decides which namespaces a tenant's runners may use, and confines the runners there.
//
// Only an operator can assign a namespace to a tenant, with a label. A pool's author decides what runs, and so must not also decide where
// it runs. In an assigned namespace, the provider creates the policy objects: its own RoleBinding, a ServiceAccount without a mounted
// token, a pod quota that sums the pools' maxRunners, and network policies. These objects remain while a pool names the namespace or a
// runner is left in it.
//
// An existing object that has the name of a policy object but was not created by the provider causes an error, and is never adopted.
package namespace
