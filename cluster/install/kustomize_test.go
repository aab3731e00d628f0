package install

import (
	"os"
	"reflect"
	"strings"
	"testing"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// referring returns a value of type t in which every field that names a Secret or a ConfigMap is set. It adds the number of such fields to
// count.
func referring(t reflect.Type, kind string, count *int) any {
	switch t {
	case reflect.TypeFor[steading.LocalSecretReference](), reflect.TypeFor[steading.TokenSecretReference](), reflect.TypeFor[steading.SecretKeyReference]():
		*count++
		return map[string]any{"name": "generated-secret"}
	case reflect.TypeFor[steading.ValuesFrom](), reflect.TypeFor[steading.VariablesFrom](), reflect.TypeFor[steading.KeyReference]():
		*count++
		return map[string]any{"kind": kind, "name": "generated-" + strings.ToLower(kind)}
	case reflect.TypeFor[steading.NetworkLimit](): // Validation rejects credentials in a limit.
		return nil
	case reflect.TypeFor[steading.RunnerEngine](): // Its pull Secret is in the job namespace, which kustomize does not manage.
		return nil
	}
	switch t.Kind() {
	case reflect.Pointer:
		return referring(t.Elem(), kind, count)
	case reflect.Slice:
		if item := referring(t.Elem(), kind, count); item != nil {
			return []any{item}
		}
	case reflect.Struct:
		fields := map[string]any{}
		for _, f := range reflect.VisibleFields(t) {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			rejected := t == reflect.TypeFor[steading.RunnerPoolSpec]() && name == "network" // Validation rejects a pool's credentials.
			if name != "" && !rejected {
				if value := referring(f.Type, kind, count); value != nil {
					fields[name] = value
				}
			}
		}
		if len(fields) > 0 {
			return fields
		}
	default:
	}
	return nil
}

func TestEveryReferenceFollowsKustomizesGenerators(t *testing.T) {
	files, claims, count := filesys.MakeFsInMemory(), &strings.Builder{}, 0
	for claim, spec := range map[string]any{
		"Environment": steading.EnvironmentSpec{}, "Context": steading.ContextSpec{}, "RunnerPool": steading.RunnerPoolSpec{}, "Tenant": steading.TenantSpec{},
	} {
		for _, kind := range []string{"Secret", "ConfigMap"} {
			text, err := yaml.Marshal(map[string]any{
				"apiVersion": steading.GroupVersion.String(), "kind": claim, "metadata": map[string]any{"name": strings.ToLower(kind)},
				"spec": referring(reflect.TypeOf(spec), kind, &count),
			})
			if err != nil {
				t.Fatal(err)
			}
			claims.WriteString("---\n" + string(text))
		}
	}
	written := map[string]string{"app/claims.yaml": claims.String(), "app/kustomization.yaml": `namespace: tenant-acme
resources: [claims.yaml]
components: [../steading]
secretGenerator: [{name: generated-secret, literals: [a=b]}]
configMapGenerator: [{name: generated-configmap, literals: [a=b]}]
`}
	for _, name := range []string{"kustomization.yaml", "names.yaml"} {
		text, err := os.ReadFile("../kustomize/" + name)
		if err != nil {
			t.Fatal(err)
		}
		written["steading/"+name] = string(text)
	}
	for name, text := range written {
		if err := files.WriteFile("/"+name, []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, "/app")
	if err != nil {
		t.Fatal(err)
	}
	text, err := built.AsYaml()
	hashed := strings.Count(string(text), "name: generated-secret-") + strings.Count(string(text), "name: generated-configmap-")
	if err != nil || count < 20 || hashed != count+2 {
		t.Errorf("%d of %d references have the hash; add the others to cluster/kustomize/names.yaml: %v\n%s", hashed-2, count, err, text)
	}
}
