package chartfeatures

import (
	"os"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/yaml"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestTableMatchesTheChart(t *testing.T) {
	text, err := os.ReadFile("../../package/charts/runtime/Chart.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var chart struct {
		Version     string            `json:"version"`
		Annotations map[string]string `json:"annotations"`
	}
	if err := yaml.Unmarshal(text, &chart); err != nil {
		t.Fatal(err)
	}
	var declared []runtimev1.ChartFeature
	previous, current := version.MustParseSemantic("0.1.0"), version.MustParseSemantic(chart.Version)
	for _, f := range features {
		declared = append(declared, f.Name)
		since := version.MustParseSemantic(f.Since)
		if since.LessThan(previous) || current.LessThan(since) {
			t.Errorf("%s has the version %s, want one between the previous feature's %s and the chart's %s", f.Name, since, previous, current)
		}
		if (f.Settings == "") != (f.usedBy == nil) {
			t.Errorf("%s must have both Settings and usedBy, or neither", f.Name)
		}
		previous = since
	}
	listed := Parse(chart.Annotations[runtimev1.AnnotationSupports])
	slices.Sort(declared)
	slices.Sort(listed)
	if diff := cmp.Diff(declared, listed); diff != "" {
		t.Errorf("the features differ (-table +Chart.yaml):\n%s", diff)
	}
}

func TestUsedByReturnsEveryFeatureOfAClaim(t *testing.T) {
	detected := map[runtimev1.ChartFeature]bool{}
	for claim, want := range map[string]string{
		`{version: 1.4.2}`: "",
		`{version: 1.4.2, components: [{name: db, values: {password: "$(STEADING_SECRET_DB)"}}]}`:    "",
		`{runtime: {image: node, home: {path: /a}}, repository: {url: "https://git.example.com/a"}}`: "workspace",
		`{repository: {url: "http://git.example.com/a"}}`:                                            "workspace",
		`{repository: {url: "ssh://git@git.example.com/a"}}`:                                         "workspace,docker-like",
		`{repository: {url: "git@git.example.com:a"}}`:                                               "workspace,docker-like",
		`{runtime: {ready: {port: 80}}}`:                                                             "workspace,docker-like",
		`{runtime: {init: false}}`:                                                                   "workspace,docker-like",
		`{runtime: {stopTimeoutSeconds: 5}}`:                                                         "workspace,docker-like",
		`{runtime: {shmSize: 1Gi}}`:                                                                  "workspace,docker-like",
		`{services: [{name: db}]}`:                                                                   "workspace,services",
		`{runtime: {hostname: dev}}`:                                                                 "workspace,workloads",
		`{runtime: {}, builder: {}}`:                                                                 "workspace,compose-like",
		`{runtime: {env: [{name: KEY, value: "$(STEADING_SECRET_KEY)"}]}}`:                           "workspace,compose-like",
		`{services: [{name: db, args: ["--password=$(STEADING_SECRET_DB)"]}]}`:                       "workspace,services,compose-like",
		`{services: [{name: db, unsetEnv: [TZ]}]}`:                                                   "workspace,services,unset-env",
		`{runtime: {preStop: [{command: [sync]}]}}`:                                                  "workspace,workloads,lifecycle-hooks",
		`{runtime: {dockerResolver: true}}`:                                                          "workspace,docker-resolver",
		`{services: [{name: a, retries: 0}, {name: b, ulimits: [{name: core}]}]}`:                    "workspace,services,workloads,retries,ulimits",
	} {
		var spec steading.EnvironmentSpec
		if err := yaml.UnmarshalStrict([]byte(claim), &spec); err != nil {
			t.Errorf("%s: %v", claim, err)
			continue
		}
		used := UsedBy(spec)
		if got := Format(used); got != want {
			t.Errorf("%s needs %q, want %q", claim, got, want)
		}
		for _, name := range used {
			detected[name] = true
		}
	}
	for _, f := range features {
		if f.usedBy != nil && !detected[f.Name] {
			t.Errorf("no claim of this test needs %s: add one", f.Name)
		}
	}
}
