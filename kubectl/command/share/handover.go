package share

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// HandOver holds the options of the hand-over command.
type HandOver struct {
	applyenv.Writer
	Name, To string
	// Yes skips the confirmation prompt on a terminal.
	Yes bool
	// Force also changes an environment that git manages.
	Force bool
}

// Run changes the environment's spec.person.
func (o *HandOver) Run(ctx context.Context) error {
	if o.To == "" {
		return terminal.UsageError("specify the user who receives the environment with --to")
	}
	e, err := o.Caller.Environment(ctx, o.Name)
	if err != nil {
		return err
	}
	if o.Force {
		o.Caller.OverrideGit()
	} else if err := gitops.CheckTransfer(e); err != nil {
		return fmt.Errorf("cannot transfer %s: %w", client.NameOf(e), gitops.SuggestForce(err))
	}
	to := identify(ctx, &o.Writer, e, steading.MayWork, o.To)[0]
	terminal.Sayf(o.Err, "%s will be transferred from %s to %s.", client.NameOf(e), cmp.Or(client.PersonOf(e), "the tenant's owners"), to)
	terminal.Sayf(o.Err, "The environment's files and all Secrets that it references are transferred too: %s can then read them.", to)
	if !o.Yes && !o.IsDryRun() && terminal.Is(o.In) {
		switch yes, err := o.Confirm(ctx, "Hand "+o.Name+" over?"); {
		case err != nil:
			return err
		case !yes:
			return errors.New("nothing was changed")
		}
	}
	e, err = write(ctx, &o.Writer, e, func(p *steading.People) error {
		p.Person = to
		return nil
	})
	if err != nil {
		return err
	}
	return o.Report(e, "handed over")
}
