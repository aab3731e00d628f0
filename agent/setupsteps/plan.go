// Package setupsteps runs the steps of spec.runtime.setup.
//
// The agent runs the steps as the container's first process, and then execs the container's command. As a result, anything that a step
// installs or starts is available to the command, the steps' output is in the container's log, and the first process's command line shows
// whether the steps have finished.
package setupsteps

// Command is the agent's command: agent setup PLAN COMMAND...
const Command = "setup"

// A Plan is the agent's input: the steps to run.
type Plan struct {
	// Home is the directory below which completed run-once steps are recorded.
	Home  string `json:"home"`
	Steps []Step `json:"steps"`
}

// A Step is one command.
type Step struct {
	Name    string   `json:"name"`
	Command []string `json:"command"`
	Once    bool     `json:"once,omitempty"`
	Seconds int      `json:"seconds"`
	// KeptFor identifies the image. If it is set, the step runs once for that image, unless it writes outside the volumes.
	KeptFor string `json:"keptFor,omitempty"`
}
