// Package enter has the commands that reach into an environment: logs, exec, run, wait, attach, open and connect, and ssh, config-ssh, code and cp.
//
// On the platform's cluster they use an owner's own login. For members, and on a Context, they use a token from an AccessRequest, through
// provider-runtime's relay if the cluster is out of reach. On a machine they use provider-engine's relay.
package enter

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/remotecommand"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/power"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Commands returns the commands.
func Commands(c *client.Client, provide Provide, define Define, around Around) []*cobra.Command {
	return []*cobra.Command{
		logsCommand(c), execCommand(c, around), runCommand(c, provide, define, around), waitCommand(c), attachCommand(c), openCommand(c), tokenCommand(c),
		connectCommand(c), credentialCommand(c), sshCommand(c), configSSHCommand(c), codeCommand(c), cpCommand(c),
	}
}

// A place is where an environment runs: a namespace or a machine. Queries are those of a pod's subresources.
type place interface {
	logSource
	exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error
	// port returns how to reach a service's port, or without a service a port of the chosen container.
	port(ctx context.Context, service, port string) (carrier, error)
	door(ctx context.Context) (door, error)
}

// A choice has the flags that say what to enter, and how.
type choice struct {
	service, component, container string
	relay, byAgent                bool
	// rolledBack and hook ask for a log that the platform has kept.
	rolledBack, hook bool
	// noPrefix leaves the services' names out of their logs.
	noPrefix bool
	// wakes is whether entering starts an environment that is idle or outside its hours.
	wakes bool
	// user runs commands in place of the container's own, and needsAgent is whether a command's line names the agent.
	user       string
	needsAgent bool
}

func (ch *choice) addRelayFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&ch.relay, "relay", false, "Reach a Context's cluster through the platform, without trying directly first")
}

func (ch *choice) addPodFlags(cmd *cobra.Command) {
	ch.addRelayFlag(cmd)
	cmd.Flags().StringVar(&ch.component, "component", "", "Use a pod of this component instead of the runtime")
}

func (ch *choice) addContainerFlags(cmd *cobra.Command) {
	ch.addPodFlags(cmd)
	cmd.Flags().StringVarP(&ch.container, "container", "c", "", "Use this container of the pod")
}

// A visit is one command's way into an environment.
type visit struct {
	choice
	platform *client.Client
	env      *steading.Environment
	tenant   string
	stderr   io.Writer
}

// visit reads [ENVIRONMENT] for a command that takes a whole environment.
func (ch *choice) visit(cmd *cobra.Command, c *client.Client, args []string) (*visit, error) {
	name, err := project.Named(cmd.Context(), c, args)
	if err != nil {
		return nil, err
	}
	return ch.find(cmd.Context(), c, name, cmd.ErrOrStderr())
}

func (ch *choice) find(ctx context.Context, c *client.Client, name string, stderr io.Writer) (*visit, error) {
	env, err := c.Environment(ctx, name)
	if err != nil {
		return nil, err
	}
	return ch.visitOf(c, env, stderr)
}

func (ch *choice) visitOf(c *client.Client, env *steading.Environment, stderr io.Writer) (*visit, error) {
	v := &visit{choice: *ch, platform: c, env: env, stderr: stderr}
	v.tenant, _ = names.TenantOf(env.Namespace)
	if err := v.resolveService(); err != nil {
		return nil, err
	}
	if env.Status.Context == nil {
		return nil, v.lacks("place to run")
	}
	if paused := env.Status.GetCondition(steading.ConditionPaused); paused.Status == corev1.ConditionTrue {
		v.say("Environment %s is %s. Its programs may not answer until then.", env.Name, paused.Message)
	}
	return v, nil
}

// subjectOf reads [ENVIRONMENT] [SERVICE] for a command, also in a project's folder.
func subjectOf(cmd *cobra.Command, c *client.Client, files *project.Files, args []string) (project.Subject, error) {
	s, err := files.Find(cmd.Context(), c, args, cmd.ErrOrStderr())
	if err != nil {
		return s, explainService(cmd.Context(), c, cmd.Name(), err)
	}
	return s, nil
}

// enter finds the place of an environment, or of the one service that follows it.
func (ch *choice) enter(ctx context.Context, c *client.Client, s project.Subject, stderr io.Writer) (place, error) {
	ch.service = cmp.Or(s.Rest...)
	v, err := ch.visitOf(c, s.Environment, stderr)
	if err != nil {
		return nil, err
	}
	if ch.wakes {
		if err := v.rouse(ctx); err != nil {
			return nil, err
		}
	}
	return v.place(ctx)
}

func (v *visit) place(ctx context.Context) (place, error) {
	if v.onPlatform() {
		if allowed, err := v.mayExec(ctx); err != nil || allowed {
			return &namespace{visit: v, login: func(context.Context) (*client.Client, error) { return v.platform, nil }}, err
		}
	}
	onMachine, err := v.onMachine(ctx)
	if err != nil {
		return nil, err
	}
	if onMachine {
		return newMachine(v)
	}
	s, err := v.logIn(ctx)
	if err != nil {
		return nil, err
	}
	return &namespace{visit: v, login: s.caller}, nil
}

func (v *visit) onMachine(ctx context.Context) (bool, error) {
	if v.onPlatform() {
		return false, nil
	}
	on, err := client.Get[steading.Context](ctx, v.platform, client.Ref{Resource: client.Contexts, Namespace: v.env.Namespace, Name: v.env.Status.Context.Name})
	return err == nil && on.Spec.Machine != nil, err
}

func (v *visit) onPlatform() bool { return v.env.Status.Context.Name == steading.PlatformContext }

func (v *visit) name() string { return v.tenant + "/" + v.env.Name }

func (v *visit) namespace() string { return names.EnvironmentNamespace(v.tenant, v.env.Name) }

// A lackError says that an environment does not have something now.
type lackError struct{ error }

// lacks explains why the environment does not have something.
func (v *visit) lacks(what string) error {
	if stopped(v.env) {
		return lackError{fmt.Errorf("environment %s is stopped: run kubectl steading start %s", v.env.Name, v.name())}
	}
	if power.IsStopped(v.env, v.service) {
		return lackError{fmt.Errorf("service %s is stopped: run kubectl steading start %s %[1]s", v.service, v.name())}
	}
	return lackError{fmt.Errorf("environment %s has no %s: run kubectl steading why %s", v.env.Name, what, v.name())}
}

// say writes a line for people.
func (v *visit) say(format string, args ...any) {
	terminal.Sayf(v.stderr, format, args...)
}

// environmentAndCommand accepts [ENVIRONMENT] [-- COMMAND...].
func environmentAndCommand(cmd *cobra.Command, args []string) error {
	if before, _ := cmdline.SplitAtDash(cmd, args); len(before) <= 1 {
		return nil
	}
	return fmt.Errorf("name one environment, and put -- before a command: kubectl steading %s", cmd.Use)
}
