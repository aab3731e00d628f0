package revocation

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// accounts holds the Accounts that are in use, keyed by their [credentialcheck.AccountID]. The Accounts belong to the cache, and must not
// be changed.
type accounts map[string]*v1alpha1.Account

func listAccounts(ctx context.Context, from client.Reader, now time.Time) (accounts, error) {
	list := &v1alpha1.AccountList{}
	if err := from.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return nil, errors.Wrap(err, "cannot list the Accounts")
	}
	all := accounts{}
	for i := range list.Items {
		if a := &list.Items[i]; credentialcheck.InUse(a, now) {
			all[credentialcheck.AccountID(a)] = a
		}
	}
	return all, nil
}

// in returns the sorted IDs of the Accounts that have access to an environment, and the time until the first of them expires, or zero.
func (all accounts) in(r v1alpha1.Roster, now time.Time) (ids []string, expiry time.Duration) {
	for id, a := range all {
		if hasAccess(r, a) {
			ids = append(ids, id)
			expiry = credentialcheck.Sooner(expiry, credentialcheck.Until(credentialcheck.Expiry(a), now))
		}
	}
	slices.Sort(ids)
	return ids, expiry
}

func (all accounts) hasAll(ids []string) bool {
	return !slices.ContainsFunc(ids, func(id string) bool { return all[id] == nil })
}

func hasAccess(r v1alpha1.Roster, a *v1alpha1.Account) bool {
	return isAmong(r.Owners, a) || isAmong(r.Members, a) && isAmong(r.Workers, a)
}

func isAmong(p v1alpha1.Principals, a *v1alpha1.Account) bool {
	return route.Subjects(p).Include(a.Spec.User, a.Status.Groups)
}

// accountChanged selects the Account events that can change which users have access to an environment. The start or the end of a single
// session cannot.
func accountChanged(c clock.PassiveClock) predicate.Predicate {
	return predicate.Funcs{UpdateFunc: framework.Changed(func(before, now *v1alpha1.Account) bool {
		return credentialcheck.AccountID(before) != credentialcheck.AccountID(now) || credentialcheck.InUse(before, c.Now()) != credentialcheck.InUse(now, c.Now()) ||
			!slices.Equal(before.Status.Groups, now.Status.Groups)
	}).UpdateFunc}
}
