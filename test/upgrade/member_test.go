//go:build node

package upgrade

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// memberName is the name of a member of globex. It contains characters that must be escaped in the name of the member's Secret.
const memberName = "mia@example.com"

const syncedComposeFile = `name: blog
services:
  web:
    image: IMAGE
    command: [sh, -c, "trap exit TERM; sleep 86400 & wait"]
    environment: {PASSWORD: "${PASSWORD}"}
    volumes: [".:/app"]
`

// A checkout is the scenario of a member's project, with a synced directory, a personal Secret and a backup.
type checkout struct{ dir string }

func (c checkout) create(t *testing.T, release version) {
	image := suite.Registry.Host() + "/local/busybox:1"
	c.write(t, "compose.yaml", strings.ReplaceAll(syncedComposeFile, "IMAGE", image))
	c.write(t, ".env", "PASSWORD=hers\n")
	c.write(t, "post", "first\n")
	c.write(t, "draft", "")
	harness.Change(t, &suite, awaitTenant(t, "globex"), func(x *steading.Tenant) { x.Spec.Members = []steading.Subject{{Kind: "User", Name: memberName}} })
	harness.Eventually(t, "globex takes a member's claims", func(context.Context) error {
		output, code := release.member.Try(t, "plan", "globex/blog", "--image", image, "--cpu", "500m", "--memory", "256Mi")
		if code != 0 {
			return errors.New(output)
		}
		return nil
	})
	c.run(t, release, "up --cpu 500m --memory 256Mi", "created")
	c.inWeb(t, "echo made >/app/upload")
	c.want(t, "draft first made hers")
	release.member.Run(t, "backup", "globex/blog", "--name", "hers")
}

func (c checkout) check(t *testing.T, installed version) {
	c.run(t, installed, "up", "unchanged")
	c.want(t, "draft first made hers")
	installed.member.Want(t, "backups globex/blog", 0, "hers")
}

// change syncs files with this version's plugin. It uses the release's record of sent files, and talks to the release's in-pod agent. The
// member then restores the release's backup.
func (c checkout) change(t *testing.T, ours version) {
	c.write(t, "post", "second\n")
	must(t, os.Remove(filepath.Join(c.dir, "draft")))
	c.run(t, ours, "sync", "post")
	c.want(t, "second made hers")
	ours.member.Run(t, "restore", "globex/blog", "--from", "hers")
	c.want(t, "draft first made hers")
}

func (c checkout) write(t *testing.T, name, content string) {
	t.Helper()
	must(t, os.WriteFile(filepath.Join(c.dir, name), []byte(content), 0o600))
}

func (c checkout) run(t *testing.T, v version, command, result string) {
	t.Helper()
	v.member.Want(t, command+" globex/blog --project-directory "+c.dir, 0, result)
	if t.Failed() {
		t.FailNow()
	}
}

func (checkout) inWeb(t *testing.T, script string) string {
	t.Helper()
	return shell(t, "blog", names.ServiceWorkload("globex", "web"), script)
}

// want expects the environment to contain these words: the draft file's name if it exists, the post, the upload and the password.
func (c checkout) want(t *testing.T, words string) {
	t.Helper()
	suite.WaitFor(t, harness.Environment("globex", "blog"), "ready", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.PausedBy == nil })
	if have := strings.Fields(c.inWeb(t, "cd /app; ls | grep draft || true; cat post upload; echo $PASSWORD")); strings.Join(have, " ") != words {
		t.Errorf("the service has %q, want %q", have, words)
	}
}
