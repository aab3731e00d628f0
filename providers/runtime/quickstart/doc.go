// Package quickstart decides whether a pod may start without its init containers, each of which costs a second or more.
//
// A full start looks at the image, fills the volumes, clones, and leaves the agent on the home's volume. [Observe] makes a [Record] of
// that, which the Deployment keeps while it is stopped. While the image's digest, the volumes and the work of the init containers stay
// the same, a later pod has nothing to do again: [Shorten] takes the init containers out, pins the image to that digest, and puts the
// agent in front of the command to wait for other services.
//
// Whoever cannot vouch for the volumes calls [Undo]: a restore, a rollback, and a deployment after a quick start has failed.
package quickstart
