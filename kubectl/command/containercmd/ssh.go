package containercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/sshconfig"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

func sshCommand(c *client.Client) *cobra.Command {
	var (
		ch    choice
		stdio bool
	)
	cmd := &cobra.Command{
		Use:   "ssh [ENVIRONMENT] [SERVICE] [-- SSH_OPTIONS... COMMAND...]",
		Short: "Log in to an environment with OpenSSH; an idle environment is started first",
		Example: `  # Start a login shell
  kubectl steading ssh dev

  # Forward your ssh-agent for one command
  kubectl steading ssh dev -- -A git -C shop push

  # Let the environment reach port 5432 of this computer
  kubectl steading ssh dev -- -N -R 5432:localhost:5432`,
		Args: func(cmd *cobra.Command, args []string) error {
			if stdio { // The hostname follows "--", so that it is never parsed as a flag.
				return cobra.ExactArgs(1)(cmd, args)
			}
			return serviceAndCommand(cmd, args)
		},
		ValidArgsFunction: completeService(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			var command []string
			if !stdio {
				args, command = cmdline.SplitAtDash(cmd, args)
			}
			v, err := ch.visitHost(cmd, c, args, stdio)
			switch {
			case err != nil:
				return err
			case stdio:
				return v.proxy(cmd)
			default:
				return v.runSSH(cmd, command)
			}
		},
	}
	ch.addRelayFlag(cmd)
	cmd.Flags().BoolVar(&stdio, "stdio", false, "Carry the SSH connection over standard input and output, for use as a ProxyCommand")
	return cmd
}

// visitHost parses [ENVIRONMENT] [SERVICE], where the environment may be an SSH hostname. If proxy is true, it ignores the project in the
// working directory, because OpenSSH runs its ProxyCommand in any directory. It does not warn of an expiry, because the ProxyCommand does.
func (ch *choice) visitHost(cmd *cobra.Command, c *client.Client, args []string, proxy bool) (*visit, error) {
	if proxy || len(args) > 0 && strings.Contains(args[0], ".") {
		host := sshconfig.HostOf(args[0])
		ch.Service = cmp.Or(args[1:]...)
		if strings.Count(host, ".") == 3 { // SERVICE.TENANT.NAME.SUFFIX
			ch.Service, host, _ = strings.Cut(host, ".")
		}
		env, err := c.Environment(cmd.Context(), environmentOfHost(host))
		if err != nil {
			return nil, err
		}
		return ch.visitOf(c, env, cmd.ErrOrStderr())
	}
	s, err := subjectOf(cmd, c, &project.Files{}, args)
	if err := cmp.Or(err, oneService(cmd, s)); err != nil {
		return nil, err
	}
	ch.Service = cmp.Or(s.Rest...)
	return ch.visitOf(c, s.Environment, cmd.ErrOrStderr())
}

// environmentOfHost converts the SSH hostname [TENANT.]NAME.SUFFIX into an environment's name. An argument that is already an environment's
// name contains no dot, and is returned unchanged.
func environmentOfHost(host string) string {
	labels := strings.Split(host, ".")
	if len(labels) == 1 || len(labels) > 3 || strings.Contains(host, "/") {
		return host
	}
	return "environment/" + strings.Join(labels[:len(labels)-1], "/")
}

func (v *visit) host(suffix string) string {
	return strings.TrimPrefix(v.Service+"."+v.Tenant+"."+v.Env.Name+"."+suffix, ".")
}

// proxy implements ssh's ProxyCommand. Its standard error is a terminal when a user runs ssh interactively.
func (v *visit) proxy(cmd *cobra.Command) error {
	v.Client.WarnOfExpiry(cmd.Context(), v.Env)
	last := contactWith(v.Env)
	if asleep(v.Env) && !terminal.Is(v.Progress) && last.reconnects(v.Env.Status.Schedule.Since.Time, time.Now()) {
		last.note(time.Now())
		return fmt.Errorf("environment %s stopped while this computer was connected, and reconnecting does not start it: "+
			"run kubectl steading start %s", v.Env.Name, v.Name())
	}
	d, err := v.awaitSSHEndpoint(cmd.Context(), true)
	if err != nil {
		return err
	}
	return d.Carry(cmd.Context(), cmd.InOrStdin(), &activityWriter{to: cmd.OutOrStdout(), contact: last})
}

// runSSH runs OpenSSH's client with the settings that config-ssh would write.
func (v *visit) runSSH(cmd *cobra.Command, args []string) error {
	program, err := exec.LookPath("ssh")
	if err != nil {
		return fmt.Errorf("this computer has no ssh: install OpenSSH's client, or run kubectl steading exec %s", v.Name())
	}
	hosts, err := sshHosts(cmd, v.Client, sshconfig.DefaultSuffix, v.ForceRelay)
	if err != nil {
		return err
	}
	options, err := hosts.Arguments()
	if err != nil {
		return err
	}
	if _, err := v.SelectedService(); err != nil {
		return err
	}
	// Start the environment here, because the proxy would refuse to if it mistook this connection for an editor's automatic reconnection.
	// This command is never such a reconnection, even without a terminal.
	if asleep(v.Env) || v.Env.Status.Power != steading.PowerRunning {
		if _, err := v.awaitSSHEndpoint(cmd.Context(), true); err != nil {
			return err
		}
	}
	command := slices.Concat([]string{program}, options, []string{v.host(hosts.Suffix)}, args)
	return runInForeground(context.WithoutCancel(cmd.Context()), cmd, command)
}

// sshHosts returns the settings that make ssh run this binary with the caller's current credentials.
func sshHosts(cmd *cobra.Command, c *client.Client, suffix string, forceRelay bool) (sshconfig.Hosts, error) {
	h := sshconfig.Hosts{Suffix: suffix, System: runtime.GOOS}
	if _, err := c.Config(); err != nil {
		return h, err
	}
	login, err := pinLogin(cmd, c)
	if err != nil {
		return h, err
	}
	flags := slices.DeleteFunc(login.flags, func(f string) bool { // Drop the namespace flags: the hostname includes the tenant.
		return strings.HasPrefix(f, "--namespace=") || strings.HasPrefix(f, "--all-namespaces=") || strings.HasPrefix(f, "--kubeconfig=")
	})
	files := slices.DeleteFunc(login.files, func(file string) bool {
		_, err := os.Stat(file)
		return errors.Is(err, os.ErrNotExist)
	})
	if len(files) == 1 {
		flags = append(flags, "--kubeconfig="+files[0])
	} else {
		h.Proxy = []string{"env", "KUBECONFIG=" + strings.Join(files, string(os.PathListSeparator))}
	}
	if forceRelay {
		flags = append(flags, "--relay")
	}
	h.Proxy = slices.Concat(h.Proxy, []string{login.program, "ssh"}, flags, []string{"--stdio"})
	return h, nil
}
