// Package precedence decides which operation on an environment waits for which. provider-runtime and provider-backup supply the facts, and
// carry out the decisions. It does no I/O.
//
// A transfer is a backup or a restore. A deployment is any Helm operation: a change, a start, a stop or a rollback. An update consists of
// ordinary transfers and deployments. The rule is that deployments take precedence except during a transfer's pause, and that transfers
// run in the order of their requests:
//
//  1. A transfer waits for earlier transfers: [Ahead].
//  2. It waits for the deployment in progress: [Deploying]. A backup also waits for that deployment's pods: [Rollout.OneOff] and
//     [Rollout.Starting].
//  3. It starts again if another deployment precedes its pause: [Superseded].
//  4. Deployments wait during the pause: [BlocksDeployments].
//  5. The pause ends without waiting for workloads that only a deployment can repair: [Rollout.Resumed].
//  6. A deletion or an expiry waits for the backups that users requested before it: [Deletion.Awaited].
//
// docs/reference/pauses.md has the same rule as a table.
package precedence
