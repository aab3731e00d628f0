// Package containercmd implements the commands that access an environment's containers: logs, exec, run, wait, attach, open, connect, ssh,
// config-ssh, code and cp.
//
// [client.Target] selects the credential and the route to the environment's containers.
package containercmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"

	"github.com/spf13/cobra"
	"k8s.io/client-go/tools/remotecommand"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/containerexec"
	"github.com/steading-dev/steading/internal/client/localport"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/project"
)

// Commands returns the commands that access an environment's containers.
func Commands(c *client.Client, provide Provide, define Define, around Around) []*cobra.Command {
	return []*cobra.Command{
		logsCommand(c), execCommand(c, around), runCommand(c, provide, define, around), waitCommand(c), attachCommand(c), openCommand(c), tokenCommand(c),
		connectCommand(c), credentialCommand(c), sshCommand(c), configSSHCommand(c), codeCommand(c), cpCommand(c), secretCommand(c),
	}
}

// A place gives access to the containers of an environment, in a namespace or on a machine. The query argument holds the parameters of a
// pod's subresource, such as exec.
type place interface {
	exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error
	// attach connects to the container's main process, until that process exits or the user presses the keys.
	attach(ctx context.Context, a attachment, keys []byte) error
	// port returns a carrier to a service's port, or to a port of the selected container if service is empty.
	port(ctx context.Context, service, port string) (localport.Carrier, error)
	sshEndpoint(ctx context.Context) (containerexec.Endpoint, error)
}

// A choice holds the flags that select the target container and how to connect to it.
type choice struct {
	client.Selector
	entryOptions
}

// entryOptions configure how a command connects to its target container.
type entryOptions struct {
	byAgent bool
	// wakes is true if connecting starts an environment that is stopped because it is idle or outside its scheduled hours.
	wakes bool
	// user, if set, is the user to run commands as, instead of the container's user. needsAgent is true if the command must be run through
	// the agent in the container.
	user       string
	needsAgent bool
}

func (ch *choice) addRelayFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&ch.ForceRelay, "relay", false, "Connect to a Context's cluster through the platform, without trying a direct connection first")
}

func (ch *choice) addPodFlags(cmd *cobra.Command) {
	ch.addRelayFlag(cmd)
	cmd.Flags().StringVar(&ch.Component, "component", "", "Use a pod of this component instead of the runtime")
}

func (ch *choice) addContainerFlags(cmd *cobra.Command) {
	ch.addPodFlags(cmd)
	cmd.Flags().StringVarP(&ch.Container, "container", "c", "", "Use this container of the pod")
}

// A visit holds the target container and the connection options of one command.
type visit struct {
	client.Target
	entryOptions
}

// visit resolves the optional argument [ENVIRONMENT], for a command that takes no service.
func (ch *choice) visit(cmd *cobra.Command, c *client.Client, args []string) (*visit, error) {
	name, err := project.Named(cmd.Context(), c, args)
	if err != nil {
		return nil, err
	}
	env, err := c.Environment(cmd.Context(), name)
	if err != nil {
		return nil, err
	}
	return ch.begin(cmd.Context(), c, env, cmd.ErrOrStderr())
}

// begin is like [choice.visitOf], but also warns if the environment expires soon.
func (ch *choice) begin(ctx context.Context, c *client.Client, env *steading.Environment, stderr io.Writer) (*visit, error) {
	c.WarnOfExpiry(ctx, env)
	return ch.visitOf(c, env, stderr)
}

func (ch *choice) visitOf(c *client.Client, env *steading.Environment, stderr io.Writer) (*visit, error) {
	t, err := c.Target(env, ch.Selector, stderr)
	if err != nil {
		return nil, err
	}
	return &visit{Target: *t, entryOptions: ch.entryOptions}, nil
}

// subjectOf resolves the arguments [ENVIRONMENT] [SERVICE]. In a project's directory, the environment may be omitted.
func subjectOf(cmd *cobra.Command, c *client.Client, files *project.Files, args []string) (project.Subject, error) {
	s, err := files.Find(cmd.Context(), c, args, cmd.ErrOrStderr())
	if err != nil {
		return s, explainService(cmd.Context(), c, cmd.Name(), err)
	}
	return s, nil
}

// enter returns the namespace or machine of the subject's environment, with the subject's service selected if it names one.
func (ch *choice) enter(ctx context.Context, c *client.Client, s project.Subject, stderr io.Writer) (place, error) {
	ch.Service = cmp.Or(s.Rest...)
	v, err := ch.begin(ctx, c, s.Environment, stderr)
	if err != nil {
		return nil, err
	}
	if ch.wakes {
		if err := v.startAndWait(ctx); err != nil {
			return nil, err
		}
	}
	return v.place(ctx)
}

func (v *visit) place(ctx context.Context) (place, error) {
	switch relay, err := v.Connect(ctx); {
	case err != nil:
		return nil, err
	case relay == nil:
		return &namespace{v}, nil
	default:
		return machine{Relay: relay, visit: v}, nil
	}
}

// environmentAndCommand accepts [ENVIRONMENT] [-- COMMAND...].
func environmentAndCommand(cmd *cobra.Command, args []string) error {
	if before, _ := cmdline.SplitAtDash(cmd, args); len(before) <= 1 {
		return nil
	}
	return fmt.Errorf("name one environment, and put -- before a command: kubectl steading %s", cmd.Use)
}
