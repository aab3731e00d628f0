package service

// Commands of the agent that run [Hooks].
const (
	PostStartCommand = "post-start"
	PreStopCommand   = "pre-stop"
)

// Fields of a container that have [Hooks]. They are the values of Field in a termination.HookError.
const (
	PostStartField = "postStart"
	PreStopField   = "preStop"
)

// Hooks are the commands of a container's postStart or preStop.
type Hooks struct {
	Hooks []Hook `json:"hooks"`
	// Expand lists the variables for which $(NAME) is replaced in a hook's Command and Env.
	Expand []string `json:"expand,omitempty"`
	// Seconds limits the time of all hooks together.
	Seconds int32 `json:"seconds"`
}

// A Hook is one command.
type Hook struct {
	Command []string `json:"command"`
	// User is the user to run the command as. If it is empty, the container's user is used.
	User       string `json:"user,omitempty"`
	WorkingDir string `json:"workingDir,omitempty"`
	// Env are additional variables, as NAME=VALUE.
	Env []string `json:"env,omitempty"`
}
