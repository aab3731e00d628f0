// Package termination defines the termination messages with which the agent reports that a command does not run again in its pod, or that
// a hook has failed. The kubelet passes on nothing else from the agent, so these messages are a protocol, and must not change.
package termination

// Finished is the termination message of a container whose command has completed. The container idles from its next start on.
const Finished = "finished"

// Exhausted is the termination message of a container whose command has failed and has no retries left. The container idles from its
// next start on, because a Deployment's pod cannot leave a container terminated.
const Exhausted = "retries exhausted"

// A Result is the outcome of a command that does not run again in its pod.
type Result struct {
	ExitCode int32 `json:"exitCode"`
}

// Message returns the termination message that reports the result.
func (r Result) Message() string {
	if r.ExitCode == 0 {
		return Finished
	}
	return Exhausted
}
