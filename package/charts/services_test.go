package charts

import (
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// shop returns the spec of the example environment from the documentation.
func shop(t *testing.T) steading.EnvironmentSpec {
	t.Helper()
	example, err := os.ReadFile("../../docs/examples/services.yaml")
	e := steading.Environment{}
	if claim, _, _ := strings.Cut(string(example), "---\n"); err != nil || yaml.UnmarshalStrict([]byte(claim), &e) != nil {
		t.Fatalf("cannot read the example: %v", err)
	}
	return e.Spec
}

// besideRuntime returns the example with a runtime that is connected to the services in every possible way.
func besideRuntime(t *testing.T) steading.EnvironmentSpec {
	t.Helper()
	spec := shop(t)
	spec.Services = spec.Services[:1]
	spec.Repository = &steading.Repository{URL: "https://git.example.com/acme/shop.git"}
	db := &spec.Services[0]
	db.Ports, db.Aliases, db.User = []int32{5432}, []string{"DB", "Database"}, "postgres"
	db.Mounts, db.Stores = []steading.Mount{{Path: "/docker-entrypoint-initdb.d", Source: "sql"}}, nil
	spec.Runtime = &steading.Runtime{Image: "node:22", Links: steading.Links{
		Aliases: []string{"app"}, DependsOn: []steading.Dependency{{Service: "db"}}, Localhost: []string{"db"},
		Mounts: []steading.Mount{{Path: "/data", Volume: "uploads"}},
	}}
	return spec
}

// inputOf returns the provider's input for a claim whose Secret has the given password.
func inputOf(t *testing.T, spec steading.EnvironmentSpec, password string) stackpods.Input {
	t.Helper()
	if problems := spec.ServiceProblems("acme"); len(problems) > 0 {
		t.Fatal(problems)
	}
	in := stackpods.Input{
		Tenant: "acme", Environment: "dev", Namespace: "acme-dev", Version: "1.4.2", Image: "ghcr.io/acme/acme-devops:1.4.2",
		Settings: map[string]stackpods.Settings{},
		Facts:    map[string]imageconfig.Facts{"db": {Image: "postgres:17", Volumes: []string{"/var/lib/postgresql/data"}, Cmd: []string{"postgres"}}},
		Workspace: &runtimev1.Workspace{
			Runtime: spec.Runtime, Repository: spec.Repository, Share: *steading.MustResources("4", "16Gi", "2Gi"),
			Stack: &runtimev1.Stack{Services: spec.Services, Volumes: spec.Volumes, Alone: spec.ServicesAlone()},
		},
	}
	secrets := map[steading.VariablesFrom]stackpods.Object{{Kind: "Secret", Name: "shop"}: {Data: map[string][]byte{"password": []byte(password)}}}
	for _, s := range spec.Services {
		var err error
		in.Settings[s.Name], err = stackpods.SettingsOf(steading.Container{Service: s}, secrets)
		if err != nil {
			t.Fatal(err)
		}
		share := runtimev1.GrantedService{Name: s.Name, CPU: resource.MustParse("1"), Memory: resource.MustParse("1Gi")}
		in.Workspace.Stack.Shares = append(in.Workspace.Stack.Shares, share)
	}
	return in
}

// withWorkloads returns the values with the pods that the provider builds.
func withWorkloads(t *testing.T, in stackpods.Input) map[string]any {
	t.Helper()
	return withPods(t, in, values())
}

func deployments(t *testing.T, v map[string]any) map[string]appsv1.Deployment {
	t.Helper()
	objects, err := render(t, v)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]appsv1.Deployment{}
	for _, o := range objects {
		d := appsv1.Deployment{}
		if o.GetKind() != "Deployment" {
			continue
		}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, &d, true); err != nil {
			t.Fatal(err)
		}
		all[strings.TrimPrefix(d.Name, "acme-devops-service-")] = d
	}
	return all
}

func TestAChangeRestartsOnlyTheServicesThatItTouches(t *testing.T) {
	before := deployments(t, withWorkloads(t, inputOf(t, shop(t), "old")))
	for want, change := range map[string]func(*steading.EnvironmentSpec, *string){
		"db migrate": func(_ *steading.EnvironmentSpec, password *string) { *password = "new" },
		"migrate":    func(s *steading.EnvironmentSpec, _ *string) { s.Services[1].Files[0].Content = "SELECT 1" },
		"db":         func(s *steading.EnvironmentSpec, _ *string) { s.Services[0].Image = "postgres:18" },
		"cache": func(s *steading.EnvironmentSpec, _ *string) {
			s.Services = append(s.Services, steading.Service{Name: "cache", Image: "redis", Links: steading.Links{DependsOn: []steading.Dependency{{Service: "web"}}}})
		},
		"acme-devops": func(s *steading.EnvironmentSpec, _ *string) {
			s.Repository = &steading.Repository{URL: "https://git.example.com/a"}
		},
	} {
		spec, password := shop(t), "old"
		change(&spec, &password)
		var changed []string
		for name, d := range deployments(t, withWorkloads(t, inputOf(t, spec, password))) {
			if !equality.Semantic.DeepEqual(d.Spec, before[name].Spec) {
				changed = append(changed, name)
			}
		}
		if slices.Sort(changed); strings.Join(changed, " ") != want {
			t.Errorf("%q restart, want %s", changed, want)
		}
	}
}

// FuzzAServicesTextStaysText checks that a service's arguments and variables reach its container unchanged by Helm, YAML and the kubelet,
// which reads $$ as $. Only references to secret variables are left for the kubelet to expand.
func FuzzAServicesTextStaysText(f *testing.F) {
	for _, text := range []string{"", "no", "a\n---\nkind: Pod", `{{ fail "x" }}`, "$(HOME) $$", "<no value>", `\<"/`, "\x7f\u0085\u2028\ufeffé😀"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if !utf8.ValidString(text) || len(text) > 16384 || strings.Contains(text, "POSTGRES_PASSWORD") {
			return
		}
		spec := shop(t)
		db := &spec.Services[0]
		db.Args, db.Env = []string{text + "$(POSTGRES_PASSWORD)"}, append(db.Env, steading.ServiceVariable{Name: "A", Value: text})
		c, want := deployments(t, withWorkloads(t, inputOf(t, spec, "x")))["db"].Spec.Template.Spec.Containers[0], strings.ReplaceAll(text, "$", "$$")
		if variable := c.Env[len(c.Env)-1].Value; c.Command[len(c.Command)-1] != want+"$(POSTGRES_PASSWORD)" || variable != want {
			t.Errorf("command %q, variable %q, want %q", c.Command, variable, want)
		}
	})
}

func TestAnUpgradeHasNothingToPatchInUnaffectedObjects(t *testing.T) {
	spec := shop(t)
	spec.Runtime = &steading.Runtime{Image: "node:22"}
	v := withWorkloads(t, inputOf(t, spec, "a"))
	v["version"] = "next"
	v["workspace"] = map[string]any{"enabled": true, "ordinary": true}
	objs, err := render(t, v)
	if err != nil {
		t.Fatal(err)
	}
	for _, obj := range objs {
		raw, err := yaml.Marshal(obj.Object)
		if err != nil {
			t.Fatal(err)
		}
		if text := string(raw); obj.GetKind() != "Deployment" && (strings.Contains(text, ": next\n") || strings.Contains(text, ": null\n")) {
			t.Errorf("each upgrade patches this object:\n%s", text)
		}
	}
}
