package names

import (
	"regexp"
	"strings"
	"testing"

	"github.com/distribution/reference"
)

func TestBuilderAndRepositoryNamesAreUnique(t *testing.T) {
	builders, repositories := map[string]bool{}, map[string]bool{BuiltImage("example.com/acme", "acme", "devops"): true}
	scoped := regexp.MustCompile(`^([a-z0-9]+(-[a-z0-9]+)*)?$`)
	for _, person := range []string{"ada@example.com", "ada@example.org", "oidc:Ada", "system:serviceaccount:ci:x", "日本", strings.Repeat("a-", 200)} {
		for _, words := range [][]string{nil, {"web"}, {"Shop", "pr", "1"}, {"shop", "pr", "1"}, {"_"}, {strings.Repeat("x-", 90)}} {
			scope := BuilderScope(words...)
			if !scoped.MatchString(scope) || len(scope) > 63 {
				t.Errorf("%q is no scope", scope)
			}
			name := Builder(person, scope)
			if builders[name] || len(name) > 42 || !scoped.MatchString(name) {
				t.Errorf("builder %q is taken, or no name of an environment", name)
			}
			builders[name] = true
			for _, image := range []string{"web", "web-web"} {
				repository := BuilderRepository("example.com/acme", "acme", person, scope, image)
				if _, err := reference.ParseNamed(repository); err != nil || repositories[repository] {
					t.Errorf("repository %s is taken, or wrong: %v", repository, err)
				}
				repositories[repository] = true
			}
		}
	}
}
