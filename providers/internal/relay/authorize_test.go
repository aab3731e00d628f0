package relay

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apiserver/pkg/authentication/authenticator"
	"k8s.io/apiserver/pkg/authentication/user"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/signinproto"
)

// A standing holds the state that the fake API server reports for the permissions of the user ada, and for the environment that she
// requests.
type standing struct {
	verbs, person string
	down          bool
	account       *v1alpha1.Account
	// may is the permission with which the environment is shared with her.
	may steading.Permission
}

// A reviewer is a fake API server that responds according to a standing.
type reviewer struct {
	client.Client
	now     atomic.Pointer[standing]
	reviews int
	// user defaults to ada, who has no Account.
	user, session string
}

func reviewerOf(first standing) *reviewer {
	s := &reviewer{}
	s.now.Store(&first)
	return s
}

func (s *reviewer) Create(_ context.Context, obj client.Object, _ ...client.CreateOption) error {
	review, ok := obj.(*authorizationv1.SubjectAccessReview)
	if !ok || s.now.Load().down {
		return errors.New("no answer")
	}
	s.reviews++
	review.Status.Allowed = slices.Contains(strings.Fields(s.now.Load().verbs), review.Spec.ResourceAttributes.Verb)
	return nil
}

func (s *reviewer) Get(_ context.Context, _ client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	if e, ok := obj.(*steading.Environment); ok {
		e.Spec.Person = s.now.Load().person
		e.Spec.SharedWith = []steading.Colleague{{Kind: "User", Name: "ada", May: s.now.Load().may}}
	}
	if a, ok := obj.(*v1alpha1.Account); ok && s.now.Load().account != nil {
		*a = *s.now.Load().account
	}
	return nil
}

// stream requests a subresource that needs the verb, and returns the status.
func (s *reviewer) stream(t *testing.T, verb string, during func(context.Context)) int {
	t.Helper()
	ada := authenticator.RequestFunc(func(*http.Request) (*authenticator.Response, bool, error) {
		return &authenticator.Response{User: &user.DefaultInfo{Name: cmp.Or(s.user, "ada")}}, true, nil
	})
	serve := func(_ http.ResponseWriter, r *http.Request, _, _ string) error {
		during(r.Context())
		return nil
	}
	subresource := map[string]string{"get": "log", "create": "exec"}[verb]
	api := API{Group: group, Subresources: map[string]Subresource{"environments/" + subresource: {Verb: verb, Serve: serve}}}
	answer := httptest.NewRecorder()
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, names.RelayPath(group)+"/namespaces/tenant-acme/environments/dev/"+subresource, nil)
	r.Header.Set(signinproto.HeaderSession, s.session)
	api.handler(&guard{client: s, reader: s, cached: ada, readAt: time.Now()}).ServeHTTP(answer, r)
	return answer.Code
}

const ofOwner, ofMember = "get create", "get use patch"

func TestStreamsAreAuthorizedByRoleAndPermission(t *testing.T) {
	for name, tc := range map[string]struct {
		verbs, person string
		may           steading.Permission
		log, exec     bool
	}{
		"an owner":               {verbs: ofOwner, person: "ben", log: true, exec: true},
		"its person":             {verbs: ofMember, person: "ada", log: true, exec: true},
		"another member":         {verbs: ofMember, person: "ben"},
		"a member with logs":     {verbs: ofMember, person: "ben", may: steading.MayLogs, log: true},
		"a member who may copy":  {verbs: ofMember, person: "ben", may: steading.MayCopy},
		"a viewer with logs":     {verbs: "get use", person: "ben", may: steading.MayLogs},
		"a viewer who reads all": {verbs: "get use", person: "ada"},
		"a reader":               {verbs: "get", person: "ada", log: true},
	} {
		for verb, want := range map[string]bool{"get": tc.log, "create": tc.exec} {
			s, served := reviewerOf(standing{verbs: tc.verbs, person: tc.person, may: tc.may}), false
			code := s.stream(t, verb, func(context.Context) { served = true })
			if served != want || !want && code != http.StatusForbidden || tc.verbs == ofOwner && s.reviews != 1 {
				t.Errorf("%s, %s: status %d after %d reviews, want it served: %t", name, verb, code, s.reviews, want)
			}
		}
	}
}

func TestAStreamEndsWithItsUsersAccess(t *testing.T) {
	for name, tc := range map[string]struct {
		later standing
		lasts time.Duration
	}{
		"no change":   {standing{verbs: ofMember, person: "ada"}, maxDuration},
		"no answer":   {standing{down: true}, maxDuration},
		"removed":     {standing{person: "ada"}, reviewEvery},
		"handed over": {standing{verbs: ofMember, person: "ben"}, reviewEvery},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, began := reviewerOf(standing{verbs: ofMember, person: "ada"}), time.Now()
			s.stream(t, "create", func(ctx context.Context) {
				s.now.Store(&tc.later)
				<-ctx.Done()
			})
			if lasted := time.Since(began); lasted != tc.lasts {
				t.Errorf("%s: it lasted %s, want %s", name, lasted, tc.lasts)
			}
		})
	}
}

func TestAnOperatorsSubresourceIsServedOnlyInTheirNamespace(t *testing.T) {
	s := reviewerOf(standing{verbs: ofOwner})
	ada := authenticator.RequestFunc(func(*http.Request) (*authenticator.Response, bool, error) {
		return &authenticator.Response{User: &user.DefaultInfo{Name: "ada"}}, true, nil
	})
	in := Subresource{Verb: "create", OfOperators: true, Serve: func(http.ResponseWriter, *http.Request, string, string) error { return nil }}
	h := API{Group: group, Subresources: map[string]Subresource{"workloads/in": in}}.handler(&guard{client: s, reader: s, cached: ada, readAt: time.Now()})
	for namespace, want := range map[string]int{names.SystemNamespace: http.StatusOK, "tenant-acme": http.StatusNotFound} {
		answer := httptest.NewRecorder()
		h.ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, names.RelayPath(group)+"/namespaces/"+namespace+"/workloads/cache/in", nil))
		if answer.Code != want {
			t.Errorf("in %s: status %d, want %d", namespace, answer.Code, want)
		}
	}
}

func TestAStreamEndsWithItsSessionOrAccount(t *testing.T) {
	account := func(epoch, session string) *v1alpha1.Account {
		return &v1alpha1.Account{
			Spec:   v1alpha1.AccountSpec{User: "login:ada"},
			Status: v1alpha1.AccountStatus{Epoch: epoch, Sessions: []v1alpha1.AccountSession{{ID: session, Type: v1alpha1.SessionTerminal}}},
		}
	}
	for name, tc := range map[string]struct {
		session string
		later   *v1alpha1.Account
		lasts   time.Duration
	}{
		"no change":             {"laptop", account("first", "laptop"), maxDuration},
		"its session ends":      {"laptop", account("first", "desktop"), reviewEvery},
		"another session ends":  {"", account("first", "desktop"), maxDuration},
		"all sessions end":      {"", account("second", "desktop"), reviewEvery},
		"the Account is gone":   {"", nil, reviewEvery},
		"an ended session asks": {"phone", account("first", "laptop"), 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, began := reviewerOf(standing{verbs: ofOwner, account: account("first", "laptop")}), time.Now()
			s.user, s.session = "login:ada", tc.session
			s.stream(t, "create", func(ctx context.Context) {
				s.now.Store(&standing{verbs: ofOwner, account: tc.later})
				<-ctx.Done()
			})
			if lasted := time.Since(began); lasted != tc.lasts {
				t.Errorf("%s: it lasted %s, want %s", name, lasted, tc.lasts)
			}
		})
	}
}
