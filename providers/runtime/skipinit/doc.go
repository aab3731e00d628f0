// Package skipinit decides whether a pod may start without its init containers, each of which takes a second or more. A start with them
// is a full start, and one without them is a quick start.
//
// A full start inspects the image, populates the volumes, clones the repository, and copies the agent to the home volume. [Observe] creates
// a [Record] of that work, which is stored on the Deployment while it is stopped. As long as the volumes, the work of the init containers
// and the images that they run stay the same, a later pod need not repeat it. [Apply] then removes the init containers, pins the image to
// its digest, and wraps the command in the agent, which waits for other services.
//
// Where the nodes support it, [MountAgent] saves a full start the init container that copies the agent.
//
// Code that cannot guarantee the state of the volumes calls [Undo]: a restore, a rollback, and a deployment after a failed quick start.
package skipinit
