// Package release is the controller of Releases, which deploy an environment's runtime and components.
//
// A reconcile gathers Helm's records, the workloads and any running operation (observe.go), names the release's state (state.go), and
// derives an action and a status from that state (verdict.go). Helm runs in the background, one operation per release at a time, and
// enqueues the Release when it ends (apply.go, operations.go). A volume that is lost or being deleted overrules the verdict (volumes.go).
//
// Package helm talks to Helm, and package rollout judges the workloads.
package release
