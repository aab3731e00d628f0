package accounttoken

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
)

// unusedFor is how long a ServiceAccount and its role are retained after their last use.
const unusedFor = 24 * time.Hour

// sweep deletes an Account's ServiceAccounts that are no longer used, or whose session has ended. The Account itself is not deleted,
// because it reserves the user name.
func (r *registry) sweep(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := &v1alpha1.Account{}
	if err := r.uncached.Get(ctx, req.NamespacedName, a); err != nil || len(a.Status.ServiceAccounts) == 0 {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	var kept []v1alpha1.AccountUse
	now := r.clock.Now()
	next := credentialcheck.Sooner(unusedFor, credentialcheck.NextExpiry(a, now))
	for _, use := range a.Status.ServiceAccounts {
		if left := unusedFor - r.clock.Since(use.UsedAt.Time); left > 0 && credentialcheck.Accepts(a, use.Origin, now) {
			kept, next = append(kept, use), min(next, left)
			continue
		}
		o := objectsOf(a, use.Name, nil)
		for _, obj := range []client.Object{o.account, o.binding, o.role} {
			if err := r.registrar.Delete(ctx, obj); client.IgnoreNotFound(err) != nil {
				return reconcile.Result{}, fmt.Errorf("cannot delete the unused ServiceAccount %s with its role: %w", use.Name, err)
			}
		}
	}
	if len(kept) == len(a.Status.ServiceAccounts) {
		return reconcile.Result{RequeueAfter: next}, nil
	}
	a.Status.ServiceAccounts = kept
	return errors.SilentlyRequeueOnConflict(reconcile.Result{RequeueAfter: next}, client.IgnoreNotFound(r.client.Status().Update(ctx, a)))
}
