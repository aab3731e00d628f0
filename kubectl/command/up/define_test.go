package up_test

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
	"github.com/steading-dev/steading/kubectl/command/up"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

const databaseFile = `name: shop
x-any: &any {image: "${APP_IMAGE}", entrypoint: [sleep], command: [infinity], restart: always}
services:
  db: {<<: *any, environment: {LEVEL: "${LEVEL:-1}"}}
  app: {<<: *any, environment: {DATABASE: "${DATABASE}", MODE: live}, depends_on: [db], secrets: [key]}
secrets: {key: {file: key}}
`

func newDatabaseCluster(t *testing.T) *cluster {
	t.Helper()
	c := newCluster(t, map[string]string{
		"compose.yaml": databaseFile, "key": "first", ".env": "DATABASE=orders\nTOKEN=hunter2", "test.env": "DATABASE=scratch",
		"test.yaml": "services: {app: {environment: {DATABASE: scratch, MODE: !reset null}}}",
	})
	c.want("up", "shop: app db")
	return c
}

// variables returns the environment variables of a one-off command in the service app.
func (c *cluster) variables(source compose.Source) []string {
	c.t.Helper()
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	w := applyenv.Writer{Caller: client.New(flags), Streams: terminal.Streams{Err: io.Discard}}
	if err := flags.Parse([]string{"--server", c.server.URL}); err != nil {
		c.t.Fatal(err)
	}
	d, err := up.Define(c.t.Context(), w, containercmd.Need{Files: project.Files{Compose: source}, Service: "app"}, project.Subject{Environment: c.shop(), InFolder: true})
	if err != nil {
		c.t.Fatal(err)
	}
	return d.Variables
}

// command runs run or exec, and returns the request that starts the command, or "" if there was none.
func (c *cluster) command(line string, phrases ...string) string {
	c.t.Helper()
	c.takeRequests()
	c.wantExit(line, 1, phrases...)
	for _, request := range c.takeRequests() {
		if strings.Contains(request, "/exec ") {
			return request
		}
	}
	return ""
}

func TestRunGetsTheVariablesThatTheFilesHaveNow(t *testing.T) {
	c := newDatabaseCluster(t)
	want := func(way string, source compose.Source, variables ...string) {
		t.Helper()
		if got := c.variables(source); !slices.Equal(got, variables) {
			t.Errorf("%s: the command gets %q, want %q", way, got, variables)
		}
	}
	want("unchanged", compose.Source{}, "DATABASE=orders", "MODE=live")
	want("--env-file", compose.Source{EnvFiles: []string{"test.env"}}, "DATABASE=scratch", "MODE=live")
	want("a second file", compose.Source{Files: []string{"compose.yaml", "test.yaml"}}, "MODE", "DATABASE=scratch")
	t.Setenv("DATABASE", "of-shell")
	want("the shell", compose.Source{}, "DATABASE=of-shell", "MODE=live")
	c.write(map[string]string{"compose.yaml": strings.Replace(databaseFile, "${DATABASE}", "edited", 1)})
	want("an edit", compose.Source{}, "DATABASE=edited", "MODE=live")
}

func TestRunPassesItsSettingsAndKeepsTheirValuesOutOfTheAuditLog(t *testing.T) {
	c := newDatabaseCluster(t)
	c.write(map[string]string{"other.yaml": "services: {app: {working_dir: /elsewhere, entrypoint: [wrapper]}}"})
	for line, want := range map[string][]string{
		"run -f compose.yaml -f other.yaml app -- true": {"DATABASE", "/elsewhere", "wrapper"},
		"run --env-from-file .env app -- true":          {"TOKEN"},
		"run -e TOKEN app -- true":                      {"TOKEN"},
		"exec -e TOKEN app -- true":                     {"TOKEN"},
		"exec -e TOKEN acme/shop app -- true":           {"TOKEN"},
	} {
		request := c.command(line)
		missing := slices.ContainsFunc(want, func(word string) bool { return !strings.Contains(request, word) })
		if missing || strings.Contains(request, "orders") || strings.Contains(request, "hunter2") {
			t.Errorf("%s: want %q, and no value, in %s", line, want, request)
		}
	}
}

func TestRunDoesNotRunWithASettingThatItCannotApply(t *testing.T) {
	c := newDatabaseCluster(t)
	for override, want := range map[string]string{
		"app: {image: other}":                               "app differs from the last \"up\" in these settings: image",
		"app: {tmpfs: [/data]}":                             "app differs from the last \"up\" in these settings: volumes",
		"app: {extra_hosts: [db=10.0.0.1]}":                 "settings: extra_hosts",
		"app: {privileged: true}":                           "privileged of service app is refused",
		"app: {env_file: missing.env}":                      "missing.env not found",
		"db: {environment: {LEVEL: 2}}":                     "db differs from the last \"up\" in these settings: environment, and app depends on it",
		"app: {depends_on: [cache]}, cache: {image: cache}": "the environment does not have cache",
	} {
		c.write(map[string]string{"other.yaml": "services: {" + override + "}"})
		if request := c.command("run -f compose.yaml -f other.yaml app -- true", "the command has not run", want); request != "" {
			t.Errorf("%s: the command has run", override)
		}
	}
	if c.command("run --env-file missing.env acme/shop app -- true", "missing.env") != "" {
		t.Error("the command has run without its --env-file")
	}

	t.Setenv("LEVEL", "2")
	if c.command("run app -- true", "db differs") != "" || c.command("run --no-deps app -- true") == "" {
		t.Error("a changed dependency has to stop the command, except with --no-deps")
	}
	c.write(map[string]string{"key": "second"})
	if c.command("run --no-deps app -- true", "settings: a mounted file") != "" {
		t.Error("the command has run with the earlier secret")
	}
	if c.command("run acme/shop app -- true", "gets the settings of the last \"up\"") == "" {
		t.Error("the command has not run in the named environment")
	}
}

func TestRunAcceptsAnImageThatUpWasGiven(t *testing.T) {
	c := newDatabaseCluster(t)
	c.want("up --image app=released:1", "shop: app db")
	if c.command("run app -- true") == "" {
		t.Error("the command has not run")
	}
}

func TestRunAcceptsAnImageThatHasABindMountAsALayer(t *testing.T) {
	file := strings.Replace(databaseFile, "restart: always", "restart: always, volumes: ['.:/app']", 1)
	c := newCluster(t, map[string]string{"compose.yaml": file, "key": "first", ".env": "DATABASE=orders"})
	c.want("up --no-sync --image app=layered:1 --image db=layered:2", "shop: app db")
	c.edit(func(e *steading.Environment) { delete(e.Annotations, names.AnnotationComposeSources) })
	if c.command("run app -- true") == "" {
		t.Error("the command has not run without a record of the sources")
	}
	c.wantExit("up --no-sync --no-build", 0)
	if c.command("run app -- true") == "" {
		t.Error("the command has not run")
	}
	t.Setenv("APP_IMAGE", "other")
	if c.command("run app -- true", "app differs from the last \"up\" in these settings: image") != "" {
		t.Error("the command has run in the earlier image")
	}
}

func TestAMissingEnvFileStopsOnlyItsService(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": strings.Replace(stackFile, "worker: {", "worker: {env_file: worker.env, ", 1)})
	c.wantExit("up --dry-run=client", 1, "env_file of worker", "worker.env not found")
	c.want("up web", "shop: db web")
	for _, line := range []string{"ps", "logs web", "down"} {
		c.wantExit(line, 0)
	}
	c.want("up web", "shop: db web")
	if c.command("exec web -- true") == "" || c.command("run web -- true") == "" {
		t.Error("the command has not run")
	}
	c.write(map[string]string{"compose.yaml": "services: {web: {imgae: x}}"})
	c.wantExit("logs web", 1, "imgae")
}
