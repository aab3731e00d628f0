package versioncheck

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

func TestOnlyComparableVersionsCountAsOlder(t *testing.T) {
	image := func(tag string) bundle.Program { return bundle.Program{Image: "postgres", Version: tag} }
	chart := func(version string) bundle.Program { return bundle.Program{Chart: "postgres", Version: version} }
	for _, tc := range []struct {
		now, then bundle.Program
		want      Order
	}{
		{image("15"), image("16"), Older},
		{image("9.6"), image("10.1"), Older},
		{image("15-alpine"), image("16.4-bookworm"), Older},
		{image("v1.2.3"), image("1.2.10"), Older},
		{image("16"), image("15.9"), NotOlder},
		{image("v1.2"), image("1.2"), NotOlder},
		{image("latest"), image("latest"), NotOlder},
		{image("16"), image("16.4"), Unknown},
		{image("16-alpine"), image("16-bookworm"), Unknown},
		{image("latest"), image("16"), Unknown},
		{image("1234567"), image("7654321"), Unknown},
		{image("1a2b3c4"), image("9f8e7d6"), Unknown},
		{image(""), image(""), Unknown},
		{image("10"), bundle.Program{Image: "mysql", Version: "11"}, Unknown},
		{chart("1.0.0-rc.1"), chart("1.0.0"), Older},
		{chart("1.0.0_a"), chart("1.0.0_b"), NotOlder},
		{chart("1.10.0"), chart("1.9.0"), NotOlder},
		{chart("main"), chart("1.9.0"), Unknown},
	} {
		if have := Compare(tc.now, tc.then); have != tc.want {
			t.Errorf("%+v after %+v: have %d, want %d", tc.now, tc.then, have, tc.want)
		}
	}
}

func FuzzTwoVersionsAreNeverBothOlder(f *testing.F) {
	f.Add("1.2", "v1.10-alpine")
	f.Add("0001", "9999.999999999.0.0_x")
	f.Fuzz(func(t *testing.T, one, other string) {
		for _, chart := range []string{"", "chart"} {
			a, b := bundle.Program{Chart: chart, Version: one}, bundle.Program{Chart: chart, Version: other}
			if Compare(a, b) == Older && Compare(b, a) != NotOlder {
				t.Errorf("%q is older than %q, which is not newer", one, other)
			}
		}
	})
}

func TestRecordedVersionsAreTheDeployedOnes(t *testing.T) {
	const spec = `spec: {components: [{name: db, chart: mirror/postgres, version: 2.0.0}],
  services: [{name: web, image: "ghcr.io/acme/shop:1.0", update: {}}], runtime: {image: "localhost:5000/node"}}
`
	for status, want := range map[string][3]string{
		`status: {}`: {"2.0.0", "1.0", "latest"},
		`status: {updates: {parts: [{service: web, claimed: "ghcr.io/acme/shop:1.0", version: "1.1", digest: "sha256:aa"}]}}`: {"2.0.0", "1.1", "latest"},
		`status: {components: [{name: db, version: 1.0.0, state: RolledBack}], rollback: {reason: CheckFailing}}`:             {"1.0.0", "", ""},
	} {
		var claim steading.Environment
		if err := yaml.UnmarshalStrict([]byte(spec+status), &claim); err != nil {
			t.Fatal(err)
		}
		all := []bundle.Program{{Name: "db", Chart: "postgres", Version: want[0]}, {Name: "web", Image: "shop", Version: want[1]}, {Name: "devops", Image: "node", Version: want[2]}}
		if diff := cmp.Diff(all, Of(&claim)); diff != "" {
			t.Errorf("%s: %s", status, diff)
		}
	}
}
