// Package agent defines the paths, commands and types that providers and charts use to call the agent, the static binary that Steading adds
// to a runtime's pod. The subpackages implement the agent, and package/images/agent is its main package.
package agent

import "github.com/steading-dev/steading/agent/portcheck"

// Path is the agent's path in the pod's containers.
const Path = "/.steading/bin/agent"

// PathInAgentImage is the agent's path in containers that run the agent's own image.
const PathInAgentImage = "/usr/local/bin/agent"

// InspectCommand returns the command that prints an [Inspection] as JSON.
func InspectCommand() []string { return []string{Path, "inspect"} }

// HangUp is the agent subcommand that closes all connections that the agent serves in a container. With a [SessionArgument], it closes only
// the connections that have the same argument.
const HangUp = "hang-up"

// SessionsSupported is a subcommand that does nothing. Only the plugin of v0.10.0 runs it, so remove it in v0.12.0.
const SessionsSupported = "sessions-supported"

// SessionArgument returns the argument that marks a connection with the ID of the user's session.
func SessionArgument(id string) string { return "session=" + id }

// An Inspection holds the ports, volumes and set-up steps that the agent found in the runtime's container.
type Inspection struct {
	portcheck.Ports
	// Passing lists the image's VOLUMEs whose files are lost when the container exits.
	Passing []string `json:"passing,omitempty"`
	// Repeated maps each set-up step that has written outside the volumes to one of the paths that it wrote there.
	Repeated map[string]string `json:"repeated,omitempty"`
}
