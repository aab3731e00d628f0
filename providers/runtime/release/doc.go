// Package release is the controller of Releases, which deploy an environment's runtime and components.
//
// A reconcile collects Helm's records, the workloads and any running operation (observe.go), classifies the release's state (state.go), and
// derives an action and a status from that state (decision.go). Helm runs in the background, one operation per release at a time, and
// enqueues the Release when it finishes (apply.go, operations.go). A volume that is lost or being deleted overrides the decision
// (volumes.go).
//
// A change of a known database's image waits for a backup (backup.go).
//
// Package helm runs Helm, and package rollout evaluates the workloads.
//
// Package colocate moves a stack to a node with enough capacity for all its pods, and package stoporder stops dependent services first.
// Package logkeeper saves the logs of the containers that are stopped.
//
// While a volume is lost, the Release deploys nothing except a stop, which the composition function requests. A restore marks the
// PersistentVolumeClaims that it has populated.
//
// During a rollout the controller reads only its caches. They may still show the previous revision, so it queries the API server before it
// deploys, and before it reports a finished rollout, a failure or a lost volume.
//
// Crossplane rounds numbers of 2^53 and above. If a component's values contain such a number, the controller reads its exact digits from
// the claim.
package release
