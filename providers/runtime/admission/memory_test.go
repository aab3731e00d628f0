package admission

import (
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/minresources/componenttotal"
)

func TestDefaultMemory(t *testing.T) {
	db, changed := componentAsked("db"), componentAsked("db", `{"a":1}`)
	memory := func(m string) func(*v1alpha1.Request) { return sized(sizeOf("8", m, "9Gi")) }
	unlimited := func(r v1alpha1.ComponentRequest) Candidate {
		return Candidate{Request: r, Chart: granting(r), Needs: &componenttotal.Component{Pods: []componenttotal.Pods{{Count: 2, Containers: []componenttotal.Container{{}}}}}}
	}
	old, large := holding(db, sizeOf("8", "32Gi", "9Gi")), asks("dev", components(db), memory("32Gi")).finds(unlimited(db))
	granted := large
	granted.Granted = Decide(tenant(with(large)))[0].Granted
	for name, tc := range map[string]struct {
		dev  Applicant
		want string
	}{
		"MuchIsFree":      {large, "2Gi"},
		"LittleIsFree":    {large.now(memory("20Gi")), "1Gi"},
		"OwnLimits":       {large.finds(needing(db, "1", "0")), "<nil>"},
		"Unchanged":       {old.now(memory("33Gi")).finds(unlimited(db)), "<nil>"},
		"Changed":         {old.now(components(changed)).finds(unlimited(changed)), "2Gi"},
		"KeptWhileItFits": {granted.now(memory("20Gi")), "2Gi"},
		"KeptWhenChanged": {granted.now(memory("20Gi"), components(changed)).finds(unlimited(changed)), "2Gi"},
		"Lowered":         {granted.now(memory("19Gi")), "1Gi"},
	} {
		d := Decide(tenant(with(tc.dev)))[0]
		if d.Refusal != nil {
			t.Errorf("%s: %s", name, d.Refusal.Message)
		} else if got := d.Granted.Grant.Components[0].DefaultMemory.String(); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}

func TestComponentsAboveTheTenantsCap(t *testing.T) {
	db := componentAsked("db")
	c := needing(db, "1", "0")
	c.Needs.Hooks = slices.Concat(needing(db, "100", "0").Needs.Pods, needing(db, "50", "0").Needs.Pods)
	r := Decide(tenant(with(asks("dev", components(db), sized(sizeOf("8", "20Gi", "9Gi"))).finds(c))))[0].Refusal
	if r == nil || !strings.Contains(r.Message, "component db (101)") || !strings.Contains(r.Message, "lower replicas") || strings.Contains(r.Message, "spec.size") {
		t.Errorf("got %+v, want the largest hook counted, and no size suggested", r)
	}
}
