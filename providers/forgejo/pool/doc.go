// Package pool reconciles Runners, the managed resources of RunnerPools. It creates a RunnerInstance for each waiting job that
// the pool serves.
//
// [Decide] does no I/O: it works from one poll's listing and the pool's RunnerInstances. The missing runners are planned once for
// each poll. A slot that frees up before the next poll goes to the rest of that plan, so a job that was taken meanwhile does not
// get a second runner. All numbers are recomputed each time, except for the [Backoff], which is also stored on the
// RunnerInstances that it has counted.
package pool
