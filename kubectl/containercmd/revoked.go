package containercmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// recheck is the interval between access checks, and so the longest time that a connection outlives its user's access.
const recheck = time.Minute

var errRevoked = errors.New("your access was revoked")

// whileAllowed runs a stream, and closes it once the caller is no longer allowed to open it. The platform itself closes connections when a
// Tenant or a claim changes. This check covers a member who was removed from a group at the identity provider, which only a new request
// reveals.
func (v *visit) whileAllowed(ctx context.Context, every time.Duration, stream func(context.Context) error) error {
	if len(v.Env.Spec.Invited()) == 0 {
		return stream(ctx)
	}
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	opened := *v // Copy v, because starting the environment replaces v.Env.
	go func() {
		for client.Sleep(ctx, every) {
			// Ignore errors, so that an unreachable API server does not interrupt the user's work.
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

// mayEnter reports whether the platform would allow the caller a new connection. It evaluates the permissions locally instead of creating
// an AccessRequest, which would write to the API server.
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
