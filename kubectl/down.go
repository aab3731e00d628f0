package kubectl

import (
	"fmt"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/power"
)

type down struct {
	up
	volumes, yes bool
}

func downCommand(c *caller.Caller) *cobra.Command {
	o := &down{up: up{change: change{caller: c}}}
	cmd := &cobra.Command{
		Use:   "down [[TENANT/]NAME] [flags]",
		Short: "Stop the environment of this folder's compose file; it keeps its volumes",
		Example: `  # Stop it. The next up finds its data
  kubectl steading down

  # Delete it, with its volumes and its Secret
  kubectl steading down --volumes`,
		Args:              atMostOneName,
		ValidArgsFunction: c.CompleteEnvironment,
		RunE:              o.run,
	}
	o.fileFlags(cmd)
	cmd.Flags().BoolVarP(&o.volumes, "volumes", "v", false, "Delete the environment, with its volumes and its Secret")
	cmd.Flags().BoolVarP(&o.yes, "yes", "y", false, "Do not ask before deleting")
	cmd.Flags().BoolVar(&o.force, "force", false, "Do it even if the environment comes from git or from another project")
	o.flags(cmd)
	o.waitFlag(cmd)
	return cmd
}

func (o *down) run(cmd *cobra.Command, args []string) (err error) {
	src := &source{}
	if len(args) == 0 {
		if src, err = o.read(cmd); err != nil {
			return fmt.Errorf("%w; or give the environment's name", err)
		}
	}
	finder := o.up
	finder.dryRun = dryRunNone // Only what exists can be stopped.
	e, err := finder.target(cmd.Context(), src, args)
	if err != nil {
		return err
	}
	name := caller.TenantOf(e) + "/" + e.Name
	switch {
	case e.UID == "":
		say(cmd.ErrOrStderr(), "There is no environment "+name)
	case o.volumes:
		err = (&deletion{change: o.change, yes: o.yes, force: o.force}).run(cmd, []string{"environment/" + name})
	default:
		stop := &powerCommand{change: o.change, to: power.Change{State: steading.StateStopped}, verb: "stopped", force: o.force}
		err = stop.run(cmd, []string{"environment/" + name})
	}
	if err != nil || !o.volumes || o.dryRun != dryRunNone {
		return err
	}
	return composeSecrets{o.caller, e}.remove(cmd.Context())
}
