// Package environment composes an XEnvironment. A Placement requests a context and a size from admission, a Boundary creates the
// namespace, Releases deploy the runtime and each component, and an Edge exposes them. On a machine, one Workload replaces all but the
// Placement. Each kind of child has a package below this one. This package calls them in order, and puts their status together.
//
// A child is emitted once its prerequisites are met, or if it already exists. An environment thus never loses a resource because
// another is unready, unreadable or refused. Releases are emitted together with the Boundary that they wait for, which saves a
// reconcile.
//
// The child packages read the composite through package observed. Packages workspace and power compute what should be running.
//
// # Restarts
//
// While the annotation steading.dev/restart differs from status.restart, the function asks the Releases or the Workload to stop. When
// they have stopped, it copies the value to the status and to those resources, and they start again. The Placement does not change, so
// admission releases no quota and pins no new chart.
//
// Restarting one service and stopping one service are annotations too, which the function passes to the Release. A stopped service keeps
// its share of the size. None of these annotations is a change that can be rolled back. While admission has not decided on a change of
// the services, the Release keeps its earlier annotations, so that no container is started with the command that is being replaced.
package environment
