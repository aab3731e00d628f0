// Package environment composes an XEnvironment. A Placement requests a context and a size from admission, a Boundary creates the namespace,
// Releases deploy the runtime and each component, and an Edge exposes them. On a machine, one Workload replaces all children except the
// Placement. Each kind of child has a subpackage. This package calls them in order, and combines their status.
//
// A child is emitted once its prerequisites are met, or if it already exists. An environment therefore never loses a resource because
// another is unready, unreadable or rejected. Releases are emitted together with the Boundary that they wait for, which saves a reconcile.
//
// The subpackages read the composite through package observed. Packages workspace and power compute what should be running.
//
// # Restarts
//
// While the annotation steading.dev/restart differs from status.restart, the function sets the Releases or the Workload to stopped. When
// they have stopped, it copies the value to the status and to those resources, and they start again. The Placement does not change, so
// admission releases no quota and pins no new chart.
//
// Restarting one service and stopping one service are also requested through annotations, which the function passes to the Release. A
// stopped service keeps its share of the size. None of these annotations counts as a change that can be rolled back. Until admission has
// decided on a change of the services, the Release keeps its earlier annotations, and a stopped Release stays stopped, so that no container
// is started with the settings that are being replaced.
package environment
