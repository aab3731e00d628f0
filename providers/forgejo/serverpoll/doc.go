// Package serverpoll polls Forgejo and Gitea servers. All pools with the same server, scope and token share one session.
//
// A session polls at the shortest interval of its pools. It lists the registrations first and the jobs second, so a job that is taken in
// between is not counted twice. It then enqueues its pools, and the runners that changed state or were not listed. A failed poll enqueues
// no runners, and invalidates [Session.Listing] until a poll succeeds.
//
// Between polls, the session also reads the registrations of running runners, so that the runner of a canceled job is stopped within
// seconds.
package serverpoll
