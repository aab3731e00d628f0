package kubectl

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

type create struct {
	change
	settings settings
}

func createCommand(c *caller.Caller) *cobra.Command {
	o := &create{change: change{caller: c}}
	cmd := &cobra.Command{
		Use:   "create [TENANT/]NAME --image IMAGE [flags] [-- COMMAND...]",
		Short: "Create an environment, and wait until it runs",
		Long: `Create an environment, and wait until it runs.

Without --cpu, --memory and --storage it gets the most that the tenant allows one environment.
With some of them, the others are 1 CPU, 1Gi and 5Gi, or 4, 16Gi and 5Gi for --version alone.`,
		Example: `  # A small web server
  kubectl steading create globex/shop --image nginx:1.27 --port 80 --memory 512Mi

  # A workspace with your code and variables, on the context edge
  kubectl steading create dev --image node:22 --on edge --repository https://git.example.com/acme/shop --env-file .env

  # One that runs on working days, and stops when nobody uses it
  kubectl steading create dev --image node:22 --hours 'Mon-Fri 8:00-20:00' --stop-after-idle 2h

  # Only write the manifest, for git
  kubectl steading create globex/shop --image nginx:1.27 --dry-run=client -o yaml > shop.yaml`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              o.run,
	}
	o.settings.flags(cmd, c)
	o.flags(cmd)
	o.waitFlag(cmd)
	return cmd
}

func (o *create) run(cmd *cobra.Command, args []string) error {
	if err := oneName(cmd, o.settings.takeCommand(cmd, args)); err != nil {
		return err
	}
	if o.settings.image+o.settings.version == "" {
		return usageError(cmd, "say what to run, with --image or --version")
	}
	e, err := newEnvironment(cmd.Context(), o.caller, args[0])
	if err != nil {
		return err
	}
	if err := o.settings.apply(e); err != nil {
		return err
	}
	if err := o.submit(cmd.Context(), e); err != nil {
		return err
	}
	if err := o.report(cmd, e, "created"); err != nil {
		return err
	}
	var notKept string
	err = o.await(cmd, e, func(c *chain.Chain) bool {
		notKept = c.NotKept()
		return c.State.Urgency() == 0
	}, (*chain.Chain).Failed)
	if err == nil && notKept != "" {
		say(cmd.ErrOrStderr(), "Note: "+notKept)
	}
	return err
}

// newEnvironment is an empty environment in the named tenant, or else in the caller's only one.
func newEnvironment(ctx context.Context, c *caller.Caller, text string) (*steading.Environment, error) {
	name, err := caller.ParseEnvironment(text)
	if err != nil {
		return nil, err
	}
	scope, err := c.ScopeOf(ctx, name.Tenant)
	if err != nil {
		return nil, err
	}
	if len(scope.Namespaces) != 1 {
		return nil, fmt.Errorf("say which tenant it is for: write TENANT/%s", name.Name)
	}
	return &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Namespace: scope.Namespaces[0], Name: name.Name},
		Spec:       steading.EnvironmentSpec{Type: steading.TypeRuntime},
	}, nil
}

// submit creates a claim, as far as --dry-run allows.
func (o *change) submit(ctx context.Context, e *steading.Environment) error {
	if o.dryRun == dryRunClient {
		return nil
	}
	err := o.caller.Create(ctx, o.ref(e), manifestOf(e))
	if kerrors.IsNotFound(err) {
		return fmt.Errorf("this cluster has no tenant %s that is ready; kubectl steading status lists yours: %w", caller.TenantOf(e), err)
	}
	if kerrors.IsAlreadyExists(err) {
		return fmt.Errorf("%w; to change it: kubectl edit environment %s -n %s", err, e.Name, e.Namespace)
	}
	return err
}
