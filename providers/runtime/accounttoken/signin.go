package accounttoken

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// signInLife is how long a SignIn is retained. The login service waits half as long for the answer.
const signInLife = time.Minute

// reconcileSignIn answers a SignIn once, and deletes it after signInLife. A failure is written to the status instead of being retried,
// because a user is waiting for the answer.
func (r *registry) reconcileSignIn(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	q := &v1alpha1.SignIn{}
	if err := r.client.Get(ctx, req.NamespacedName, q); err != nil || q.DeletionTimestamp != nil || q.Namespace != names.SystemNamespace {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	left := signInLife - r.clock.Since(q.CreationTimestamp.Time)
	if left <= 0 {
		return reconcile.Result{}, client.IgnoreNotFound(r.client.Delete(ctx, q, client.Preconditions{UID: &q.UID}))
	}
	if q.Status.Answered() {
		return reconcile.Result{RequeueAfter: left}, nil
	}
	switch err := r.answer(ctx, q); {
	case errors.As(err, new(signinproto.RefusedError)):
		q.Status = v1alpha1.SignInStatus{Refusal: err.Error()}
	case err != nil:
		q.Status = v1alpha1.SignInStatus{Failure: fmt.Sprintf("%.1000s", err)}
	}
	if err := r.client.Status().Update(ctx, q); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	return reconcile.Result{RequeueAfter: left}, nil
}

func (r *registry) answer(ctx context.Context, q *v1alpha1.SignIn) error {
	to, err := age.ParseX25519Recipient(q.Spec.Recipient)
	if err != nil {
		return errors.New("spec.recipient is not an age public key")
	}
	groups, err := r.namedGroups(ctx, q.Spec)
	if err != nil {
		return err
	}
	if err := r.ensureSessionKey(ctx); err != nil {
		return err
	}
	token, err := r.issue(ctx, q.Spec, groups)
	if err != nil {
		return err
	}
	var ciphertext bytes.Buffer
	w, err := age.Encrypt(&ciphertext, to)
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, token.Token)
	err = errors.Join(err, w.Close())
	q.Status = v1alpha1.SignInStatus{Token: ciphertext.Bytes(), ExpiresAt: &token.ExpirationTimestamp, Groups: groups}
	return err
}

// namedGroups returns the user's groups that any Tenant lists, sorted. It rejects a user whom no Tenant lists.
func (r *registry) namedGroups(ctx context.Context, who v1alpha1.SignInSpec) ([]string, error) {
	foreign := func(name string) bool { return !strings.HasPrefix(name, names.AccountPrefix) }
	if foreign(who.User) || slices.ContainsFunc(who.Groups, foreign) {
		return nil, fmt.Errorf("tokens are issued only for names that begin with %s", names.AccountPrefix)
	}
	tenants := &steading.TenantList{}
	if err := r.client.List(ctx, tenants, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("cannot list the Tenants: %w", err)
	}
	var all []steading.Subject
	for i := range tenants.Items {
		spec := &tenants.Items[i].Spec
		all = append(append(all, spec.Owners...), spec.Team()...)
	}
	people := gateconfig.Subjects(all)
	if !people.Include(who.User, who.Groups) {
		return nil, signinproto.RefusedError("you do not belong to any Tenant: ask the platform's operator to add the user " + who.User + ", or one of your groups")
	}
	groups := people.Among(who.Groups)
	slices.Sort(groups)
	return slices.Compact(groups), nil
}

// ensureAccount creates a user's Account at the first sign-in through an identity provider.
func (r *registry) ensureAccount(ctx context.Context, who v1alpha1.SignInSpec) error {
	if who.Provider == nil || who.Session != "" {
		return nil
	}
	a := &v1alpha1.Account{ObjectMeta: metav1.ObjectMeta{Name: names.Account(who.User)}, Spec: v1alpha1.AccountSpec{User: who.User, Provider: who.Provider}}
	if err := r.uncached.Get(ctx, client.ObjectKeyFromObject(a), &v1alpha1.Account{}); !kerrors.IsNotFound(err) {
		return err
	}
	return client.IgnoreAlreadyExists(r.client.Create(ctx, a))
}

// checkAccount returns an error unless an Account accepts a sign-in.
func (r *registry) checkAccount(a *v1alpha1.Account, who v1alpha1.SignInSpec) error {
	switch standing := a.Spec.User == who.User && a.DeletionTimestamp == nil; {
	case who.Provider == nil && (!standing || a.Spec.Invitation == nil || credentialcheck.IsVoid(a) || a.Spec.Invitation.Digest != who.Invitation):
		return signinproto.RefusedError("your invitation was revoked: ask the platform's operator for a new one")
	case who.Provider != nil && (!standing || a.Spec.Provider == nil || *a.Spec.Provider != *who.Provider):
		return signinproto.RefusedError(fmt.Sprintf("the name %s belongs to an invitation, or to another account at the identity provider: "+
			"the platform's operator can release the name by deleting the Account %s", who.User, a.Name))
	case who.Session != "" && !credentialcheck.Accepts(a, who.Session, r.clock.Now()):
		return signinproto.RefusedError("your session has ended: run kubectl steading login")
	}
	return nil
}
