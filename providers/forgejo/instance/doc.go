// Package instance reconciles RunnerInstances. Each is one runner: its registration with a forge, its credential, and the child (a Job,
// VirtualMachine or Workload) that runs it.
//
// Creation takes four steps, and the provider can crash after any of them: register, record the registration, write the credential, create
// the child. The RunnerInstance exists before all four. An unrecorded registration is found by the mark in its description. A registration
// without a stored credential is replaced, because the server returns the token only once.
//
// A runner's final result is computed once, by [evidence.evaluate]. The runner list alone is never enough for that: the controller first reads
// the single registration, and only the server's own "not found" counts as gone. An error never leads to a result. Once it has a result,
// the runner is released: its child is stopped, its credential and registration are deleted, and its run time is recorded. The
// RunnerInstance and the child stay as history, and need no more work.
//
// A runner also counts as gone if its ID now belongs to another runner. The provider checks the ServiceAccount, quota and network policies
// of a job namespace every five minutes. A jobTimeoutSeconds above the default reaches the runner in a configuration file.
//
// Forgejo and Gitea differ behind two interfaces: forge in package api is the server's API, and runner in package child is the binary that
// a pod or virtual machine starts. Package cache manages a pool's cache server.
package instance
