//go:build long

package up_test

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/test/harness/databases"
	"github.com/steading-dev/steading/test/harness/needs"
)

// A rotation runs the manual's project with a real PostgreSQL server in place of the service db.
type rotation struct {
	*cluster
	server *databases.Server
	values generatedsecrets.Values
}

// variables returns a service's variables as the platform deploys them. A secret gets its value when a deployment first refers to it.
func (r *rotation) variables(service string) (all []string) {
	spec := r.shop().Spec
	for _, variable := range r.values.Missing(generatedsecrets.InFields(spec)) {
		r.values[variable] = generatedsecrets.Generate(variable)
	}
	for _, s := range spec.Services {
		for _, v := range s.Env {
			if s.Name == service {
				all = append(all, v.Name+"="+r.values.Resolve(v.Value))
			}
		}
	}
	return all
}

// shell runs a script with a service's variables. The script can call "kubectl steading exec shop db", which runs its command locally.
func (r *rotation) shell(service, script string) error {
	const functions = `kubectl() { [ "$1 $2 $3 $4 $5" = "steading exec shop db --" ] && shift 5 && PGPASSWORD=$POSTGRES_PASSWORD "$@"; }; `
	cmd := exec.CommandContext(r.t.Context(), "/bin/sh", "-ec", functions+script)
	cmd.Env = slices.Concat(r.server.ClientEnv, []string{"PGHOSTADDR=127.0.0.1"}, r.variables(service))
	out, err := cmd.CombinedOutput()
	r.t.Logf("%s: %s", script, out)
	return err
}

func (r *rotation) applicationConnects() bool {
	return r.shell("web", `psql -w "$DATABASE_URL" -Atc "SELECT 1"`) == nil
}

// deploy runs up, and expects that the application can log in. An application that cannot would crash, and be rolled back.
func (r *rotation) deploy(file string) {
	r.t.Helper()
	r.write(map[string]string{"compose.yaml": file})
	r.wantUpWithoutWarning()
	if !r.applicationConnects() {
		r.t.Fatalf("the application is locked out with this file:\n%s", file)
	}
}

func TestTheManualRotatesThePasswordOfPostgreSQL(t *testing.T) {
	needs.Root(t, "run PostgreSQL")
	page, err := os.ReadFile("../../../docs/use/secrets.md")
	if err != nil {
		t.Fatal(err)
	}
	find := func(pattern string) []string {
		match := regexp.MustCompile(strings.ReplaceAll(pattern, "'", "`")).FindStringSubmatch(string(page))
		if match == nil {
			t.Fatalf("the manual has no text that matches %s", pattern)
		}
		return match[1:]
	}
	const image = "image: ${APP_IMAGE}\n    entrypoint: [run]"
	file := "name: shop\n" + strings.NewReplacer("build: .", image, "image: postgres:17", image).Replace(find(`(?s)'''yaml\n(.*?)'''`)[0])
	r := &rotation{server: databases.Postgres(t), cluster: newCluster(t, map[string]string{"compose.yaml": file}), values: generatedsecrets.Values{}}
	r.wantUpWithoutWarning()
	r.check(r.shell("db", `psql -c "CREATE ROLE postgres LOGIN SUPERUSER PASSWORD '$POSTGRES_PASSWORD'"`))

	r.deploy(file + "      " + find(`1\. Add '(.*?)' to the 'environment' of 'db', and run 'kubectl steading up'`)[0] + "\n")
	r.check(r.shell("db", find(`(?s)2\. .*?'''sh\n(.*?)'''`)[0]))
	if r.applicationConnects() {
		t.Error("the previous password still works")
	}
	renamed := find(`3\. Remove 'NEXT', replace '(\w+)' with '(\w+)' everywhere, and run 'kubectl steading up'`)
	r.deploy(strings.ReplaceAll(file, renamed[0], renamed[1]))
}
