package legacychart

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

var update = flag.Bool("update", false, "write the golden files that are missing")

// charts maps each released chart version to its features.
var charts = map[string][]v1alpha1.ChartFeature{
	"0.8.0":  {"single-copy"}, // The chart 0.9.0 has the same features.
	"0.10.0": {"single-copy", "revision-key"},
}

const (
	chartValues = `
runtime: {user: 65532, ports: {mcp: 17000, metrics: 9100}, resources: {limits: {cpu: 4, memory: 16Gi}, requests: {cpu: 250m, memory: 1Gi}}}
docker: {image: "docker:28", resources: {limits: {cpu: 8, memory: 16Gi}}, init: {resources: {limits: {cpu: 100m, memory: 64Mi}}}}`
	node = `
image: node:22
command: [npm]
args: [start, $HOME]
workingDir: /home/node/shop
home: {path: /home/node}
env: [{name: LOG_LEVEL, value: debug}, {name: EMPTY}]
ready: {port: 80, path: /healthz}
setup: [{name: install, command: [npm, ci]}]
shmSize: 1Gi
stopTimeoutSeconds: 60`
	ties     = `{aliases: [app], dependsOn: [{service: db}], localhost: [db], mounts: [{path: /uploads, volume: uploads}, {path: /tmp, temporary: true}]}`
	services = `
volumes: [{name: uploads, size: 1Gi}]
services:
- name: db
  image: postgres:17
  user: postgres
  ports: [5432]
  aliases: [Database, my_db]
  ready: {command: [pg_isready, $USER]}
  env: [{name: PASSWORD, from: {kind: Secret, name: shop, key: password}}]
  mounts: [{path: /docker-entrypoint-initdb.d, source: sql}]
- {name: cache, image: "redis:7", ready: {port: 6379}, mounts: [{path: /data, temporary: true}]}
- name: migrate
  image: shop:1
  once: true
  args: [migrate, $(PASSWORD)]
  env: [{name: PASSWORD, from: {kind: Secret, name: shop, key: password}}]
  files: [{path: /seed.sql, content: SELECT 1}]
  dependsOn: [{service: db, until: Healthy}, {service: cache}]
- name: web
  image: shop:1
  ports: [8080]
  ready: {port: 8080, path: /up}
  shmSize: 128Mi
  localhost: [db]
  mounts: [{path: /uploads, volume: uploads}]
  dependsOn: [{service: migrate, until: Completed}, {service: db}]`
)

// traits lists named changes to the input, each of which adds one setting that affects an environment's pods. They are applied in this
// order.
var traits = []struct {
	name  string
	apply func(*testing.T, *stackpods.Input)
}{
	{"runtime", func(t *testing.T, in *stackpods.Input) {
		in.Image = "node:22"
		parse(t, node, &workspaceOf(in).Runtime)
	}},
	{"services", func(t *testing.T, in *stackpods.Input) {
		w := workspaceOf(in)
		parse(t, services, &w.Stack)
		w.Stack.Alone = w.Runtime == nil
		if w.Runtime != nil {
			parse(t, ties, w.Runtime)
		}
		for _, s := range w.Stack.Services {
			w.Stack.Shares = append(w.Stack.Shares, v1alpha1.GrantedService{Name: s.Name, CPU: resource.MustParse("1"), Memory: resource.MustParse("1Gi")})
		}
	}},
	{"retries", func(_ *testing.T, in *stackpods.Input) { in.Workspace.Stack.Services[2].Retries = new(int32(1)) }},
	{"beside", func(_ *testing.T, in *stackpods.Input) { // Without the trait "runtime", the environment uses the default image.
		if w := workspaceOf(in); w.Stack != nil {
			w.Stack.Alone = false
		}
	}},
	{"repository", func(_ *testing.T, in *stackpods.Input) {
		workspaceOf(in).Repository = &steading.Repository{URL: "https://git.example.com/acme/shop.git", Ref: "main"}
		in.Credential = true
		in.VariablesVersion = "1"
	}},
	{"docker", func(_ *testing.T, in *stackpods.Input) { in.Docker = true }},
	{"restarts", func(_ *testing.T, in *stackpods.Input) {
		in.Restarts = v1alpha1.Restarts{Asked: map[string]string{"migrate": "noon", "web": "noon"}, Held: map[string]string{"cache": "noon"}}
	}},
	{"site", func(_ *testing.T, in *stackpods.Input) {
		in.Addresses = map[string]string{"STEADING_URL": "https://shop.example.com"}
		in.Site = stackpods.Site{Level: "s0:c1,c2", Requests: v1alpha1.RequestSettings{CPUPercent: 50}}
		in.Site.Outbound.Proxy = "http://proxy:3128"
	}},
	{"facts", func(_ *testing.T, in *stackpods.Input) {
		for _, c := range in.Workspace.Containers() {
			if c.Image != "" {
				in.Facts[c.Name] = imageconfig.Facts{Image: c.Image, Digest: "sha256:aa", Cmd: []string{"serve"}, Volumes: []string{"/var/lib/" + c.Name}}
			}
		}
	}},
	{"unlinked", func(_ *testing.T, in *stackpods.Input) { // A pod with a sidecar never has a quick start.
		services := in.Workspace.Stack.Services
		services[0].Aliases = nil
		services[3].Localhost = nil
	}},
	{"inits", func(_ *testing.T, in *stackpods.Input) { // Two services get the pause process as init.
		in.Facts["web"] = imageconfig.Facts{Image: "shop:1", Digest: "sha256:aa", Cmd: []string{"node"}}
		in.Workspace.Stack.Services[1].Init = new(true)
	}},
}

func workspaceOf(in *stackpods.Input) *v1alpha1.Workspace {
	if in.Workspace == nil {
		in.Workspace = &v1alpha1.Workspace{Share: *steading.MustResources("4", "16Gi", "2Gi")}
	}
	return in.Workspace
}

func parse(t *testing.T, text string, into any) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte(text), into); err != nil {
		t.Fatal(err)
	}
}

// inputOf returns an environment with the traits listed in name.
func inputOf(t *testing.T, name string) stackpods.Input {
	t.Helper()
	in := stackpods.Input{
		Tenant: "acme", Environment: "dev", Namespace: "acme-dev", Version: "1.4.2", Image: "devops:1.4.2",
		Chart: stackpods.Chart{Name: "runtime", Agent: "agent:1"}, Facts: map[string]imageconfig.Facts{}, Settings: map[string]stackpods.Settings{},
	}
	parse(t, chartValues, &in.Chart)
	for _, trait := range traits {
		if strings.Contains(name, trait.name) {
			trait.apply(t, &in)
		}
	}
	secrets := map[steading.VariablesFrom]stackpods.Object{{Kind: "Secret", Name: "shop"}: {Data: map[string][]byte{"password": []byte("secret")}}}
	for _, c := range in.Workspace.Containers() {
		in.Settings[c.Name], _ = stackpods.SettingsOf(c, secrets)
	}
	if strings.Contains(name, "quick") {
		chart, _, _ := strings.Cut(name, "-")
		prepare(t, &in, charts[chart])
	}
	return in
}

// prepare records a full start of each pod under a chart with the given features.
func prepare(t *testing.T, in *stackpods.Input, features []v1alpha1.ChartFeature) {
	t.Helper()
	var full stackpods.Values
	if err := json.Unmarshal(valuesOf(t, *in, features, nil), &full); err != nil {
		t.Fatal(err)
	}
	in.Starts = map[string]skipinit.State{}
	for i, c := range in.Workspace.Containers() {
		in.Starts[c.Name] = skipinit.State{Record: &skipinit.Record{
			Preparation: full.Workloads[i].Spec.Template.Annotations[skipinit.AnnotationPreparation],
			Image:       in.Facts[c.Name], Report: imagevolumes.Report{Agent: ".steading/agent/1"},
		}}
	}
}

func valuesOf(t *testing.T, in stackpods.Input, features []v1alpha1.ChartFeature, own []byte) []byte {
	t.Helper()
	v, err := Values(in, features, own)
	if err != nil {
		t.Fatal(err)
	}
	raw, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return append(raw, '\n')
}

// Each released chart must get the same values as in its release of Steading. A released chart cannot change, so the same values produce
// the same pods.
func TestAReleasedChartGetsTheValuesOfItsRelease(t *testing.T) {
	for _, name := range []string{
		"0.8.0-default-docker", "0.8.0-services-beside-repository-restarts-site-facts",
		"0.8.0-runtime-services-retries-facts-inits", "0.10.0-default", "0.10.0-runtime-services-repository-facts-inits", "0.10.0-services-facts-unlinked-inits-quick",
	} {
		t.Run(name, func(t *testing.T) {
			chart, _, _ := strings.Cut(name, "-")
			got, golden := valuesOf(t, inputOf(t, name), charts[chart], nil), filepath.Join("testdata", name+".json")
			want, err := os.ReadFile(golden)
			if os.IsNotExist(err) && *update {
				want, err = got, os.WriteFile(golden, got, 0o600)
			}
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(strings.Split(string(want), ","), strings.Split(string(got), ",")); diff != "" {
				t.Errorf("an upgrade would restart these pods; undo the difference in this package (-released, +now):\n%s", diff)
			}
		})
	}
}

func TestCustomValuesReachThePod(t *testing.T) {
	in, own := inputOf(t, "runtime"), []byte(`{"image":"own:1","docker":{"enabled":true,"image":"own:2"},"runtime":{"user":1000}}`)
	got := string(valuesOf(t, in, charts["0.10.0"], own))
	for _, want := range []string{`"image":"own:1"`, `"image":"own:2"`, `--group=1000`} {
		if !strings.Contains(got, want) {
			t.Errorf("today's chart gets no %s: %s", want, got)
		}
	}
}
