// Package rollout judges how far a release's workloads are, and says in the user's terms what they wait for. It writes nothing.
//
// [Read] lists the workloads, [Workloads.Judge] computes their [Progress], and [Workloads.Explain] adds what only events tell. [OfJob]
// does the same for the Job of a hook.
package rollout
