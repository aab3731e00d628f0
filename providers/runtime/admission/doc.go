// Package admission decides where a tenant's environments run, how much they may use, and when they stop and start.
//
// It has no client and does no I/O. Package placement gathers a [State], calls [State.StopAndStart] and [Decide], and stores the result.
//
// A refusal never revokes an earlier grant. There are no counters: usage is the sum of the applicants' allocations.
//
// # Order of checks
//
// Admission stops at the first check that fails:
//
//  1. The class is allowed.
//  2. The Context is usable, and offers the class.
//  3. The tenant may have another environment.
//  4. The tenant may use docker.
//  5. The image, the home volume, the services and the components are valid.
//  6. Each amount is at least its minimum, and within perEnvironment and total.
//  7. The extended resources fit.
//
// Registries and clusters are queried in the background, and the request stays undecided until they answer.
//
// # Runtime chart versions
//
// A grant pins the runtime chart by digest, so several versions run side by side. A grant moves to the configured chart when the runtime
// restarts anyway, which is with a new version, size or workspace. A workspace also moves to a newer chart after it has stopped, because a
// start does not wait for admission. A grant whose chart is too old to deploy moves at once.
package admission
