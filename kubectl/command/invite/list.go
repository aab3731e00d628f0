package invite

import (
	"cmp"
	"context"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// List holds the options of invite --list.
type List struct {
	terminal.Streams
	Caller *client.Client
	// Name selects the user whose sessions are listed. Default: the invitations are listed.
	Name string
}

// Run prints all invitations and the names without an Account, or the sessions of one user.
func (o *List) Run(ctx context.Context) error {
	tenants, err := listTenants(ctx, o.Caller)
	if err != nil {
		return err
	}
	all, err := client.List[v1alpha1.Account](ctx, o.Caller, client.Ref{Resource: accounts})
	if err != nil {
		return err
	}
	if o.Name == "" {
		return o.print(invitationRows(all, tenants, time.Now()), "Nobody is invited.")
	}
	user := names.AccountUser(o.Name)
	a := accountOf(all, user)
	if a == nil {
		return errNoAccount(user)
	}
	return o.print(sessionRows(a, time.Now()), user+" has no sessions.")
}

func invitationRows(all []v1alpha1.Account, tenants []steading.Tenant, now time.Time) terminal.Rows {
	rows := terminal.Rows{{"NAME", "STATE", "ROLES", "SESSIONS"}}
	for i := range all {
		if a := &all[i]; a.Spec.Invitation != nil {
			rows.Add(a.Spec.User, stateOf(a, now), cmp.Or(rolesOf(tenants, a.Spec.User), "none"), strconv.Itoa(len(credentialcheck.Sessions(a, now))))
		}
	}
	for _, user := range WithoutAccount(all, tenants) {
		rows.Add(user, "no Account", rolesOf(tenants, user), "0")
	}
	return rows
}

func sessionRows(a *v1alpha1.Account, now time.Time) terminal.Rows {
	rows := terminal.Rows{{"SESSION", "TYPE", "AGE", "EXPIRES", "CLIENT"}}
	for _, s := range credentialcheck.Sessions(a, now) {
		expires := "never"
		if s.ExpiresAt != nil {
			expires = "in " + duration.HumanDuration(s.ExpiresAt.Sub(now))
		}
		agent := ""
		if s.Agent != nil {
			agent = s.Agent.Client + " in " + s.Agent.Scope
		}
		rows.Add(s.ID, string(s.Type), duration.HumanDuration(max(0, now.Sub(s.CreatedAt.Time))), expires, agent)
	}
	return rows
}

func (o *List) print(rows terminal.Rows, ifEmpty string) error {
	if len(rows) == 1 {
		terminal.Say(o.Err, ifEmpty)
		return nil
	}
	screen := terminal.NewScreen(o.Out)
	screen.Block(terminal.Wrap, rows)
	return screen.Flush()
}

func stateOf(a *v1alpha1.Account, now time.Time) string {
	switch left := a.Spec.Invitation.ExpiresAt.Sub(now); {
	case credentialcheck.IsVoid(a):
		return "reserved, needs a new invitation"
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
