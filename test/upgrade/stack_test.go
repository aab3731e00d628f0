//go:build node

package upgrade

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/harness"
)

// composeFile has four features to test: a bind mount of a missing directory, which becomes a volume, a one-off service that counts its
// runs on that volume, a value that is stored in the Secret, and a secret that the platform generates since v0.8.0.
const composeFile = `name: shop
services:
  migrate:
    image: IMAGE
    command: [sh, -c, "echo migrated >>/data/runs"]
    volumes: ["./data:/data"]
  web:
    image: IMAGE
    command: [sh, -c, "trap exit TERM; httpd -f -p 8080 -h /data & wait"]
    ports: ["8080:8080"]
    environment: {PASSWORD: "${PASSWORD}", GENERATED: "${STEADING_SECRET_KEY:-default}"}
    volumes: ["./data:/data"]
    depends_on: {migrate: {condition: service_completed_successfully}}
`

// A stack is the scenario of a compose project that the owner starts with up, at a URL that requires sign-in.
type stack struct {
	dir   string
	login login
	// generated is the value of the generated secret under the release.
	generated string
}

func (s *stack) create(t *testing.T, release version) {
	file := strings.ReplaceAll(composeFile, "IMAGE", suite.Registry.Host()+"/local/busybox:1")
	if !fromPrevious() {
		file = strings.ReplaceAll(file, "STEADING_SECRET_KEY", "UNSET_KEY")
	}
	must(t, os.WriteFile(filepath.Join(s.dir, "compose.yaml"), []byte(file), 0o600))
	must(t, os.WriteFile(filepath.Join(s.dir, ".env"), []byte("PASSWORD=hunter2\n"), 0o600))
	awaitTenant(t, "globex")
	// Wait for an example environment in the tenant, which shows that the tenant's quota usage has been computed.
	harness.Eventually(t, "globex takes claims", func(ctx context.Context) error { return suite.Reload(ctx, harness.Environment("globex", "web")) })
	s.run(t, release, "up --expose web --access Owners --cpu 500m --memory 256Mi", "created")
	s.inWeb(t, "echo socks >/data/index.html")
	s.generated = s.inWeb(t, "echo $GENERATED")
	if fromPrevious() && !regexp.MustCompile(`^[0-9a-f]{32}\n$`).MatchString(s.generated) {
		t.Fatalf("the generated secret is %q, want 32 hexadecimal digits", s.generated)
	}
	s.wantData(t)
	s.login = signIn(t, release.owner, "shop")
	s.login.wantPage(t, "socks\n")
}

func (s *stack) check(t *testing.T, installed version) {
	if fromPrevious() { // The first up applies the settings that older plugins did not translate.
		s.run(t, installed, "up", "unchanged")
	}
	s.wantData(t)
	s.login.wantPage(t, "socks\n")
}

// change stops and starts the services, which then read the volume and the Secret anew.
func (s *stack) change(t *testing.T, ours version) {
	s.run(t, ours, "down", "stopped")
	s.run(t, ours, "up", "configured")
	awaitChart(t, "globex-shop", ours)
	s.wantData(t)
	s.login.wantPage(t, "socks\n")
}

func (s *stack) run(t *testing.T, v version, command, result string) {
	t.Helper()
	v.owner.Want(t, command+" globex/shop --project-directory "+s.dir, 0, result)
	if t.Failed() {
		t.FailNow()
	}
}

func (s *stack) inWeb(t *testing.T, script string) string {
	t.Helper()
	return shell(t, "shop", names.ServiceWorkload("globex", "web"), script)
}

func (s *stack) wantData(t *testing.T) {
	t.Helper()
	if have, want := s.inWeb(t, "cat /data/runs /data/index.html; echo $PASSWORD; echo $GENERATED"), "migrated\nsocks\nhunter2\n"+s.generated; have != want {
		t.Errorf("the task's runs, the file, the password and the generated secret are %q, want %q", have, want)
	}
}
