package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/backups"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

type clone struct {
	change
	from, on string
	key      backups.Key
}

func cloneCommand(c *caller.Caller) *cobra.Command {
	o := &clone{change: change{caller: c}}
	cmd := &cobra.Command{
		Use:   "clone [TENANT/]NAME NEW...",
		Short: "Create copies of an environment, with its data",
		Long: `Create copies of an environment, with its data, and wait until they run.

Without --from the environment is backed up first, and that backup is kept for 7 days. The copies share it.
An environment that was deleted or has expired is copied from its newest backup, also under its old name.`,
		Example: `  # A copy of the present state
  kubectl steading clone web web-debug

  # Three copies of an earlier one
  kubectl steading clone web try-1 try-2 try-3 --from before-upgrade

  # Only write the manifest, to change it first
  kubectl steading clone web small --from before-upgrade --dry-run=client -o yaml`,
		ValidArgsFunction: c.CompleteEnvironment,
		RunE:              o.run,
	}
	backups.FromFlag(cmd, c, &o.from, "a new one")
	cmd.Flags().StringVar(&o.on, "on", "", "The context that the copies run on (default: as the claim says)")
	o.key.Flags(cmd)
	o.flags(cmd)
	o.waitFlag(cmd)
	return cmd
}

func (o *clone) run(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) < 2:
		return usageError(cmd, "name an environment, and then its copy")
	case o.dryRun != dryRunNone && o.from == "":
		return usageError(cmd, "--dry-run makes no backup: name one with --from")
	case o.format != "" && len(args) > 2:
		return usageError(cmd, "-o prints one manifest: name one copy")
	}
	source, err := backups.Source(cmd.Context(), o.caller, args[0])
	if err != nil {
		return err
	}
	free, err := o.freeNames(cmd, source, args[1:])
	if err != nil {
		return err
	}
	first, err := backups.Clone(cmd.Context(), o.caller, source, free[0], backups.CloneOptions{Export: o.from, Progress: cmd.ErrOrStderr()})
	if err != nil {
		return err
	}
	say(cmd.ErrOrStderr(), "Copying "+first.Backup.String())
	if o.on != "" {
		first.Environment.Spec.ContextRef = &steading.ContextReference{Name: o.on}
	}
	if o.dryRun != dryRunNone {
		return o.create(cmd, first.Environment, free)
	}
	loan, err := o.key.Lend(cmd, o.caller, source.Namespace, first.Backup)
	if err != nil {
		return err
	}
	first.Environment.Spec.From.KeySecretRef = loan.Secret
	err = o.create(cmd, first.Environment, free)
	loan.TakeBackIf(cmd, err == nil && o.wait)
	return err
}

// freeNames checks the copies' names before a backup is made for them.
func (o *clone) freeNames(cmd *cobra.Command, source *steading.Environment, texts []string) (free []string, _ error) {
	for _, text := range texts {
		name, err := caller.ParseEnvironment(text)
		if err != nil {
			return nil, err
		}
		if tenant := caller.TenantOf(source); cmp.Or(name.Tenant, tenant) != tenant {
			return nil, fmt.Errorf("a copy stays in tenant %s: write %s without a tenant", tenant, name.Name)
		}
		e := &steading.Environment{
			ObjectMeta: metav1.ObjectMeta{Namespace: source.Namespace, Name: name.Name}, Spec: steading.EnvironmentSpec{Type: steading.TypeRuntime},
		}
		ref := caller.RefOf(e)
		ref.DryRun = true
		err = o.caller.Create(cmd.Context(), ref, manifestOf(e))
		if kerrors.IsAlreadyExists(err) || slices.Contains(free, name.Name) {
			return nil, fmt.Errorf("the name %s is taken: choose another, or replace its data with kubectl steading restore", name.Name)
		}
		if err != nil {
			return nil, err
		}
		free = append(free, name.Name)
	}
	return free, nil
}

// create creates all copies before it waits for the first, so that they are filled side by side.
func (o *clone) create(cmd *cobra.Command, template *steading.Environment, names []string) (err error) {
	var copies []*steading.Environment
	for _, name := range names {
		e := template.DeepCopy()
		e.Name = name
		if err := o.submit(cmd.Context(), e); err != nil {
			return err
		}
		if err := o.report(cmd, e, "created"); err != nil {
			return err
		}
		copies = append(copies, e)
	}
	for _, e := range copies {
		err = errors.Join(err, o.await(cmd, e, isFilled, func(c *chain.Chain) bool { return c.Failed() || bundleRefused(c) }))
		if cmd.Context().Err() != nil {
			break
		}
	}
	return err
}

func isFilled(c *chain.Chain) bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && c.State.Urgency() == 0 && e.Status.GetCondition(steading.ConditionRestored).Status == corev1.ConditionTrue
}

func bundleRefused(c *chain.Chain) bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && e.Status.GetCondition(steading.ConditionRestored).Reason == steading.ReasonBundleRefused
}
