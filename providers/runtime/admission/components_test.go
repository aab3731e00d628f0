package admission

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/minresources/componenttotal"
)

func componentAsked(name string, values ...string) v1alpha1.ComponentRequest {
	r := v1alpha1.ComponentRequest{Name: name, Chart: "postgres", Version: "1.0.0"}
	for _, v := range values {
		r.Values = &apiextensionsv1.JSON{Raw: []byte(v)}
	}
	return r
}

func components(rs ...v1alpha1.ComponentRequest) func(*v1alpha1.Request) {
	return func(r *v1alpha1.Request) { r.Components = rs }
}

func granting(r v1alpha1.ComponentRequest) *v1alpha1.Chart {
	return &v1alpha1.Chart{Repository: "a/" + r.Chart, Version: r.Version, Digest: "sha256:" + r.Version}
}

// needing returns a resolved component with one pod that is limited to 1Gi of memory.
func needing(r v1alpha1.ComponentRequest, cpu, storage string) Candidate {
	n := &componenttotal.Component{Storage: resource.MustParse(storage), Pods: []componenttotal.Pods{{Count: 1, Containers: []componenttotal.Container{{Limits: *sizeOf(cpu, "1Gi", "0")}}}}}
	return Candidate{Request: r, Chart: granting(r), Needs: n}
}

func (a Applicant) finds(cs ...Candidate) Applicant {
	a.Components = cs
	return a
}

func TestComponentsAreAdmittedWithTheirEnvironment(t *testing.T) {
	db := componentAsked("db")
	room := sizeOf("5", "17Gi", "3Gi")
	refused := Candidate{Request: db, Refusal: &v1alpha1.Refusal{Reason: "ComponentRefused", Message: "component db: no such chart"}}
	unknown := Candidate{Request: db, Chart: granting(db)}

	cases := map[string]struct {
		reason  string
		dev     Applicant
		granted []string
		refusal string
		waits   bool
	}{
		"Fits":      {reason: "Its chart is pinned.", dev: asks("dev", components(db), sized(room)).finds(needing(db, "1", "1Gi")), granted: []string{"db a/postgres sha256:1.0.0"}},
		"BelowCPU":  {reason: "What it needs is added to what the runtime needs.", dev: asks("dev", components(db), sized(room)).finds(needing(db, "1500m", "1Gi")), refusal: "BelowFloor: cpu 5 is below the 5500m that the runtime (4) and component db (1500m) need, 500m short: raise spec.size.cpu"},
		"BelowDisk": {reason: "Of storage, too.", dev: asks("dev", components(db), sized(room)).finds(needing(db, "1", "2Gi")), refusal: "BelowFloor: storage 3Gi is below the 4Gi that the runtime (2Gi) and component db (2Gi) need, 1Gi short: raise spec.size.storage"},
		"NotCounted": {reason: "What cannot be told is not counted.", dev: asks("dev", components(db)).finds(unknown),
			granted: []string{"db a/postgres sha256:1.0.0"}},
		"Refused": {reason: "One that cannot be deployed refuses the whole.", dev: asks("dev", components(db)).finds(refused), refusal: "ComponentRefused: component db: no such chart"},
		"Asking":  {reason: "A registry that is being asked is waited for.", dev: asks("dev", components(db)).finds(Candidate{Request: db}), waits: true},
		"Changed": {reason: "Other values are admitted again.", dev: holding(db, room).now(components(componentAsked("db", `{"a":1}`))).finds(needing(componentAsked("db", `{"a":1}`), "2", "1Gi")),
			granted: []string{"db a/postgres sha256:1.0.0"}, refusal: "BelowFloor: cpu 5 is below the 6 that the runtime (4) and component db (2) need, 1 short: raise spec.size.cpu"},
		"Removed": {reason: "What is given up is taken out of the grant.", dev: holding(db, room).now(components())},
		"Same":    {reason: "What was granted is not decided on again.", dev: holding(db, room).finds(refused), granted: []string{"db a/postgres sha256:1.0.0"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			d := Decide(tenant(with(tc.dev)))[0]
			var have []string
			if d.Granted != nil {
				for _, g := range d.Granted.Grant.Components {
					have = append(have, fmt.Sprintf("%s %s %s", g.Name, g.Chart.Repository, g.Chart.Digest))
				}
			}
			if diff := cmp.Diff(tc.granted, have); diff != "" {
				t.Errorf("%s -want, +have:\n%s", tc.reason, diff)
			}
			refusal := ""
			if d.Refusal != nil {
				refusal = d.Refusal.Reason + ": " + d.Refusal.Message
			}
			if refusal != tc.refusal || d.Undecided != tc.waits {
				t.Errorf("%s refusal %q, undecided %t", tc.reason, refusal, d.Undecided)
			}
		})
	}
}

// An undecided request may still be refused, in which case the old grant stays. The resources of the old grant must therefore remain
// allocated.
func TestAnUndecidedRequestKeepsItsOldGrant(t *testing.T) {
	db := componentAsked("db")
	budget := func(cpu string) func(*State) { return func(s *State) { s.Quota.Total = sizeOf(cpu, "1Ti", "1Ti") } }
	cpu := func(cpu string) func(*v1alpha1.Request) { return sized(sizeOf(cpu, "16Gi", "2Gi")) }
	room, place := on(Context{Name: "edge"}), on(Context{Name: "edge", Max: full(1)})
	asking := func(a Applicant, edit ...func(*v1alpha1.Request)) Applicant {
		return a.now(append(edit, components(db))...).finds(Candidate{Request: db})
	}
	large, record := asks("a", cpu("16")).holds("edge"), asks("a", versionless).holds("")
	b := asks("b", in("edge"), cpu("12")).at(time.Second)

	cases := map[string]struct {
		reason string
		state  State
		want   string
	}{
		"Smaller": {"A smaller size frees nothing before it is granted.", tenant(budget("16"), room, with(asking(large, cpu("4")), b)), "OverTenantTotal"},
		"OverCap": {"Nor does one that is refused in the end.", tenant(budget("16"), room, with(asking(large, cpu("17")), b)), "OverTenantTotal"},
		"Larger":  {"A larger one is kept for it.", tenant(budget("20"), room, with(asking(asks("a").holds("edge"), cpu("10")), b)), "OverTenantTotal"},
		"Chart": {"The runtime's chart is waited for likewise.",
			tenant(budget("16"), room, with(large.now(version("1.5.0"), cpu("4")), b), func(s *State) { s.Chart = nil }), "OverTenantTotal"},
		"Place":  {"It stays where it is.", tenant(place, with(asking(large, cpu("4")), b)), "ContextFull"},
		"Placed": {"A record keeps the place that is found for it.", tenant(place, with(asking(record, version("1.4.2")), b)), "ContextFull"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			ds := Decide(tc.state)
			if !ds[0].Undecided {
				t.Fatalf("%s a: %+v", tc.reason, ds[0])
			}
			have := ""
			if ds[1].Refusal != nil {
				have = ds[1].Refusal.Reason
			}
			if have != tc.want {
				t.Errorf("%s b: %q, want %q", tc.reason, have, tc.want)
			}
		})
	}
}

// holding returns an environment with a granted component.
func holding(r v1alpha1.ComponentRequest, size *steading.Resources) Applicant {
	a := asks("dev", components(r), sized(size)).holds("platform")
	a.Granted.Grant.Components = []v1alpha1.GrantedComponent{r.Granted(*granting(r))}
	return a
}

func TestAPlanListsComponents(t *testing.T) {
	db, more, old := componentAsked("db"), componentAsked("more"), componentAsked("old")
	more.MoreValues = true
	a := holding(old, sizeOf("6", "18Gi", "4Gi")).now(components(db, more), dryRun).finds(needing(db, "1", "1Gi"), needing(more, "1", "1Gi"))
	plan := strings.Join(Decide(tenant(with(a)))[0].Plan, "\n")
	for _, want := range []string{
		"deploy component db as acme-db from chart a/postgres 1.0.0",
		"deploy component more as acme-more from chart a/postgres 1.0.0; resource requirements that are set only through valuesFrom are not counted",
		"uninstall component old",
	} {
		if !strings.Contains(plan+"\n", want+"\n") {
			t.Errorf("the plan does not say %q:\n%s", want, plan)
		}
	}
}
