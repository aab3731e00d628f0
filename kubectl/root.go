package kubectl

import (
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/backups"
	"github.com/steading-dev/steading/kubectl/command/composecompat"
	"github.com/steading-dev/steading/kubectl/command/composeconfig"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
	"github.com/steading-dev/steading/kubectl/command/contexts"
	"github.com/steading-dev/steading/kubectl/command/dailyreport"
	"github.com/steading-dev/steading/kubectl/command/doctor"
	"github.com/steading-dev/steading/kubectl/command/install"
	"github.com/steading-dev/steading/kubectl/command/invite"
	"github.com/steading-dev/steading/kubectl/command/lifecycle"
	"github.com/steading-dev/steading/kubectl/command/login"
	"github.com/steading-dev/steading/kubectl/command/mcp"
	"github.com/steading-dev/steading/kubectl/command/move"
	"github.com/steading-dev/steading/kubectl/command/network"
	"github.com/steading-dev/steading/kubectl/command/plan"
	"github.com/steading-dev/steading/kubectl/command/preview"
	"github.com/steading-dev/steading/kubectl/command/runners"
	"github.com/steading-dev/steading/kubectl/command/sealing"
	"github.com/steading-dev/steading/kubectl/command/share"
	"github.com/steading-dev/steading/kubectl/command/status"
	"github.com/steading-dev/steading/kubectl/command/ui"
	"github.com/steading-dev/steading/kubectl/command/up"
	"github.com/steading-dev/steading/kubectl/command/usage"
	"github.com/steading-dev/steading/kubectl/command/version"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

// Headings of the commands in the help.
const (
	groupSignIn  = "Sign in:"
	groupInspect = "Inspect:"
	groupUse     = "Work in an environment:"
	groupManage  = "Create and manage environments:"
	groupData    = "Back up and restore:"
	groupSetUp   = "Set up the platform:"
)

// Command returns the root command.
func Command(pluginVersion string) *cobra.Command {
	root := &cobra.Command{
		Use:   "kubectl-steading",
		Short: "Run development and preview environments on Steading, with your own kubeconfig.",
		Example: `  # Show the status of all your resources, then of one environment
  kubectl steading status
  kubectl steading status globex/web`,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl steading"},
		Version:       pluginVersion,
		SilenceErrors: true,
		SilenceUsage:  true,
		// Shell completion parses a command's flags only once, so it must not stop at the first argument as exec and run do.
		PersistentPreRun: func(cmd *cobra.Command, _ []string) {
			if cmd.Name() != cobra.ShellCompRequestCmd {
				return
			}
			for _, other := range cmd.Root().Commands() {
				other.Flags().SetInterspersed(true)
			}
		},
	}
	c := client.New(root.PersistentFlags())
	c.PluginVersion = pluginVersion
	add(root, groupSignIn, login.Commands(c)...)
	add(root, groupInspect, status.Command(c), status.WhyCommand(c), status.PSCommand(c), composeconfig.Command(), ui.Command(c))
	add(root, groupInspect, runners.Command(c), usage.Command(c), dailyreport.Command(c), version.Command(c))
	add(root, groupUse, append(containercmd.Commands(c, up.Provide, up.Define, up.RunAndFetch), mcp.Command(c))...)
	add(root, groupManage, up.Command(c), up.BuildCommand(c), up.SyncCommand(c), up.DownCommand(c), up.ManifestCommand(c))
	add(root, groupManage, preview.Command(c), lifecycle.CreateCommand(c), plan.Command(c))
	add(root, groupManage, lifecycle.StopCommand(c), lifecycle.StartCommand(c), lifecycle.RestartCommand(c), lifecycle.RemoveCommand(c, root.PersistentFlags()))
	add(root, groupManage, lifecycle.UpdateCommand(c), network.Command(c), share.Command(c), share.HandOverCommand(c), lifecycle.DeleteCommand(c))
	add(root, groupData, append(backups.Commands(c), lifecycle.CloneCommand(c), move.Command(c))...)
	add(root, groupSetUp, install.Command(c), install.UninstallCommand(c))
	add(root, groupSetUp, doctor.Command(c), invite.Command(c), contexts.Command(c), sealing.Command(), bundles.Command(c.Config))
	root.AddCommand(completionCommand(), optionsCommand())
	explainErrors(root, c)
	composecompat.Add(root)
	completeKubectlFlags(root, c)
	shortenHelp(root)
	return root
}

// explainErrors makes a command and its subcommands report both versions if they fail because the platform is older than the plugin.
func explainErrors(cmd *cobra.Command, c *client.Client) {
	if run := cmd.RunE; run != nil {
		cmd.RunE = func(cmd *cobra.Command, args []string) error {
			return version.ExplainOlderPlatform(cmd.Context(), c, run(cmd, args))
		}
	}
	for _, sub := range cmd.Commands() {
		explainErrors(sub, c)
	}
}

func add(root *cobra.Command, group string, commands ...*cobra.Command) {
	if !root.ContainsGroup(group) {
		root.AddGroup(&cobra.Group{ID: group, Title: group})
	}
	for _, command := range commands {
		command.GroupID = group
		root.AddCommand(command)
	}
}

// Run executes the root command, reports its error as kubectl does, and returns the exit code.
func Run(ctx context.Context, root *cobra.Command) int {
	warn := func(message string) { terminal.Say(root.ErrOrStderr(), "Warning: "+message) }
	cmd, err := root.ExecuteContextC(client.WithWarnings(ctx, warn))
	var exit interface{ ExitStatus() int }
	switch {
	case err == nil:
		return 0
	case errors.As(err, &exit):
		return exit.ExitStatus()
	case ctx.Err() != nil && (errors.Is(err, context.Canceled) || errors.Is(err, context.Cause(ctx))):
		return 130 // The shell convention for SIGINT.
	}
	for line := range strings.SplitSeq(strings.TrimSpace(describe(err)), "\n") {
		terminal.Say(root.ErrOrStderr(), line)
	}
	if hint := composecompat.Hint(cmd, err); hint != "" {
		terminal.Say(root.ErrOrStderr(), hint)
	}
	if errors.As(err, new(terminal.UsageError)) {
		terminal.Sayf(root.ErrOrStderr(), "See '%s --help' for examples", cmd.CommandPath())
	}
	if failed, ok := errors.AsType[session.StartError](err); ok {
		return failed.Code()
	}
	return 1
}
