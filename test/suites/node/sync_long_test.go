//go:build node && long

package node

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/githost"
	"github.com/steading-dev/steading/test/harness"
)

// syncedStack is a compose file with a one-off service and a server that both mount the project. The server runs as a user who owns no
// files. The image has files in /home/dev and /data.
const syncedStack = `name: day
x-image: &image {image: IMAGE, init: true, stop_grace_period: 1s}
services:
  migrate:
    <<: *image
    command: [sh, -c, "cat /app/db/schema >>/app/runs"]
    volumes: [".:/app"]
  web:
    <<: *image
    user: "1234"
    command: [sh, /home/serve]
    ports: ["8080"]
    volumes: ["./site:/home", /home/dev, "./app.db:/srv/app.db", ".:/project:ro"]
    depends_on: {migrate: {condition: service_completed_successfully}}
  tool:
    <<: *image
    command: [sh, -c, "echo started with $$(cat /data/conf/level); exec sleep 9999"]
    develop:
      watch:
      - {action: sync+exec, path: ./tool, target: /data, ignore: [conf], exec: {command: [sh, -c, "echo reloaded $$(cat /data/code)"]}}
      - {action: sync+restart, path: ./tool/conf, target: /data/conf}
`

const serve = "echo serving; httpd -p 8080 -h /home; while test ! -e /home/broken; do sleep 1; done; echo broken; exit 1"

// A syncedProject holds a checkout, and the user who works in it.
type syncedProject struct {
	t     *testing.T
	dir   string
	owner harness.PluginUser
}

func newSyncedProject(t *testing.T, tenant string) syncedProject {
	t.Helper()
	suite.NewTenant(t, tenant, steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: tenant + "-owner"}}})
	p := syncedProject{t, t.TempDir(), suite.PluginUser(t, tenant+"-owner")}
	t.Setenv("XDG_CACHE_HOME", t.TempDir()) // Set this after building the plugin: Go's cache is there too.
	githost.Git(t, p.dir, "init", "--quiet")
	return p
}

func (p syncedProject) write(files map[string]string) {
	for name, content := range files {
		must(p.t, os.MkdirAll(filepath.Dir(filepath.Join(p.dir, name)), 0o755))
		must(p.t, os.WriteFile(filepath.Join(p.dir, name), []byte(content), 0o644))
	}
}

// run runs a plugin command. It stops the test if the command fails, because each step depends on the previous one.
func (p syncedProject) run(line string, phrases ...string) string {
	p.t.Helper()
	out := p.owner.Want(p.t, line+" --project-directory "+p.dir, 0, phrases...)
	if p.t.Failed() {
		p.t.FailNow()
	}
	return out
}

func (p syncedProject) want(environment, service, script, output string) {
	p.t.Helper()
	if got := p.owner.Run(p.t, "exec", environment, service, "--", "sh", "-c", script); strings.Join(strings.Fields(got), " ") != output {
		p.t.Errorf("%s in %s printed %q, want %q", script, service, got, output)
	}
}

func TestSync(t *testing.T) {
	beginLong(t)
	p := newSyncedProject(t, "synced")
	p.write(map[string]string{
		"compose.yaml": strings.ReplaceAll(syncedStack, "IMAGE", pushDev(t, "synced:1", "image")), ".gitignore": "vendor\nruns\n", "vendor/lib": "library",
		"db/schema": "1", "site/serve": serve, "site/page": "one", "app.db": "", "tool/code": "a", "tool/conf/level": "low",
	})

	p.run("up --cpu 1 --memory 512Mi --storage 5Gi", "left out vendor, since git ignores it", "✓ web Running")
	p.want("day", "web", "cat /project/runs /home/page /home/dev/tool; ls /project/vendor; touch /project/x || echo ' read-only'", "1oneimage read-only")
	p.want("day", "tool", "cat /data/seed /data/code", "imagea")

	t.Log("A sync replaces no pod, and runs no task.")
	p.want("day", "web", "touch /dev/shm/same; echo made >/home/upload; echo row >/srv/app.db; echo theirs >/home/page", "")
	p.write(map[string]string{"site/page": "two", "db/schema": "2"})
	p.run("sync --send-ignored", "site/page.steading-conflict", "restart synced/day migrate", "Created in the environment: site/upload", "Changed in the environment: app.db")
	p.want("day", "web", "cat /dev/shm/same /project/runs /home/page /project/vendor/lib", "1twolibrary")
	p.run("sync --back", "Fetched app.db Fetched site/upload")
	if made, err := os.ReadFile(filepath.Join(p.dir, "site/upload")); string(made) != "made\n" {
		t.Errorf("site/upload is %q: %v", made, err)
	}

	t.Log("Up runs the new code, also after a stop.")
	p.run("up", "configured")
	p.want("day", "web", "cat /project/runs; ls /dev/shm; echo kept >>/srv/app.db; echo kept >/home/state", "12")
	p.run("up", "unchanged")
	p.run("down")
	p.write(map[string]string{"db/schema": "3"})
	p.run("up")
	p.want("day", "web", "cat /project/runs /srv/app.db /home/state", "123row kept kept")

	p.watch()

	t.Log("A clone has the files, and the record of what was sent.")
	p.owner.Want(t, "clone day copy", 0)
	p.run("down --volumes --yes")
	p.write(map[string]string{"site/page": "cloned"})
	if out := p.run("sync copy", "Sent site/page ("); strings.Contains(out, "conflict") {
		t.Error("the clone does not know what was sent")
	}
	p.want("copy", "web", "cat /home/page /home/state /srv/app.db /project/vendor/lib", "clonedkept row kept library")
	p.run("down copy --volumes --yes")
}

// watch edits, breaks and fixes the project while up --watch runs.
func (p syncedProject) watch() {
	t, w := p.t, p.startWatch("")
	w.prints("web | serving")
	address := regexp.MustCompile(`web:8080 +(http://\S+)`).FindStringSubmatch(w.printed())[1]
	serves := func(page string) {
		t.Helper()
		p.write(map[string]string{"site/page": page})
		harness.Eventually(t, "localhost answers "+page, func(context.Context) error {
			answer, err := http.Get(address + "/page")
			if err != nil {
				return err
			}
			defer answer.Body.Close() //nolint:errcheck // A close error does not matter after reading.
			if got, _ := io.ReadAll(answer.Body); string(got) != page {
				return fmt.Errorf("it answers %q", got)
			}
			return nil
		})
	}
	serves("watched")

	p.write(map[string]string{"tool/code": "b"})
	w.prints("reloaded b")
	p.write(map[string]string{"tool/conf/level": "high"})
	w.prints("tool | started with high")
	p.want("day", "tool", "cat /data/code", "b")

	p.write(map[string]string{"site/broken": ""})
	suite.WaitFor(t, harness.Environment("synced", "day"), "sees the crash", func(e *steading.Environment) bool {
		return strings.Contains(harness.Describe(e), "service web: the container keeps crashing")
	})
	must(t, os.Remove(filepath.Join(p.dir, "site/broken")))
	serves("mended")
	w.prints("web | broken")

	w.end()
	suite.WaitFor(t, harness.Environment("synced", "day"), "runs again", harness.Ready)
}

// A runningWatch is up --watch in the background.
type runningWatch struct {
	t   *testing.T
	cmd *exec.Cmd
	log string
}

func (p syncedProject) startWatch(flags string) runningWatch {
	cmd := p.owner.Command(p.t.Context(), strings.Fields("up --watch "+flags)...)
	cmd.Dir = p.dir
	return startRunningWatch(p.t, cmd)
}

func startRunningWatch(t *testing.T, cmd *exec.Cmd) runningWatch {
	t.Helper()
	w := runningWatch{t, cmd, filepath.Join(t.TempDir(), "log")}
	out, err := os.Create(w.log)
	must(t, err)
	w.cmd.Stdout, w.cmd.Stderr = out, out
	must(t, w.cmd.Start())
	must(t, out.Close())
	t.Cleanup(func() { t.Log(w.printed()) })
	return w
}

func (w runningWatch) printed() string {
	text, _ := os.ReadFile(w.log)
	return string(text)
}

func (w runningWatch) prints(phrase string) {
	w.t.Helper()
	harness.Eventually(w.t, "the watch prints "+phrase, func(context.Context) error {
		if !strings.Contains(strings.Join(strings.Fields(w.printed()), " "), phrase) {
			return fmt.Errorf("it has printed:\n%s", w.printed())
		}
		return nil
	})
}

// end stops the watch with Ctrl-C.
func (w runningWatch) end() {
	must(w.t, w.cmd.Process.Signal(os.Interrupt))
	must(w.t, w.cmd.Wait())
}
