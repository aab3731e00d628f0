package containercmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
)

// addUserFlag adds docker compose's -u. Its long name is --container-user, because kubectl uses --user for a kubeconfig user.
func (ch *choice) addUserFlag(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&ch.user, "container-user", "u", "", "`USER[:GROUP]` of the image who runs the command, by name or number (default: the service's)")
}

// asUser returns an agent command line that runs as another user. It clears the agent's user variable, so that the agent does not then
// switch to the container's own user.
func asUser(user string, command []string) []string {
	if user == "" {
		return command
	}
	unnamed := service.OneOff{Env: []string{service.UserVariable + "="}}
	return slices.Concat(withSettings(unnamed, []string{agent.Path, service.AsCommand, user}), command)
}

// withSettings returns a command line by which the agent runs a command.
func withSettings(o service.OneOff, command []string) []string {
	return slices.Concat([]string{agent.Path, service.RunCommand, service.Argument(o)}, command)
}

// withoutValues returns a command line of [withSettings] without the values of its variables, which may be secret.
func withoutValues(line []string) []string {
	if len(line) < 3 || line[0] != agent.Path || line[1] != service.RunCommand {
		return line
	}
	o, _ := service.Parse[service.OneOff](line[2]) // An argument that is not valid is left out.
	for i, variable := range o.Env {
		o.Env[i], _, _ = strings.Cut(variable, "=")
	}
	return withSettings(o, line[3:])
}

// explainUser converts the output of an agent that failed to switch users into an error.
func explainUser(user, said string) error {
	switch {
	case strings.Contains(said, "does not know user"):
		return fmt.Errorf("the image has no user %s: name one of its /etc/passwd, or write a number", user)
	case strings.Contains(said, "cannot become user"):
		return fmt.Errorf("cannot become %s, since the container has not started as root, and Kubernetes lets no command gain rights. "+
			"Write the service's usual user by name in the compose file, as in user: node, and run up: it then starts as root, and goes on as that user", user)
	default:
		return fmt.Errorf("cannot run a command as %s: %s", user, strings.TrimSpace(said))
	}
}
