package invite

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/client-go/util/retry"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// SignOut holds the options of invite --sign-out.
type SignOut struct {
	terminal.Streams
	Caller *client.Client
	// Name is empty if All is true.
	Name string
	All  bool
	// Session is the ID of the only session to revoke. Default: all sessions, and all other credentials of the Account.
	Session string
}

// Run revokes sessions. The users keep their Accounts and roles.
func (o *SignOut) Run(ctx context.Context) error {
	if err := checkOperator(ctx, o.Caller); err != nil {
		return err
	}
	all, err := client.List[v1alpha1.Account](ctx, o.Caller, client.Ref{Resource: accounts})
	if err != nil {
		return err
	}
	if !o.All {
		a := accountOf(all, names.AccountUser(o.Name))
		if a == nil {
			return errNoAccount(names.AccountUser(o.Name))
		}
		return o.signOut(ctx, a)
	}
	if len(all) == 0 {
		terminal.Say(o.Err, "There are no Accounts, so there are no sessions to revoke.")
	}
	var failures []error
	for i := range all {
		failures = append(failures, o.signOut(ctx, &all[i]))
	}
	return errors.Join(failures...)
}

func errNoAccount(user string) error {
	return fmt.Errorf("%s has no Account, and so no sessions: kubectl get accounts.runtime.steading.dev lists the names", user)
}

func (o *SignOut) signOut(ctx context.Context, a *v1alpha1.Account) error {
	user := a.Spec.User
	err := retry.RetryOnConflict(credentialcheck.Retry(), func() error { return o.revoke(ctx, a.Name) })
	switch {
	case err != nil:
		return fmt.Errorf("cannot revoke the sessions of %s: %w", user, err)
	case o.Session != "":
		terminal.Sayf(o.Out, "Revoked the session %s of %s.", o.Session, user)
		return nil
	}
	terminal.Sayf(o.Out, "Revoked all sessions of %s.", user)
	switch {
	case a.Spec.Invitation == nil, credentialcheck.IsVoid(a):
	case a.Spec.Invitation.CI, a.Status.AcceptedAt == nil:
		terminal.Sayf(o.Err, "The invitation link of %s works until it expires. If the link may have been stolen, invite the user again with --replace.", user)
	default:
		terminal.Sayf(o.Err, "%s needs a new link to sign in again: invite the user with --replace.", user)
	}
	return nil
}

func (o *SignOut) revoke(ctx context.Context, account string) error {
	a, err := client.Get[v1alpha1.Account](ctx, o.Caller, client.Ref{Resource: accounts, Name: account})
	switch {
	case err != nil:
		return err
	case o.Session == "":
		credentialcheck.RevokeAll(&a.Status)
	case credentialcheck.Find(&a.Status, o.Session) == nil:
		return fmt.Errorf("there is no session %.40q: kubectl steading invite NAME --list shows the IDs", o.Session)
	default:
		credentialcheck.Revoke(&a.Status, o.Session, time.Now())
	}
	return o.Caller.Replace(ctx, client.Ref{Resource: accounts, Name: account, Subresource: "status"}, a)
}
