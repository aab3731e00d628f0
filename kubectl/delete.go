package kubectl

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/power"
)

type deletion struct {
	change
	yes, force, ignoreNotFound bool
}

func deleteCommand(c *caller.Caller) *cobra.Command {
	o := &deletion{change: change{caller: c}}
	cmd := &cobra.Command{
		Use:   "delete [TENANT/]NAME...",
		Short: "Delete environments with their data, and wait until they are gone",
		Long: `Delete environments with their data, and wait until they are gone.

On a terminal it asks first. If a name is wrong, it deletes nothing.`,
		Example: `  # Delete it
  kubectl steading delete web

  # In a script that may run twice
  kubectl steading delete globex/pr-7 globex/pr-8 --yes --ignore-not-found`,
		ValidArgsFunction: func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
			return c.CompleteEnvironment(cmd, nil, typed)
		},
		RunE: o.run,
	}
	cmd.Flags().BoolVarP(&o.yes, "yes", "y", false, "Do not ask")
	cmd.Flags().BoolVar(&o.force, "force", false, "Delete it even if git has it")
	cmd.Flags().BoolVar(&o.ignoreNotFound, "ignore-not-found", false, "Count an environment that does not exist as deleted")
	o.flags(cmd)
	o.waitFlag(cmd)
	return cmd
}

func (o *deletion) run(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return usageError(cmd, "give a name, as NAME or TENANT/NAME")
	}
	all, err := o.find(cmd.Context(), args)
	if err != nil || len(all) == 0 {
		return err
	}
	if err := o.confirm(cmd, all); err != nil {
		return err
	}
	for _, e := range all {
		ref := o.ref(e)
		if ref.UID = e.UID; o.dryRun != dryRunClient {
			if err := o.caller.Delete(cmd.Context(), ref); err != nil {
				return err
			}
		}
	}
	for _, e := range all {
		if err := o.awaitGone(cmd, e); err != nil {
			return err
		}
		if err := o.report(cmd, e, "deleted"); err != nil {
			return err
		}
	}
	return nil
}

func (o *deletion) find(ctx context.Context, args []string) ([]*steading.Environment, error) {
	var all []*steading.Environment
	for _, name := range args {
		switch e, err := o.caller.Environment(ctx, name); {
		case o.ignoreNotFound && errors.As(err, new(*caller.NotFoundError)):
		case err != nil:
			return nil, err
		case !o.force && e.DeletionTimestamp == nil && power.TrackedByArgo(e):
			return nil, fmt.Errorf("cannot delete %s: git has it, and Argo CD would create it again without its data. "+
				"Remove it from git, or pass --force", name)
		default:
			all = put(all, e, func(other *steading.Environment) bool { return other.UID == e.UID })
		}
	}
	return all, nil
}

// confirm asks a person at a terminal. Like kubectl delete, it asks no script.
func (o *deletion) confirm(cmd *cobra.Command, all []*steading.Environment) error {
	in, ok := cmd.InOrStdin().(*os.File)
	if o.yes || o.dryRun != dryRunNone || !ok || !term.IsTerminal(int(in.Fd())) {
		return nil
	}
	var doomed []string
	for _, e := range all {
		doomed = append(doomed, argumentFor(chain.Summarize(e)))
	}
	_, _ = fmt.Fprintf(cmd.ErrOrStderr(), "Delete %s, with the home and all other volumes? [y/N] ", strings.Join(doomed, ", "))
	answers := make(chan string, 1)
	go func() { // Ctrl-C does not end a read.
		line, _ := bufio.NewReader(in).ReadString('\n')
		answers <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case <-cmd.Context().Done():
		return cmd.Context().Err()
	case answer := <-answers:
		if answer != "y" && answer != "yes" {
			return errors.New("nothing was deleted")
		}
		return nil
	}
}

// awaitGone goes on waiting while the deletion is blocked, and shows the blocker: most go away by themselves.
func (o *deletion) awaitGone(cmd *cobra.Command, e *steading.Environment) error {
	if !o.wait || o.dryRun != dryRunNone {
		return nil
	}
	_, err := await(cmd, o.caller, e, o.timeout, func(c *chain.Chain) bool { return c.Claim.GetUID() != e.UID })
	if kerrors.IsNotFound(err) {
		return nil
	}
	return err
}
