package revocation

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// parse reads a roster in the form OWNERS/MEMBERS/WORKERS. Names that end in "s" are groups.
func parse(text string) v1alpha1.Roster {
	var parts [3]route.Subjects
	for i, part := range strings.Split(text, "/") {
		for name := range strings.FieldsSeq(part) {
			kind := "User"
			if strings.HasSuffix(name, "s") {
				kind = "Group"
			}
			parts[i].Add(kind, "", name)
		}
	}
	return v1alpha1.Roster{Owners: v1alpha1.Principals(parts[0]), Members: v1alpha1.Principals(parts[1]), Workers: v1alpha1.Principals(parts[2])}
}

func TestOnlyALossOfAccessClosesConnections(t *testing.T) {
	for name, tc := range map[string]struct {
		before, now string
		lost        bool
	}{
		"the first roster":        {"//", "olga/devs/ada", false},
		"more people":             {"olga/ada/ada", "olga otto/ada ben/ada ben", false},
		"an owner leaves":         {"olga otto//", "olga//", true},
		"its person leaves":       {"olga/ada ben/ada", "olga/ben/ada", true},
		"another member leaves":   {"olga/ada ben/ada", "olga/ada/ada", false},
		"one of a group, perhaps": {"olga/ada ben/ada devs", "olga/ada/ada devs", true},
		"a group leaves":          {"olga/devs/ada", "olga//", true},
		"it was only the owners'": {"olga/devs/", "olga//", false},
		"a handover":              {"olga/devs/ada", "olga/devs/ben", true},
		"unshared with no member": {"olga/ada/ada vic", "olga/ada/ada", false},
	} {
		if got := accessLost(parse(tc.before), parse(tc.now)); got != tc.lost {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

// Each reconcile simulates a newly started provider.
func TestTokensAreRevokedBeforeConnectionsAreClosedDespiteRestarts(t *testing.T) {
	b := &v1alpha1.Boundary{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev"}}
	b.Spec.ForProvider = v1alpha1.BoundaryParameters{
		Identity: v1alpha1.Identity{Tenant: "acme"}, Claim: v1alpha1.ClaimReference{Namespace: "tenant-acme", Name: "dev"},
		Owners: []steading.Subject{{Kind: "User", Name: "olga"}},
	}
	b.Status.Roster = FirstRoster(b.Spec.ForProvider)
	home := &v1alpha1.Home{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.Home("acme")}}
	claim := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev"}}
	claim.Spec.Person = "ada"
	scheme := runtime.NewScheme()
	if err := errors.Join(v1alpha1.AddToScheme(scheme), steading.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	api := fake.NewClientBuilder().WithScheme(scheme).WithObjects(b, home, claim).WithStatusSubresource(b).Build()
	clock := clocktesting.NewFakeClock(time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC))
	var taken string
	var trouble error
	var uncached client.Reader // A tenant without members must cause no API request.
	noting := func(name string) step {
		return func(context.Context, v1alpha1.BoundaryParameters) error {
			taken += name
			return trouble
		}
	}
	after := func(d time.Duration, want string, again time.Duration) {
		t.Helper()
		taken = ""
		clock.Step(d)
		r := &reconciler{client: api, uncached: uncached, clock: clock, revokeTokens: noting("tokens"), hangUp: noting("connections")}
		result, err := r.Reconcile(t.Context(), framework.Requests(b.Name)[0])
		if taken != want || result.RequeueAfter != again || !errors.Is(err, trouble) {
			t.Fatalf("it took %q and waits %s (%v), want %q and %s", taken, result.RequeueAfter, err, want, again)
		}
	}
	update := func(obj client.Object) {
		t.Helper()
		if err := api.Update(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	after(0, "", 0)
	b.Spec.ForProvider.Owners = nil
	update(b) // This update conflicts if the reconcile wrote the initial roster again.
	after(0, "", stepDelay)
	trouble = errors.New("the cluster is down")
	after(stepDelay, "tokens", 0)
	trouble = nil
	after(time.Hour, "tokens", stepDelay)
	after(stepDelay, "connections", 0)
	after(time.Hour, "", 0)

	uncached = api
	home.Spec.ForProvider.Settings.Members = []steading.Subject{{Kind: "User", Name: "ada"}}
	update(home)
	after(0, "", 0)
	home.Spec.ForProvider.Settings.Members = nil
	update(home)
	after(time.Hour, "", stepDelay)
	after(stepDelay, "tokens", stepDelay)
	after(stepDelay, "connections", 0)
}
