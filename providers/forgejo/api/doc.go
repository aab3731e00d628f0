// Package api is a client for the part of a forge's API that runner pools need: the version, the job queue and runner registrations. It
// supports Forgejo 15 and Gitea 1.25, or later; forgejo.go and gitea.go contain all differences between them.
//
// Only [ErrGone] from [Client.Runner] proves that a runner is gone; any other error proves nothing. The runner list can miss a runner: it
// is ordered by last contact, which changes between pages, and other users can flood it.
package api
