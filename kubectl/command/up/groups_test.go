package up_test

import (
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/variablegroup"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

const groupsFile = `name: shop
x-any: &any {image: "${APP_IMAGE}", entrypoint: [sleep], command: [infinity], restart: always}
services:
  app: {<<: *any, env_file: [shared.env, app.env], depends_on: [db]}
  db: {<<: *any, env_file: [shared.env], healthcheck: {test: [CMD-SHELL, "ping $$SETTING_000"]}}
`

func envFile(variables int) string {
	var text strings.Builder
	for i := range variables {
		fmt.Fprintf(&text, "SETTING_%03d=%040[1]d\n", i)
	}
	return text.String()
}

func newGroupsCluster(t *testing.T) *cluster {
	t.Helper()
	return newCluster(t, map[string]string{"compose.yaml": groupsFile, "shared.env": envFile(20), "app.env": "OWN=1"})
}

// entries returns the names in a service's env, with "group" for a group.
func (c *cluster) entries(service int) (all []string) {
	for _, v := range c.shop().Spec.Services[service].Env {
		if v.IsGroup() {
			v.Name = "group"
		}
		all = append(all, v.Name)
	}
	return all
}

func (c *cluster) wantSameServices(line string) {
	c.t.Helper()
	before := c.shop().Spec.Services
	c.wantExit(line, 0)
	if diff := cmp.Diff(before, c.shop().Spec.Services); diff != "" {
		c.t.Errorf("%s changes the services: %s", line, diff)
	}
}

// forbidReadingSecrets makes the caller a member, and accepts each replacement of a Secret.
func (c *cluster) forbidReadingSecrets() {
	c.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		isSecret := path.Base(path.Dir(r.URL.Path)) == "secrets"
		switch {
		case isSecret && r.Method == http.MethodGet:
			w.WriteHeader(http.StatusForbidden)
		case isSecret:
			_, _ = io.WriteString(w, "{}")
		case path.Base(r.URL.Path) == "selfsubjectaccessreviews":
			body, _ := io.ReadAll(r.Body)
			_, _ = fmt.Fprintf(w, `{"status": {"allowed": %t}}`, !strings.Contains(string(body), "deletecollection"))
		default:
			return false
		}
		return true
	}
}

func TestManyVariablesShareOneEntry(t *testing.T) {
	c := newGroupsCluster(t)
	c.want("up", "shop: app db")
	if app, db := c.entries(0), c.entries(1); !slices.Equal(app, []string{"group"}) || !slices.Equal(db, []string{"SETTING_000", "group"}) {
		t.Errorf("app has %q and db has %q, want single entries only for the variables that a command mentions", app, db)
	}
	c.wantSameServices("up")
	c.write(map[string]string{"app.env": "OWN=2"})
	c.wantExit("up", 0, "This changes and restarts app environment")
	data := c.secrets["shop.compose"].Data
	_, values := variablegroup.Expand(c.shop().Spec.Services[0].Env, func(from steading.KeyReference) []byte { return data[from.Key] })
	if len(values) != 21 || string(values["OWN"]) != "2" {
		t.Errorf("app gets %q", values)
	}
	for key := range data {
		if strings.HasSuffix(key, "env.app.OWN") {
			t.Errorf("the Secret also has the key %s for a grouped variable", key)
		}
	}
}

func TestOnlyAChangedServiceIsGrouped(t *testing.T) {
	c := newGroupsCluster(t)
	c.want("up", "shop: app db")
	// Restore the claim and the Secret of a release without groups.
	data := c.secrets["shop.compose"].Data
	c.edit(func(e *steading.Environment) {
		for i, s := range e.Spec.Services {
			env, values := variablegroup.Expand(s.Env, func(from steading.KeyReference) []byte { return data[from.Key] })
			for j, v := range env {
				if value, isGrouped := values[v.Name]; isGrouped {
					env[j].From = &steading.KeyReference{VariablesFrom: v.From.VariablesFrom, Key: "env." + s.Name + "." + v.Name}
					data[env[j].From.Key] = value
				}
			}
			e.Spec.Services[i].Env = env
		}
	})
	c.wantSameServices("up")
	c.write(map[string]string{"app.env": "OWN=2"})
	c.wantExit("up", 0, "This changes and restarts app")
	if app, db := c.entries(0), c.entries(1); len(app) != 1 || len(db) != 20 {
		t.Errorf("app has %q and db has %q, want a group only for app", app, db)
	}
}

func TestSixtyServicesMayShareAHundredVariables(t *testing.T) {
	file := []byte("name: shop\nservices:\n")
	for i := range 60 {
		file = fmt.Appendf(file, "  s%d: {image: \"${APP_IMAGE}\", env_file: shared.env}\n", i)
	}
	newCluster(t, map[string]string{"compose.yaml": string(file), "shared.env": envFile(100)}).wantExit("up", 0, "created")
}

func TestAClaimForGitHasNoGroups(t *testing.T) {
	newGroupsCluster(t).wantExit("up --dry-run=client -o yaml", 0, "key: env.app.SETTING_019")
}

func TestRunComparesGroupedVariables(t *testing.T) {
	c := newGroupsCluster(t)
	c.want("up", "shop: app db")
	c.write(map[string]string{"app.env": ""})
	if got := c.variables(compose.Source{}); len(got) != 21 || got[0] != "OWN" {
		t.Errorf("the command gets %q, want the shared variables, and OWN unset", got)
	}
	c.write(map[string]string{"shared.env": envFile(20) + "SETTING_019=other"})
	c.wantExit("run app -- true", 1, `db differs from the last "up" in these settings: environment`)
}

func TestAMemberLosesNoGroupedVariables(t *testing.T) {
	c := newGroupsCluster(t)
	c.forbidReadingSecrets()
	c.wantExit("up shop", 0, "created")
	c.edit(func(e *steading.Environment) { e.Spec.Person = "ada" })
	if got := c.variables(compose.Source{}); len(got) != 21 {
		t.Errorf("a one-off command gets %q, want all variables", got)
	}
	c.write(map[string]string{"app.env": ""})
	c.wantExit("run app -- true", 1, `app differs from the last "up" in these settings: environment`)
	c.wantExit("up shop db", 1, "app uses secret values that the project's files no longer provide")
	c.wantExit("up shop", 0, "This changes and restarts app")
}
