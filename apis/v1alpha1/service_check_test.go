package v1alpha1

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestServiceProblems(t *testing.T) {
	for spec, want := range map[string]string{
		`{services: [{name: a, aliases: [A, a_1]}, {name: b, dependsOn: [{service: a}]}], runtime: {home: {size: 3Gi}}}`:                        "",
		`{services: [{name: a, dependsOn: [{service: devops}]}], runtime: {image: node, aliases: [app]}}`:                                       "",
		`{services: [{name: a, dependsOn: [{service: devops}]}]}`:                                                                               "dependency devops is not a service",
		`{services: [{name: a, dependsOn: [{service: a}]}]}`:                                                                                    "dependency cycle (a, a)",
		`{services: [{name: a, dependsOn: [{service: b}]}, {name: b, dependsOn: [{service: c}]}, {name: c, dependsOn: [{service: b}]}]}`:        "(b, c, b)",
		`{services: [{name: a, dependsOn: [{service: b, until: Completed}]}, {name: b}]}`:                                                       "b keeps running, so it never becomes Completed",
		`{services: [{name: a, dependsOn: [{service: b, until: Healthy}]}, {name: b, once: true}]}`:                                             "use 'until: Completed'",
		`{services: [{name: a, aliases: [B]}, {name: b}]}`:                                                                                      "service a: b already uses the hostname B",
		`{services: [{name: a, aliases: [steading-gate-x]}]}`:                                                                                   "is reserved by the platform",
		`{services: [{name: acme-b}, {name: b, ports: [80]}]}`:                                                                                  "the name acme-b is reserved by the platform",
		`{services: [{name: db}], components: [{name: db}]}`:                                                                                    "has the same name",
		`{services: [{name: a, localhost: [b]}, {name: b}]}`:                                                                                    "not a service with ports",
		`{services: [{name: a, ports: [80], localhost: [b]}, {name: b, ports: [80]}]}`:                                                          "port 80 of b is already in use",
		`{services: [{name: a, mounts: [{path: /a, volume: v}]}]}`:                                                                              "there is no volume v",
		`{services: [{name: a, mounts: [{path: /a, source: .}]}]}`:                                                                              "set spec.repository",
		`{services: [{name: a, mounts: [{path: /a, source: ../x}]}], repository: {url: x}}`:                                                     "is outside its volume or repository",
		`{services: [{name: a, files: [{path: /.steading/bin/agent}]}]}`:                                                                        "nothing can be mounted at",
		`{services: [{name: a, env: [{name: STEADING_X}]}]}`:                                                                                    "rename STEADING_X",
		`{services: [{name: a, env: [{name: STEADING_GROUP_1, from: {key: a}}]}]}`:                                                              "",
		`{services: [{name: a, env: [{name: STEADING_GROUP_1}]}]}`:                                                                              "rename STEADING_GROUP_1",
		`{runtime: {image: node, env: [{name: STEADING_GROUP_1, from: {key: a}}]}}`:                                                             "rename STEADING_GROUP_1",
		`{services: [{name: a, stores: [{name: s}]}]}`:                                                                                          "needs its data on a volume",
		`{services: [{name: a, stores: [{name: s}], mounts: [{path: /v, volume: v}, {path: /w, volume: w}]}], volumes: [{name: v}, {name: w}]}`: "one or more of v, w",
		`{services: [{name: a}], runtime: {command: [sh]}}`:                                                                                     "nothing would run",
		`{services: [{name: a}], docker: {enabled: true}}`:                                                                                      "needs a runtime",
		`{runtime: {image: node, aliases: [app]}}`:                                                                                              "need spec.services",
		`{services: [{name: a, args: [` + strings.Repeat("x", MostServiceBytes) + `]}]}`:                                                        "the limit is 256",
	} {
		var s EnvironmentSpec
		if err := yaml.UnmarshalStrict([]byte(spec), &s); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(s.ServiceProblems("acme"), "; "); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%.200s: %q, want %q", spec, got, want)
		}
	}
}
