package kubectl

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

type status struct {
	caller     *caller.Caller
	format     string
	watch, all bool
	timeout    time.Duration
}

func statusCommand(c *caller.Caller) *cobra.Command {
	o := &status{caller: c}
	cmd := &cobra.Command{
		Use:   "status [[KIND/][TENANT/]NAME]",
		Short: "Show all that is yours, or one environment, pool, context or tenant",
		Example: `  # All your tenants, contexts, pools and environments, the broken ones first
  kubectl steading status

  # One environment, from its claim down to its pods
  kubectl steading status globex/web

  # Follow it until it is ready
  kubectl steading status web --watch

  # A tenant's quota, for a script
  kubectl steading status tenant/globex -o json`,
		Args:              cobra.MaximumNArgs(2),
		ValidArgsFunction: c.CompleteClaim,
		RunE:              o.run,
	}
	outputFlag(cmd, &o.format)
	cmd.Flags().BoolVarP(&o.watch, "watch", "w", false, "Print progress until the claim is ready, rolled back or deleted")
	cmd.Flags().DurationVar(&o.timeout, "timeout", 0, "How long --watch waits (default: no limit)")
	cmd.Flags().BoolVar(&o.all, "all", false, "List every claim, not only the 20 most urgent of each kind")
	return cmd
}

func (o *status) run(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return o.showAll(cmd)
	}
	c, err := readChain(cmd.Context(), o.caller, args)
	if err != nil {
		return err
	}
	if o.watch {
		name, deleting := title(c), c.Claim.GetDeletionTimestamp() != nil
		c, err = await(cmd, o.caller, c.Claim, o.timeout, func(c *chain.Chain) bool { return c.State.Urgency() == 0 || wasRolledBack(c) })
		if kerrors.IsNotFound(err) {
			say(cmd.ErrOrStderr(), name+" is deleted")
			if !deleting {
				return caller.Exit(1) // The caller waited for it to be ready.
			}
			return nil
		}
		if err != nil {
			return err
		}
	}
	if err := o.showOne(cmd, c); err != nil || !o.watch || !wasRolledBack(c) {
		return err
	}
	return caller.Exit(1)
}

// wasRolledBack reports whether an environment's last change was undone. Unlike a refusal, that lasts until the next change.
func wasRolledBack(c *chain.Chain) bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && c.State == chain.Broken && e.Status.Phase == steading.EnvironmentRunning &&
		e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRolledBack
}

// readChain takes KIND NAME as well as KIND/NAME, like kubectl get.
func readChain(ctx context.Context, c *caller.Caller, args []string) (*chain.Chain, error) {
	name, err := caller.ParseName(strings.Join(args, "/"))
	if err != nil {
		return nil, err
	}
	claim, err := c.Find(ctx, name)
	if err != nil {
		return nil, err
	}
	return chain.Read(ctx, c, claim)
}

func (o *status) showOne(cmd *cobra.Command, c *chain.Chain) error {
	if o.format != "" {
		return encode(cmd.OutOrStdout(), o.format, c)
	}
	s := newScreen(cmd.OutOrStdout())
	s.status(c)
	if c.Kind == steading.TenantKind || c.Kind == steading.ContextKind {
		entries, err := readOverview(cmd.Context(), o.caller, caller.Scope{Namespaces: []string{names.TenantNamespace(c.Tenant)}})
		if err != nil && !kerrors.IsForbidden(err) { // A tenant that is not ready has no namespace for its owners.
			return err
		}
		s.overview(slices.DeleteFunc(entries, func(e entry) bool { return !holds(c, e) }), o.all)
	}
	return s.flush()
}

// holds reports whether a claim of the same tenant is listed below a Tenant or a Context.
func holds(c *chain.Chain, e entry) bool {
	if c.Kind == steading.TenantKind {
		return e.Kind != c.Kind
	}
	env, ok := e.claim.(*steading.Environment)
	return ok && env.Status.Context != nil && env.Status.Context.Name == c.Name
}

func (o *status) showAll(cmd *cobra.Command) error {
	if o.watch {
		return usageError(cmd, "--watch needs a name; kubectl steading ui follows everything")
	}
	scope, err := o.caller.Scope(cmd.Context())
	if err != nil {
		return err
	}
	entries, err := readOverview(cmd.Context(), o.caller, scope)
	if err != nil {
		return err
	}
	if o.format != "" {
		return encode(cmd.OutOrStdout(), o.format, map[string]any{"items": entries})
	}
	s := newScreen(cmd.OutOrStdout())
	s.overview(entries, o.all)
	s.block(wrap, nextStep(entries))
	return s.flush()
}

func nextStep(entries []entry) rows {
	switch {
	case len(entries) == 0:
		return rows{{"No tenant found. An operator applies a Tenant in namespace " + names.SystemNamespace + "."}}
	case entries[0].State == chain.Broken:
		return rows{{"Find the cause: kubectl steading why " + argumentFor(entries[0].Summary)}}
	case !slices.ContainsFunc(entries, func(e entry) bool { return e.Kind == steading.EnvironmentKind }):
		return rows{{"No environments yet: kubectl steading create --help"}}
	default:
		return nil
	}
}

// argumentFor is the name by which a command finds a claim.
func argumentFor(s chain.Summary) string {
	switch s.Kind {
	case steading.EnvironmentKind:
		return s.Tenant + "/" + s.Name
	case steading.TenantKind:
		return "tenant/" + s.Name
	default:
		return strings.ToLower(s.Kind) + "/" + s.Tenant + "/" + s.Name
	}
}
