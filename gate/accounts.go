package gate

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"filippo.io/age"
	"golang.org/x/time/rate"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/retry"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/signinproto"
)

// signInTimeout is how long provider-runtime may take to respond to a SignIn.
const signInTimeout = 30 * time.Second

var (
	accounts = v1alpha1.GroupVersion.WithResource("accounts")
	signIns  = v1alpha1.GroupVersion.WithResource("signins") //nolint:misspell // "signins" is the plural of SignIn.
)

// limits holds per-user rate limiters, which prevent one user from overloading provider-runtime. The burst is large enough for parallel CI
// jobs, which share a user name.
type limits struct {
	mu     sync.Mutex
	byUser map[string]*rate.Limiter
}

func (l *limits) wait(ctx context.Context, user string) error {
	const perSecond, burst = 1, 50
	l.mu.Lock()
	maps.DeleteFunc(l.byUser, func(name string, rested *rate.Limiter) bool { return name != user && rested.Tokens() >= burst })
	if l.byUser == nil {
		l.byUser = map[string]*rate.Limiter{}
	}
	if l.byUser[user] == nil {
		l.byUser[user] = rate.NewLimiter(perSecond, burst)
	}
	limiter := l.byUser[user]
	l.mu.Unlock()
	return limiter.Wait(ctx)
}

func (p *platform) watchAccounts(ctx context.Context) (err error) {
	p.accounts, err = watch(ctx, p.client.Resource(accounts), selectors{}, cache.InformerOptions{
		Handler:   cache.ResourceEventHandlerFuncs{},
		Transform: keepFields([]string{"metadata", "uid"}, []string{"metadata", "deletionTimestamp"}, []string{"spec"}, []string{"status"}),
	})
	return err
}

// Tenants returns the Tenants that list the user or one of the groups, and the groups that those Tenants list. Both are sorted.
func (p *platform) Tenants(user string, groups []string) (naming, named []string) {
	for _, name := range p.tenants.ListKeys() {
		var t tenant
		if !read(p.tenants, name, &t) {
			continue
		}
		if people := subjectsOf(t.Spec.Owners, t.Spec.Members, t.Spec.Viewers); people.Include(user, groups) {
			naming, named = append(naming, name), append(named, people.Among(groups)...)
		}
	}
	slices.Sort(naming)
	slices.Sort(named)
	return naming, slices.Compact(named)
}

// ListedInOtherCase returns a name in a Tenant that differs only in case from the user's name or from one of the groups, or "".
func (p *platform) ListedInOtherCase(user string, groups []string) string {
	for _, name := range slices.Sorted(slices.Values(p.tenants.ListKeys())) {
		var t tenant
		if !read(p.tenants, name, &t) {
			continue
		}
		if listed := subjectsOf(t.Spec.Owners, t.Spec.Members, t.Spec.Viewers).InOtherCase(user, groups); listed != "" {
			return listed
		}
	}
	return ""
}

// Account returns a user's Account from the cache, or nil.
func (p *platform) Account(user string) *v1alpha1.Account {
	a := &v1alpha1.Account{}
	if !read(p.accounts, names.Account(user), a) || a.Spec.User != user || a.DeletionTimestamp != nil {
		return nil
	}
	return a
}

// Current reads a user's Account from the API server. It returns nil if there is none.
func (p *platform) Current(ctx context.Context, user string) (*v1alpha1.Account, error) {
	ctx, cancel := context.WithTimeout(ctx, signInTimeout)
	defer cancel()
	a := &v1alpha1.Account{}
	u, err := p.client.Resource(accounts).Get(ctx, names.Account(user), metav1.GetOptions{})
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, a)
	}
	if kerrors.IsNotFound(err) || err == nil && (a.Spec.User != user || a.DeletionTimestamp != nil) {
		return nil, nil //nolint:nilnil // Nil means that there is no Account.
	}
	return a, err
}

// Invited returns the Account whose invitation has the given digest, or nil.
func (p *platform) Invited(digest string) *v1alpha1.Account {
	for _, obj := range p.accounts.List() {
		u, ok := obj.(*unstructured.Unstructured)
		if !ok {
			continue
		}
		if have, _, _ := unstructured.NestedString(u.Object, "spec", "invitation", "digest"); have != digest {
			continue
		}
		if user, _, _ := unstructured.NestedString(u.Object, "spec", "user"); names.Account(user) == u.GetName() {
			return p.Account(user)
		}
	}
	return nil
}

// SignIn creates a SignIn, and waits for its answer.
func (p *platform) SignIn(ctx context.Context, who v1alpha1.SignInSpec) (signinproto.Grant, error) {
	ctx, cancel := context.WithTimeout(ctx, signInTimeout)
	defer cancel()
	if err := p.limits.wait(ctx, who.User); err != nil {
		return signinproto.Grant{}, fmt.Errorf("%s is requesting too many tokens: %w", who.User, err)
	}
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return signinproto.Grant{}, err
	}
	who.Recipient = key.Recipient().String()
	answer, err := p.submitSignIn(ctx, who)
	switch {
	case err != nil:
		return signinproto.Grant{}, fmt.Errorf("cannot complete the SignIn of %s: %w", who.User, err)
	case answer.Refusal != "":
		return signinproto.Grant{}, signinproto.RefusedError(answer.Refusal)
	case answer.Failure != "" || answer.ExpiresAt == nil:
		return signinproto.Grant{}, fmt.Errorf("%w for %s: %s", session.ErrNoToken, who.User, answer.Failure)
	}
	plain, err := age.Decrypt(bytes.NewReader(answer.Token), key)
	if err != nil {
		return signinproto.Grant{}, err
	}
	token, err := io.ReadAll(plain)
	if err != nil {
		return signinproto.Grant{}, err
	}
	g := signinproto.Grant{User: who.User, Groups: answer.Groups, Token: string(token), Impersonates: true, Seconds: int(time.Until(answer.ExpiresAt.Time).Seconds())}
	return g, wait.PollUntilContextCancel(ctx, 10*time.Millisecond, true, func(context.Context) (bool, error) { return p.Account(who.User) != nil, nil })
}

func (p *platform) submitSignIn(ctx context.Context, who v1alpha1.SignInSpec) (v1alpha1.SignInStatus, error) {
	q := &v1alpha1.SignIn{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.SignInKind},
		ObjectMeta: metav1.ObjectMeta{GenerateName: "sign-in-"}, Spec: who,
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(q)
	if err != nil {
		return q.Status, err
	}
	client := p.client.Resource(signIns).Namespace(names.SystemNamespace)
	created, err := client.Create(ctx, &unstructured.Unstructured{Object: fields}, metav1.CreateOptions{})
	if err != nil {
		return q.Status, err
	}
	changes, err := client.Watch(ctx, metav1.SingleObject(metav1.ObjectMeta{Name: created.GetName(), ResourceVersion: created.GetResourceVersion()}))
	if err != nil {
		return q.Status, err
	}
	defer changes.Stop()
	for change := range changes.ResultChan() {
		u, ok := change.Object.(*unstructured.Unstructured)
		if ok && runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, q) == nil && q.Status.Answered() {
			return q.Status, nil
		}
	}
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return q.Status, fmt.Errorf("%w within %s", session.ErrNoToken, signInTimeout)
	}
	return q.Status, errors.Join(errors.New("the watch was closed"), ctx.Err())
}

// Record updates an Account's status. The update includes the resourceVersion that was read, so that only one replica can redeem an
// invitation or a link.
func (p *platform) Record(ctx context.Context, of *v1alpha1.Account, change func(*v1alpha1.Account) error) error {
	ctx, cancel := context.WithTimeout(ctx, signInTimeout)
	defer cancel()
	if err := p.writes.wait(ctx, of.Spec.User); err != nil {
		return fmt.Errorf("%s signs in and out too often: %w", of.Spec.User, err)
	}
	return retry.RetryOnConflict(credentialcheck.Retry(), func() error {
		a, err := p.Current(ctx, of.Spec.User)
		if err != nil {
			return err
		}
		if a == nil || a.UID != of.UID {
			return session.ErrRevoked
		}
		if err := change(a); err != nil {
			return err
		}
		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(a)
		if err != nil {
			return err
		}
		// Use strict field validation, so that an outdated CRD does not drop a field silently during an upgrade.
		strict := metav1.UpdateOptions{FieldValidation: metav1.FieldValidationStrict}
		_, err = p.client.Resource(accounts).UpdateStatus(ctx, &unstructured.Unstructured{Object: fields}, strict)
		return err
	})
}
