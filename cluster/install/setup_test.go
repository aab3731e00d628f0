package install

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	builder "github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/package/setup"
)

// public is the release registry, which the test cannot reach.
const public = "ghcr.io/steading-dev"

func options(registry, version string) builder.Options {
	host, repository, _ := strings.Cut(registry, "/")
	return builder.Options{RepoDir: "../..", Registry: host, Repository: repository, Version: version, External: true}
}

const (
	withPackages = "packages: {install: true}\n"
	planID       = "v1 ConfigMap crossplane-system steading-setup"
)

// hook returns the objects of the chart's hook, and its plan.
func hook(t *testing.T, c *chart.Chart, values string) (objects map[string]any, plan setup.Plan) {
	t.Helper()
	files, err := renderFiles(c, values)
	if err != nil {
		t.Fatal(err)
	}
	if objects, err = byIdentity([]byte(files["steading/templates/setup.yaml"])); err != nil {
		t.Fatal(err)
	}
	text, _, _ := unstructured.NestedString(objects, planID, "data", "plan.json")
	if err := yaml.UnmarshalStrict([]byte(text), &plan); err != nil {
		t.Fatal(err)
	}
	return objects, plan
}

func TestDefaultImagesHaveAFullVersion(t *testing.T) {
	defaults, err := os.ReadFile("templates/_setup.tpl")
	if err != nil {
		t.Fatal(err)
	}
	// The other images are Steading's own, and are tagged with its version.
	images := regexp.MustCompile(`(?m)Image: ([^{\s]\S*)$`).FindAllStringSubmatch(string(defaults), -1)
	if len(images) == 0 {
		t.Fatal("found no default image")
	}
	for _, image := range images {
		if !regexp.MustCompile(`:v?\d+\.\d+\.\d+`).MatchString(image[1]) {
			t.Errorf("the tag of %s can move to another version", image[1])
		}
	}
}

func TestSetupPlanNamesThePublishedPackages(t *testing.T) {
	for _, registry := range []string{public, "10.0.0.7:5000/a.b/c_d/e", "steading.internal", "docker.io/acme", "r.io/" + strings.Repeat("long/", 9) + "x"} {
		o, c := options(registry, "v0.3.0"), loadChart(t)
		c.Metadata.Annotations = map[string]string{"steading.dev/built-for": registry, "steading.dev/flat": strconv.FormatBool(o.Registry == "docker.io")}
		_, plan := hook(t, c, withPackages+"registry: "+registry)
		var got []string
		for _, p := range plan.Packages {
			folder := strings.TrimSuffix(path.Base(p.Source), ":"+c.AppVersion())
			got = append(got, folder)
			if name, err := o.InstalledName(folder); err != nil || p.Kind != "Configuration" && p.Name != name {
				t.Errorf("%s is named %s, and Crossplane would name it %s: %v", p.Source, p.Name, name, err)
			}
		}
		if want := append(slices.Sorted(slices.Values(processes(t))), "configuration-steading"); !slices.Equal(got, want) {
			t.Errorf("the plan has %q, want %q", got, want)
		}
		example, err := builder.Settings(o)
		var want struct{ Spec map[string]any }
		if err != nil || yaml.Unmarshal([]byte(example), &want) != nil {
			t.Fatal(err)
		}
		want.Spec["gate"] = map[string]any{}
		if diff := cmp.Diff(want.Spec, plan.Settings[0].Defaults); diff != "" {
			t.Errorf("%s: -make settings, +chart:\n%s", registry, diff)
		}
	}
}

func TestPackagesAreInstalledOnlyIfEnabled(t *testing.T) {
	c := loadChart(t)
	// With helm --reuse-values, values that an earlier chart did not have are null, so also test null values.
	for _, values := range []string{"", "{packages: null, settings: null}"} {
		if objects, _ := hook(t, c, values); len(objects) > 0 {
			t.Errorf("%q: the chart has a hook", values)
		}
	}
	if _, err := renderFiles(c, "settings: {runtime: {gate: {}}}"); err == nil || !strings.Contains(err.Error(), "packages.install=true") {
		t.Errorf("settings that nobody would apply: got %v", err)
	}
	objects, plan := hook(t, c, `{registry: copies.internal/s, packages: {install: true, pullSecrets: [login]}, settings: {backup: {maxPause: 1m}},
 login: {url: "https://login.example.com", issuer: i, clientID: c, clientSecretName: s, apiServer: {url: "https://k8s.example.com", trustsIssuer: false}, mcp: true}}`)
	runtimeChart, err := chartutil.LoadChartfile("../../package/charts/runtime/Chart.yaml")
	if err != nil {
		t.Fatal(err)
	}
	all := oneLine(t, objects) + oneLine(t, plan)
	for _, want := range []string{
		"rewriteImage: prefix: copies.internal/s/", "image: copies.internal/s/setup:v", "imagePullSecrets: - name: login", "pullSecrets: - login",
		"source: " + public + "/provider-runtime:v", "agentImage: copies.internal/s/agent", "loginURL: https://login.example.com mcp: true",
		"repository: copies.internal/s/charts/runtime version: " + runtimeChart.Version, "given: maxPause: 1m provider: backup",
	} {
		if !strings.Contains(all, want) {
			t.Errorf("want %q in:\n%s", want, all)
		}
	}
}
