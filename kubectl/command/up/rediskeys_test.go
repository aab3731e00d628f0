package up

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestOnlyContainersThatMayBeReplacedMustSaveTheirKeys(t *testing.T) {
	const services = "services: [{name: queue, image: redis}, {name: web, image: web}]\n"
	for name, tc := range map[string]struct {
		spec      string
		restarted []string
		want      string
	}{
		"Unchanged":      {spec: services},
		"EnlargedVolume": {spec: services + "volumes: [{name: cache, size: 4Gi}]\nsize: {cpu: 2, memory: 4Gi, storage: 30Gi}"},
		"AnotherService": {spec: "services: [{name: queue, image: redis}, {name: web, image: other}]", want: "web"},
		"Changed":        {spec: "services: [{name: queue, image: valkey}, {name: web, image: web}]", want: "queue"},
		"Removed":        {spec: "services: [{name: web, image: web}]", want: "queue"},
		"Recreated":      {spec: services, restarted: []string{"queue"}, want: "queue"},
		"Added":          {spec: "services: [{name: queue, image: redis}, {name: web, image: web}, {name: db, image: db}]", want: "queue web"},
		"MoreMemory":     {spec: services + "size: {cpu: 2, memory: 8Gi, storage: 20Gi}", want: "queue web"},
	} {
		p := &deployPlan{stored: &steading.Environment{}, claim: &steading.Environment{}, restarts: restarts{containers: tc.restarted}}
		p.stored.Status.Caps = &steading.Resources{CPU: resource.MustParse("2"), Memory: resource.MustParse("4Gi")}
		for e, spec := range map[*steading.Environment]string{p.stored: services, p.claim: tc.spec} {
			if err := yaml.UnmarshalStrict([]byte(spec), &e.Spec); err != nil {
				t.Fatal(err)
			}
		}
		if got := strings.Join(p.replacedContainers(), " "); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
