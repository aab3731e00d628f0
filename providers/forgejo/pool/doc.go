// Package pool reconciles Runners, the managed resources of RunnerPools. It creates a RunnerInstance for each waiting job that the pool
// serves.
//
// [Decide] does no I/O: it works from one poll's listing and the pool's RunnerInstances. The missing runners are planned once for each
// poll. If a slot frees up before the next poll, it is used for the rest of that plan instead of a new plan, so a job that was taken in the
// meantime does not get a second runner. All numbers are recomputed in each reconcile, except for the [Backoff], which is also stored on
// the RunnerInstances that it has counted.
//
// The server shows that a runner has a job only after a delay. A drained runner therefore first loses its labels, and is retired only
// after it was seen idle twice, twelve seconds apart, and no matching job started in between. Gitea reports each job's runner, so on Gitea
// one read of the jobs is enough.
//
// When a concurrency group blocks a job, the runner that was created for that job is retired. The job gets a new runner when another job of
// its workflow run is running, or when no runner has been idle during five minutes of its wait.
package pool
