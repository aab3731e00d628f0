// Package requestsession finds and checks the session or Account that a user's request depends on. Package gate/credentialcheck defines
// the rules.
package requestsession

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
)

// ErrRevoked means that the session or Account ID that a request depends on is no longer valid for the user's Account.
var ErrRevoked = errors.New("your session has ended, or your access was revoked: run kubectl steading login")

// Of returns the origin of a user's request, which is the ID of the session or Account that the request depends on. The origin is the
// parameter "claimed" if that is not empty, and otherwise the ID of the user's Account. Of returns [ErrRevoked] unless the origin is
// valid. Users whose names the platform does not issue have no Account, and an empty origin.
//
// The reader must not be a cache, which could be missing a new session.
func Of(ctx context.Context, from client.Reader, user, claimed string, now time.Time) (string, error) {
	if !strings.HasPrefix(user, names.AccountPrefix) {
		return "", nil
	}
	a := &v1alpha1.Account{}
	if err := from.Get(ctx, client.ObjectKey{Name: names.Account(user)}, a); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("cannot read the Account of %s: %w", user, err)
	}
	if claimed == "" {
		claimed = credentialcheck.AccountID(a)
	}
	if a.Spec.User != user || !credentialcheck.Accepts(a, claimed, now) {
		return "", ErrRevoked
	}
	return claimed, nil
}
