// Package runnernode is a fake node that runs runner pods, for a control plane without containers. It registers a Node, to which the
// scheduler binds the pods whose template was passed to [Place], and simulates them as a kubelet would. A pod waits until the Secrets that
// it mounts exist. Its runner then runs in this process, with package onejob, the pod's own command line and the token from its volume, and
// the runner's exit code becomes the pod's. Deleting a pod terminates its runner after the grace period.
//
// The runner is the container whose arguments begin with one-job. All other containers start and terminate with it.
package runnernode
