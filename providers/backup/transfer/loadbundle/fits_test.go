package loadbundle

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

func TestBundleIsCheckedAgainstTheClaim(t *testing.T) {
	m := bundle.Manifest{
		Claim: []byte(`{"spec":{"runtime":{"image":"node:22","home":{"size":"10Gi"}}}}`),
		Artifacts: []bundle.Artifact{
			{Component: "devops", Name: "home", DataSize: 3 << 30}, {Component: "devops", Name: "volume-data", DataSize: 9 << 30},
			{Component: "db", Chart: "postgres"},
		},
	}
	const roomy = `runtime: {image: "node:24", home: {size: 4Gi}}`
	for text, want := range map[string]string{
		roomy: "<nil>",
		roomy + ", components: [{name: db, chart: mirror/postgres}]": "<nil>",
		roomy + ", components: [{name: db, chart: mariadb}]":         "use the same chart",
		`runtime: {image: "node:22"}`:                                "<nil>",
		"version: v1":                                                "set spec.runtime.image",
	} {
		var spec steading.EnvironmentSpec
		if err := yaml.UnmarshalStrict([]byte("{"+text+"}"), &spec); err != nil {
			t.Fatal(err)
		}
		if err := Fits(m, m.Artifacts, spec); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}
