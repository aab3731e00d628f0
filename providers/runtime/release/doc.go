// Package release deploys an environment's runtime and components with the Helm SDK.
//
// A reconcile reads Helm's records, the workloads and any running operation, and decides what to do (verdict.go). Helm runs in the
// background, one operation per release at a time, and enqueues the Release when it ends (operations.go). An operation that a crash
// interrupted is repaired after the restart.
//
// Charts are untrusted. Helm acts as steading-deployer, which is bound in one namespace, and rendered objects are checked and labelled
// before they are applied (review.go, stamp.go). Helm runs the hooks (hooks.go), but this package waits for them (kubeclient.go,
// hookwait.go).
package release
