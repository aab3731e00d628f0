package enter

import (
	"context"
	"errors"
	"fmt"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// recheck is how long a connection outlives its user's access.
const recheck = time.Minute

var errRevoked = errors.New("your access has ended")

// whileAllowed runs a stream, and ends it once the caller could no longer open it. The platform does so when a Tenant or a claim
// changes. This adds the member who has left a group at the identity provider, which only a new request shows.
func (v *visit) whileAllowed(ctx context.Context, every time.Duration, stream func(context.Context) error) error {
	if len(v.Env.Spec.Invited()) == 0 {
		return stream(ctx)
	}
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	opened := *v // Waking replaces the visit's environment.
	go func() {
		for client.Sleep(ctx, every) {
			// An API server that does not answer ends nobody's work.
			if allowed, err := opened.mayEnter(ctx); err == nil && !allowed {
				end(errRevoked)
			}
		}
	}()
	err := stream(ctx)
	if errors.Is(context.Cause(ctx), errRevoked) {
		return fmt.Errorf("%w: ask an owner of tenant %s about environment %s", errRevoked, opened.Tenant, opened.Env.Name)
	}
	return err
}

// mayEnter foresees the platform's answer to a new connection, without the writes of an AccessRequest.
func (v *visit) mayEnter(ctx context.Context) (bool, error) {
	if v.OnPlatform() {
		if allowed, err := v.MayExec(ctx); allowed || err != nil {
			return allowed, err
		}
	}
	allowed, err := v.Client.May(ctx, "create", client.Ref{Resource: client.AccessRequests, Namespace: v.Env.Namespace})
	if !allowed || !v.Client.InTeam(ctx, v.Env.Namespace) {
		return allowed, err
	}
	if member, err := v.Client.May(ctx, "patch", client.RefOf(v.Env)); !member {
		return false, err
	}
	now, err := client.Get[steading.Environment](ctx, v.Client, client.RefOf(v.Env))
	if err != nil {
		return false, err
	}
	who, err := v.Client.User(ctx)
	return now.Spec.LetsWork(who.Username, who.Groups), err
}
