package up

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
)

// A role determines whether the caller is a member or an owner of the tenant. It tries to read the stack's Secret, which only owners may
// do. This costs an owner no additional request, because up needs that Secret anyway and reuses the response.
type role struct {
	caller *client.Client
	// member caches the result of isMember. It is nil before the first call.
	member *bool
	// ahead caches the response to the Secret request of isMember, until getSecret returns it.
	ahead *secretAnswer
}

type secretAnswer struct {
	ref    client.Ref
	secret *corev1.Secret
	err    error
}

func (r *role) isMember(ctx context.Context, e *steading.Environment) bool {
	if r.member == nil {
		ref := applyenv.SecretRef(e, names.ComposeSecret(e.Name))
		secret, err := r.getSecret(ctx, ref)
		r.ahead = &secretAnswer{ref, secret, err}
		r.member = new(err != nil && !kerrors.IsNotFound(err) && r.caller.InTeam(ctx, e.Namespace))
	}
	return *r.member
}

func (r *role) getSecret(ctx context.Context, ref client.Ref) (*corev1.Secret, error) {
	if a := r.ahead; a != nil && a.ref == ref {
		r.ahead = nil
		return a.secret, a.err
	}
	return client.Get[corev1.Secret](ctx, r.caller, ref)
}
