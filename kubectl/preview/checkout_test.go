//go:build unix

package preview

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/forge"
)

// history makes a repository whose pull request tries to get at the job's file $PRIVATE and at its variable of that name.
const history = `
git init -q -b main . && git config user.name ada && git config user.email ada@example.com
mkdir web conf keys
cat >compose.yaml <<'END'
include: [more.yaml]
services:
  web:
    build: web
    ports: ["8080:80"]
    env_file: web.env
    environment: {FROM_DOTENV: $FROM_DOTENV}
    volumes: ["./conf/site.conf:/site.conf:ro", "./conf/other.conf:/other.conf:ro"]
    secrets: [key]
secrets: {key: {file: keys/key}}
END
echo 'services: {db: {image: postgres, ports: ["5432:5432"]}}' >more.yaml
echo FROM_DOTENV=main >.env; echo FROM_FILE=main >web.env
for file in conf/site.conf conf/other.conf keys/key web/Dockerfile; do echo main >$file; done
git add -A && git commit -qm main

git checkout -qb change
echo 'services: {web: {image: other}}' >compose.override.yaml
echo "services: {db: {image: postgres, env_file: $PRIVATE}}" >more.yaml
echo 'FROM_DOTENV=$PRIVATE' >.env; echo 'FROM_FILE=$PRIVATE' >web.env
echo change >conf/site.conf
rm -r keys; ln -s "$(dirname "$PRIVATE")" keys
ln -sf "$PRIVATE" conf/other.conf
ln -s ../../../../../../../../../../.."$PRIVATE" web/hop; ln -sf hop web/Dockerfile
ln -s ../conf/site.conf web/inside; ln -s absent web/dangling
echo '* filter=job' >.gitattributes
git add -A && git commit -qm change
git rev-parse HEAD; git checkout -q main
`

func TestAPullRequestGivesOnlySource(t *testing.T) {
	origin, job := t.TempDir(), t.TempDir()
	t.Setenv("PRIVATE", filepath.Join(job, "key"))
	must(t, os.WriteFile(filepath.Join(job, "key"), []byte("STOLEN=private"), 0o600))
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", history)
	cmd.Dir = origin
	cmd.Env = append(os.Environ(), withoutSettings...)
	out, err := cmd.Output()
	must(t, err)
	commit := strings.TrimSpace(string(out))
	must(t, os.WriteFile(filepath.Join(job, "gitconfig"), []byte("[filter \"job\"]\nsmudge = echo private\n"), 0o600))
	t.Setenv("GIT_CONFIG_GLOBAL", filepath.Join(job, "gitconfig"))
	// The job's variables have a setting without which the fetch fails, as a pool's CA is.
	t.Setenv("GIT_CONFIG_COUNT", "1")
	t.Setenv("GIT_CONFIG_KEY_0", "url.file://"+origin+".insteadOf")
	t.Setenv("GIT_CONFIG_VALUE_0", "file:///forge")

	c, err := fetch(t.Context(), t.TempDir(), "shop", forge.Remote{URL: "file:///forge"}, "", commit)
	must(t, err)
	p, err := c.readTrusted(t.Context(), compose.Source{})
	must(t, err)
	removed, err := c.switchTo(t.Context(), commit, p.Compose.NamedFiles())
	must(t, err)
	p.Compose.SortBinds(t.Context())

	if want := []string{"conf/other.conf", "web/Dockerfile", "web/hop"}; !slices.Equal(removed, want) {
		t.Errorf("removed %q, want %q", removed, want)
	}
	if exposed := (&Options{}).exposed(p); p.Name != "shop" || !slices.Equal(exposed, []string{"web:80"}) {
		t.Errorf("the project %s exposes %q", p.Name, exposed)
	}
	stack := compose.Translate(p.Compose, compose.Options{Tenant: "acme", Name: "shop-pr-7", Images: map[string]string{"web": "built"}})
	var values []string
	for _, value := range stack.Secret {
		values = append(values, strings.TrimSpace(string(value)))
	}
	slices.Sort(values)
	if want := []string{"change", "main", "main", "main"}; !slices.Equal(values, want) {
		t.Errorf("the Secret has %q, want the pull request's mount, and the key and two variables of main: %+v", stack.Secret, stack.Report)
	}

	_, err = c.readTrusted(t.Context(), compose.Source{Files: []string{"../../git/HEAD"}})
	if err == nil || !strings.Contains(err.Error(), "from the top of the repository") {
		t.Errorf("a file outside the checkout gives %v", err)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
