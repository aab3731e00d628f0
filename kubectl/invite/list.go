package invite

import (
	"cmp"
	"context"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// List has the options of invite --list.
type List struct {
	terminal.Streams
	Caller *caller.Caller
}

// Run prints all invitations.
func (o *List) Run(ctx context.Context) error {
	tenants, err := listTenants(ctx, o.Caller)
	if err != nil {
		return err
	}
	all, err := caller.List[v1alpha1.Account](ctx, o.Caller, caller.Ref{Resource: accounts})
	if err != nil {
		return err
	}
	rows := terminal.Rows{{"NAME", "STATE", "ROLES"}}
	for i := range all {
		if a := &all[i]; a.Spec.Invitation != nil {
			rows.Add(a.Spec.User, stateOf(a, time.Now()), cmp.Or(rolesOf(tenants, a.Spec.User), "none"))
		}
	}
	if len(rows) == 1 {
		terminal.Say(o.Err, "Nobody is invited.")
		return nil
	}
	screen := terminal.NewScreen(o.Out)
	screen.Block(terminal.Wrap, rows)
	return screen.Flush()
}

func stateOf(a *v1alpha1.Account, now time.Time) string {
	switch left := a.Spec.Invitation.ExpiresAt.Sub(now); {
	case a.Status.AcceptedAt != nil && !a.Spec.Invitation.CI:
		return "accepted " + duration.HumanDuration(max(0, now.Sub(a.Status.AcceptedAt.Time))) + " ago"
	case left <= 0:
		return "expired"
	case a.Spec.Invitation.CI:
		return "for CI, expires in " + duration.HumanDuration(left)
	default:
		return "open, expires in " + duration.HumanDuration(left)
	}
}
