// Package kubectl is the plugin kubectl steading. It has the commands that show and change claims, and adds those of the packages
// enter and ui. Every command acts with the caller's own kubeconfig and rights.
package kubectl

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"

	"github.com/spf13/cobra"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/kubectl/backups"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/enter"
	"github.com/steading-dev/steading/kubectl/ui"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

// Headings of the commands in the help.
const (
	groupLook  = "Look:"
	groupUse   = "Use:"
	groupAct   = "Act:"
	groupData  = "Keep data:"
	groupSetUp = "Set up:"
)

// Command returns the root command.
func Command(version string) *cobra.Command {
	root := &cobra.Command{
		Use:   "kubectl-steading",
		Short: "See and use Steading's environments, with your own kubeconfig.",
		Example: `  # See everything that is yours, then one environment
  kubectl steading status
  kubectl steading status globex/web`,
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl steading"},
		Version:       version,
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	c := caller.New(root.PersistentFlags())
	add(root, groupLook, statusCommand(c), whyCommand(c), ui.Command(c), usageCommand(c), reportCommand(c), versionCommand(c))
	add(root, groupUse, append(enter.Commands(c), mcpCommand(c))...)
	add(root, groupAct, upCommand(c), downCommand(c))
	add(root, groupAct, createCommand(c), planCommand(c), stopCommand(c), startCommand(c), restartCommand(c), updateCommand(c), deleteCommand(c))
	add(root, groupData, append(backups.Commands(c, backups.Output{Flag: outputFlag, Encode: encode}), cloneCommand(c))...)
	add(root, groupSetUp, doctorCommand(c), sealCommand(), bundles.Command(c.Config))
	root.AddCommand(completionCommand(), optionsCommand())
	completeKubectlFlags(root, c)
	shortenHelp(root)
	return root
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
	err := root.ExecuteContext(ctx)
	var exit interface{ ExitStatus() int }
	switch {
	case err == nil:
		return 0
	case errors.As(err, &exit):
		return exit.ExitStatus()
	case ctx.Err() != nil && (errors.Is(err, context.Canceled) || errors.Is(err, context.Cause(ctx))):
		return 130 // As shells report an interrupt.
	}
	for line := range strings.SplitSeq(strings.TrimSpace(describe(err)), "\n") {
		say(root.ErrOrStderr(), line)
	}
	return 1
}

func describe(err error) string {
	if reason := kerrors.ReasonForError(err); reason != "" {
		return fmt.Sprintf("Error from server (%s): %v", reason, err)
	}
	if failed, ok := err.(*url.Error); ok { //nolint:errorlint // A wrapped one has its own explanation.
		return "Unable to connect to the server: " + failed.Err.Error()
	}
	return "error: " + err.Error()
}

// say writes one line of progress or of an error. A failure to do so could not be reported.
func say(w io.Writer, line string) { _, _ = fmt.Fprintln(w, caller.Plain(line)) }
