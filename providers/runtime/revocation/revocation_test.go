package revocation

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/test/fakes/apiserver"
)

// parse reads OWNERS/MEMBERS/WORKERS, where the names of groups end in s.
func parse(text string) roster {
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
	return roster{owners: parts[0], members: parts[1], workers: parts[2]}
}

func TestOnlyALossEndsConnections(t *testing.T) {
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
		if got := parse(tc.before).lostBy(parse(tc.now)); got != tc.lost {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTokensEndBeforeConnections(t *testing.T) {
	b := &v1alpha1.Boundary{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev"}}
	b.Spec.ForProvider = v1alpha1.BoundaryParameters{Identity: v1alpha1.Identity{Tenant: "acme"}, Owners: []steading.Subject{{Kind: "User", Name: "olga"}}}
	api := apiserver.New(t, b, &v1alpha1.Home{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.Home("acme")}})
	var taken string
	var trouble error
	noting := func(name string) step {
		return func(context.Context, v1alpha1.BoundaryParameters) error {
			taken += name
			return trouble
		}
	}
	// It has no uncached reader, since a tenant without members may cost no request.
	r := &reconciler{client: api, clock: api.Clock, steps: []step{noting("tokens"), noting("connections")}}
	after := func(d time.Duration, want string, again time.Duration) {
		t.Helper()
		taken = ""
		api.Clock.Step(d)
		result, err := r.Reconcile(t.Context(), kit.Requests(b.Name)[0])
		if taken != want || result.RequeueAfter != again || !errors.Is(err, trouble) {
			t.Fatalf("it took %q and waits %s (%v), want %q and %s", taken, result.RequeueAfter, err, want, again)
		}
	}
	after(0, "", 0)
	b.Spec.ForProvider.Owners = nil
	if err := api.Update(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	after(0, "", settle)
	trouble = errors.New("the cluster is down")
	after(settle, "tokens", 0)
	trouble = nil
	after(time.Hour, "tokens", settle)
	after(settle, "connections", 0)
	after(time.Hour, "", 0)
}
