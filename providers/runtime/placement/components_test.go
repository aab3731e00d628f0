package placement

import (
	"errors"
	"strconv"
	"strings"
	"testing"

	clocktesting "k8s.io/utils/clock/testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/charts"
	"github.com/steading-dev/steading/providers/runtime/minresources"
)

// registries is a fake that returns a chart or an error for each repository.
type registries struct {
	answers map[string]any
	asked   []charts.Source
}

func (r *registries) Resolve(_ string, s charts.Source) (charts.Resolved, error) {
	r.asked = append(r.asked, s)
	switch a := r.answers[s.Repository].(type) {
	case charts.Resolved:
		if s.Pinned != "" {
			a.Digest = s.Pinned
		}
		return a, nil
	case error:
		return charts.Resolved{}, a
	}
	return charts.Resolved{}, &charts.AbsentError{Err: errors.New("the registry has no such version")}
}

func TestComponentIsTakenFromTheFirstRepositoryThatHasIt(t *testing.T) {
	db := dbAsked()
	broken := db
	broken.MoreValues = true
	found := charts.Resolved{Digest: "sha256:found"}
	unclear := charts.Resolved{Digest: "sha256:found", NeedsProblem: "cannot determine the resource requirements of Deployment " + minresources.Release}
	cases := map[string]struct {
		reason  string
		asked   v1alpha1.ComponentRequest
		pin     *v1alpha1.Chart
		answers map[string]any
		chart   string
		refusal string
	}{
		"First":  {reason: "The first one wins.", asked: db, answers: map[string]any{"a/postgres": found, "b/postgres": found}, chart: "a/postgres sha256:found"},
		"Second": {reason: "One that does not have it is passed over.", asked: db, answers: map[string]any{"b/postgres": found}, chart: "b/postgres sha256:found"},
		"Nowhere": {reason: "All that were asked are named.", asked: db,
			refusal: "ComponentRefused: component db: chart postgres version 1.0.0 is in none of the repositories that the operator allows (a/postgres, b/postgres)"},
		"Unclear":     {reason: "One that cannot say is not passed over: the next may have something else under that name.", asked: db, answers: map[string]any{"a/postgres": errors.New("401"), "b/postgres": found}, refusal: "ChartNotResolved: component db: 401"},
		"Asking":      {reason: "It is waited for.", asked: db, answers: map[string]any{"a/postgres": errLookupPending, "b/postgres": found}},
		"Pinned":      {reason: "What was pinned stays where it is, whatever the tag means by now.", asked: db, pin: &v1alpha1.Chart{Repository: "b/postgres", Version: "1.0.0", Digest: "sha256:old"}, answers: map[string]any{"a/postgres": found, "b/postgres": found}, chart: "b/postgres sha256:old"},
		"NotAllowed":  {reason: "Unless the operator does not allow its repository any more.", asked: db, pin: &v1alpha1.Chart{Repository: "c/postgres", Version: "1.0.0", Digest: "sha256:old"}, answers: map[string]any{"a/postgres": found, "c/postgres": found}, chart: "a/postgres sha256:found"},
		"Needs":       {reason: "What a chart needs has to be told.", asked: db, answers: map[string]any{"a/postgres": unclear}, refusal: "ComponentRefused: component db: cannot determine the resource requirements of Deployment acme-db"},
		"NeedsUnread": {reason: "But where that may depend on values that are not read here.", asked: broken, answers: map[string]any{"a/postgres": unclear}, chart: "a/postgres sha256:found"},
		"TooLong":     {reason: "Values are kept while the registry is asked.", asked: dbAsked(`{"a":"` + strings.Repeat("x", maxValues) + `"}`), refusal: "ComponentRefused: component db: the values are"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			p := &reconciliation{Reconciler: &Reconciler{charts: &registries{answers: tc.answers}}, tenant: "acme", config: &v1alpha1.ProviderConfigSpec{
				Components: []v1alpha1.ComponentRepository{{Prefix: "a"}, {Prefix: "b"}},
			}}
			c := p.candidate(tc.asked, tc.pin)
			chart, refusal := "", ""
			if c.Chart != nil {
				chart = c.Chart.Repository + " " + c.Chart.Digest
			}
			if c.Refusal != nil {
				refusal = c.Refusal.Reason + ": " + c.Refusal.Message
			}
			if chart != tc.chart || !strings.HasPrefix(refusal, tc.refusal) || (tc.refusal == "") != (refusal == "") {
				t.Errorf("%s chart %q, refusal %q", tc.reason, chart, refusal)
			}
		})
	}
}

// A component's values can be large, so the grant in the Ledger holds only their digest.
func TestTheLedgerStoresOnlyADigestOfValues(t *testing.T) {
	db := dbAsked(`{"a":1}`)
	granted := &admission.Allocation{}
	granted.Request.Components, granted.Grant.Components = []v1alpha1.ComponentRequest{db}, []v1alpha1.GrantedComponent{db.Granted(v1alpha1.Chart{Version: db.Version})}
	p := &reconciliation{decisions: []admission.Decision{{UID: "dev", Granted: granted}}}
	e := p.entries()[0]
	if len(e.Request.Components) != 0 || len(e.Grant.Components) != 1 {
		t.Errorf("entry %+v", e)
	}
	if !db.GrantedBy(e.Grant.Components[0]) || dbAsked().GrantedBy(e.Grant.Components[0]) {
		t.Error("the grant does not tell what was asked for")
	}
	if same := dbAsked(` {"a": 1.0}`); !same.GrantedBy(e.Grant.Components[0]) {
		t.Error("values that are written otherwise are other values")
	}
}

// Each distinct set of component values adds an entry to the resolver's cache, so entries must expire.
func TestResolverForgetsComponents(t *testing.T) {
	clock := clocktesting.NewFakeClock(epoch)
	r := newResolver[charts.Source, charts.Resolved](nil, keepChart, func(string) {}, clock)
	source := func(values string) charts.Source { return charts.Source{Values: values} }
	for i := range 3 {
		s := source(strconv.Itoa(i))
		if _, err := r.Resolve("acme", s); !errors.Is(err, errLookupPending) {
			t.Fatal(err)
		}
		r.store(s, charts.Resolved{Digest: "sha256:a"}, nil)
	}
	clock.Step(keepBriefly + 1)
	_, _ = r.Resolve("acme", source("3"))
	if len(r.answers) != 1 {
		t.Errorf("%d answers are kept, want the one that is asked for", len(r.answers))
	}
}
