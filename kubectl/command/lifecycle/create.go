package lifecycle

import (
	"context"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/envfile"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Create holds the options of the create command.
type Create struct {
	applyenv.Writer
	Name     string
	Settings specflags.Settings
}

// Run creates the environment, and waits until it runs.
func (o *Create) Run(ctx context.Context) error {
	if !o.Settings.NamesImage() {
		return terminal.UsageError("specify what to run, with --image or --version")
	}
	e, err := o.Caller.NewEnvironment(ctx, o.Name)
	if err != nil {
		return err
	}
	if o.Settings.NamesHosts() && o.DryRun != client.DryRunClient {
		o.Settings.Tenant = o.Caller.TenantNetwork(ctx, e)
	}
	envfile.Warn(o.Err, o.Settings.VariableFiles...)
	if err := o.Settings.Apply(e); err != nil {
		return err
	}
	if err := o.storeVariables(ctx, e); err != nil {
		return err
	}
	if err := o.Submit(ctx, e); err != nil {
		return err
	}
	if err := o.Report(e, "created"); err != nil {
		return err
	}
	o.UntilListening = true
	notKept, seen := "", e
	err = o.Await(ctx, e, func(c *trace.Chain) bool {
		notKept = c.NotKept()
		if now, ok := c.Claim.(*steading.Environment); ok {
			seen = now
		}
		return c.State.Urgency() == 0
	}, (*trace.Chain).Failed)
	if err != nil {
		return err
	}
	if notKept != "" {
		terminal.Say(o.Err, "Note: "+notKept)
	}
	for _, a := range seen.Status.Addresses {
		terminal.Say(o.Err, "Address: "+a.URL+" ("+trace.Audience(seen.Spec.People, a)+")")
	}
	if len(seen.Status.Addresses) == 0 && seen.Status.GetCondition(steading.ConditionExposed).Reason == steading.ReasonExposing {
		terminal.Say(o.Err, "The environment's URL is not ready yet. It will "+comingAudience(seen)+". To see the URL, run kubectl steading status "+client.NameOf(e))
	}
	return nil
}

func comingAudience(e *steading.Environment) string {
	if e.Status.Access.NeedsLogin() {
		return "require sign-in"
	}
	return "be public"
}
