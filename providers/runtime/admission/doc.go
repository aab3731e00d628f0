// Package admission decides where a tenant's environments run, how much they may use, and when they stop and start.
//
// It has no client and does no I/O. Package placement gathers a [State], calls [State.StopAndStart] and [Decide], and stores the result.
//
// A refusal never revokes an earlier grant. There are no counters: usage is the sum of the applicants' allocations.
package admission
