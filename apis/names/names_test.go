package names

import (
	"strings"
	"testing"
)

// TestComponentsAndEnvironmentsShareNoName checks that the Release of a component never has the same name as the Release of a runtime,
// because all Releases share one namespace. Environment and component names may contain hyphens, so a hyphen cannot serve as the separator.
func TestComponentsAndEnvironmentsShareNoName(t *testing.T) {
	parts := []string{"a", "b", "a-b", "b-a", "a-b-a", "db", "dev", "dev-db", "db-dev"}
	owner := map[string]string{}
	claim := func(name, who string) {
		if other, taken := owner[name]; taken {
			t.Errorf("%s is the name of %s and of %s", name, other, who)
		}
		owner[name] = who
	}
	for _, tenant := range []string{"acme", "acmedev"} {
		for _, environment := range parts {
			claim(Environment(tenant, environment), "environment "+tenant+"/"+environment)
			for _, component := range parts {
				claim(Component(tenant, environment, component), "component "+tenant+"/"+environment+"/"+component)
			}
		}
	}
}

// TestLongestNamesFit checks that Kubernetes and Helm accept the longest names that the schemas and policies allow.
func TestLongestNamesFit(t *testing.T) {
	tenant, environment, component := strings.Repeat("t", 20), strings.Repeat("e", 42), strings.Repeat("c", 30)
	for what, tc := range map[string]struct {
		name string
		most int
	}{
		"Namespace":    {EnvironmentNamespace(tenant, environment), 63},
		"Release":      {Component(tenant, environment, component), 253},
		"RoleBinding":  {ValuesReader(environment, component), 253},
		"Helm release": {ComponentRelease(tenant, component), 53},
	} {
		if len(tc.name) > tc.most {
			t.Errorf("%s %s has %d characters, %d are allowed", what, tc.name, len(tc.name), tc.most)
		}
	}
}
