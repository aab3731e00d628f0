package xrds_test

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestBuilderRequiresAUserAndAllowsNoOtherWorkload(t *testing.T) {
	const builder, shared = "type: runtime, person: ada, builder: {}", "registry: {prefix: r.example, pullSecretRef: {name: a}}"
	all := checkers(t)
	claim := func(spec string) (object map[string]any) {
		if spec != "" {
			if err := yaml.Unmarshal([]byte("{metadata: {name: a}, spec: {"+spec+"}}"), &object); err != nil {
				t.Fatal(err)
			}
		}
		return object
	}
	for _, tc := range []struct{ kind, spec, before, want string }{
		{"Environment", builder + ", network: {isolated: true}, state: Stopped", builder, ""},
		{"Environment", "type: runtime, builder: {}", "", "needs 'type: runtime' and spec.person"},
		{"Environment", builder + ", runtime: {image: a}", "", "runs only BuildKit"},
		{"Environment", builder + ", components: [{name: a, chart: a, version: 1.0.0}]", "", "runs only BuildKit"},
		{"Environment", builder + ", sharedWith: [{kind: User, name: bob}]", "", "runs only BuildKit"},
		{"Environment", builder, "type: runtime, person: ada", "immutable"},
		{"Environment", "type: runtime, person: ada", builder, "immutable"},
		{"Environment", "type: runtime, person: bob, builder: {}", builder, "immutable"},
		{"Environment", "type: runtime, person: ada, builder: {scope: main}", builder, "immutable"},
		{"Tenant", "builds: {}", "", "need a registry"},
		{"Tenant", "registry: {prefix: r.example}, builds: {pushSecretRef: {name: a}}", "", ""},
		{"Tenant", shared + ", builds: {pushSecretRef: {name: b}}", "", ""},
		{"Tenant", shared + ", builds: {pushSecretRef: {name: a}}", "", "can read the pull Secret"},
	} {
		err := all[tc.kind].check(claim(tc.spec), claim(tc.before))
		if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s after %q: got %v, want %q", tc.spec, tc.before, err, tc.want)
		}
	}
}

// spec.builds must be atomic, so that builds: {} stays a valid setting. Crossplane copies a claim by server-side apply, which turns a
// non-atomic object into null when the object loses its last field.
func TestTheBuildsFieldIsAtomic(t *testing.T) {
	builds := checkers(t)["Tenant"].schema.Properties["spec"].Properties["builds"]
	if builds.XMapType == nil || *builds.XMapType != "atomic" {
		t.Error("spec.builds is not atomic")
	}
}
