// Package runnerobjects builds and inspects the objects in a runner's job namespace. The child is the object that runs the runner: a Job, a
// KubeVirt VirtualMachine or a Workload of provider-engine. A Secret in the same namespace holds the runner's credential.
//
// The pool's template is used as written, and the runner is added to it. By default the child starts once, has no termination grace period
// and mounts no ServiceAccount token. [Check] rejects unsafe templates and names the field. Examples are a second container that mounts the
// credential, a restart policy that would reuse a single-use credential, and a pod that violates its namespace's Pod Security Standard.
//
// The child only refers to the Secret, and never contains the token.
package runnerobjects
