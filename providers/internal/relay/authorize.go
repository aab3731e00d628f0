package relay

import (
	"context"
	"errors"
	"fmt"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apiserver/pkg/authentication/user"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/requestsession"
)

const (
	// reviewEvery is the interval between access checks of an open stream, and so how long a stream can outlive its user's access.
	reviewEvery  = 30 * time.Second
	environments = "environments"
	// logSubresource is the only subresource that the Logs permission grants access to.
	logSubresource = "log"
)

type attributes = authorizationv1.ResourceAttributes

// authorize returns Forbidden unless the user may open a stream. It first checks the verb create, which tenant owners have and which grants
// access to every claim, so an owner needs only one access review. Members have only the verb get, which lets their requests pass the API
// server's own check.
func (g *guard) authorize(ctx context.Context, who user.Info, asked attributes) error {
	asOwner := asked
	asOwner.Verb = "create"
	if allowed, err := g.may(ctx, who, asOwner); allowed || err != nil {
		return err
	}
	inTeam, err := g.may(ctx, who, attributes{Verb: "use", Group: steading.Group, Resource: names.Memberships, Namespace: asked.Namespace})
	if err != nil {
		return err
	}
	if inTeam && asked.Resource == environments {
		return g.authorizeMember(ctx, who, asked)
	}
	if allowed, err := g.may(ctx, who, asked); allowed || err != nil {
		return err
	}
	return verbForbidden(who, asked)
}

// authorizeMember authorizes a tenant member. It reads the Environment on each call, so that granting and revoking shared access take
// effect immediately.
func (g *guard) authorizeMember(ctx context.Context, who user.Info, asked attributes) error {
	member, err := g.may(ctx, who, attributes{Verb: "patch", Group: steading.Group, Resource: environments, Namespace: asked.Namespace, Name: asked.Name})
	if err != nil {
		return err
	}
	if !member {
		return verbForbidden(who, asked)
	}
	e := &steading.Environment{}
	if err := g.reader.Get(ctx, client.ObjectKey{Namespace: asked.Namespace, Name: asked.Name}, e); err != nil {
		return fmt.Errorf("cannot determine who the environment belongs to: %w", err)
	}
	check := e.Spec.CheckWork
	if asked.Subresource == logSubresource {
		check = e.Spec.CheckLogs
	}
	if err := check(e.Name, &steading.Requester{User: who.GetName(), Groups: who.GetGroups()}); err != nil {
		return forbidden(asked, err)
	}
	return nil
}

func (g *guard) may(ctx context.Context, who user.Info, asked attributes) (bool, error) {
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		ResourceAttributes: &asked, User: who.GetName(), UID: who.GetUID(), Groups: who.GetGroups(), Extra: map[string]authorizationv1.ExtraValue{},
	}}
	for key, values := range who.GetExtra() {
		review.Spec.Extra[key] = values
	}
	if err := g.client.Create(ctx, review); err != nil {
		return false, fmt.Errorf("cannot check the caller's permissions: %w", err)
	}
	return review.Status.Allowed, nil
}

func verbForbidden(who user.Info, asked attributes) error {
	return forbidden(asked, fmt.Errorf("user %q cannot %s the subresource %s", who.GetName(), asked.Verb, asked.Subresource))
}

func forbidden(asked attributes, why error) error {
	return kerrors.NewForbidden(schema.GroupResource{Group: asked.Group, Resource: asked.Resource}, asked.Name, why)
}

// originOf returns the ID of the session or Account that a stream depends on, or Forbidden if that has been revoked. RBAC alone is not
// enough, because it cannot distinguish a replaced Account from its replacement.
func (g *guard) originOf(ctx context.Context, who user.Info, asked attributes, claimed string) (string, error) {
	from, err := requestsession.Of(ctx, g.reader, who.GetName(), claimed, time.Now())
	if errors.Is(err, requestsession.ErrRevoked) {
		return "", forbidden(asked, err)
	}
	return from, err
}

// awaitRefusal returns once the user could no longer open the stream, or ctx is done. An unreachable API server does not close any stream.
func (g *guard) awaitRefusal(ctx context.Context, who user.Info, asked attributes, from string) {
	_ = wait.PollUntilContextCancel(ctx, reviewEvery, false, func(ctx context.Context) (bool, error) { // Ignore the error, which can only be that of ctx.
		_, err := g.originOf(ctx, who, asked, from)
		return kerrors.IsForbidden(err) || kerrors.IsForbidden(g.authorize(ctx, who, asked)), nil
	})
}
