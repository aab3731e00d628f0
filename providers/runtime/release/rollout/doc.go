// Package rollout evaluates the progress of a release's workloads, and explains to the user what they are waiting for. It makes no writes.
//
// [Read] lists the workloads, [Workloads.Evaluate] computes their [Progress], and [Workloads.Explain] adds information that is available
// only from events. [OfJob] does the same for the Job of a hook.
package rollout
