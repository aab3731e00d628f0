// Package api is a client for the part of Forgejo's REST API that runner pools need: the version, the job queue and runner
// registrations. It needs Forgejo 15 or later.
//
// Only [ErrGone] from [Client.Runner] proves that a runner is gone; any other error proves nothing. The runner list can miss a
// runner: it is ordered by last contact, which changes between pages, and others can flood it.
package api
