//go:build node && long

package build

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/harness/hosts"
)

func TestImagesAreBuiltAndPushedWithDocker(t *testing.T) {
	progress := func(line string) { t.Log(line) }
	host := must(hosts.StartDocker(t.Context(), progress))
	t.Cleanup(func() { must(0, host.Stop()) })
	must(0, host.Registry.PushBusybox(t.Context(), progress))
	t.Setenv("DOCKER_HOST", host.Socket)
	t.Setenv("DOCKER_CONFIG", t.TempDir())

	base, log := host.Registry.Host()+"/local/busybox:1", &bytes.Buffer{}
	folder := write(t, t.TempDir(), "Dockerfile", "FROM "+base+"\nARG WORD\nCOPY used /used\nRUN echo $WORD >/word\nUSER 1000\n", "used", "1", "src/a", "x")
	r := Recipe{Name: "web", Repository: host.Registry.Host() + "/shop-web", Context: folder, Settings: []string{"--build-arg=WORD=a b"}}
	b := &Builder{Platforms: []string{"linux/" + runtime.GOARCH}, Log: log}
	build := func(r Recipe) string {
		t.Helper()
		log.Reset()
		images, err := b.Build(t.Context(), []Recipe{r})
		if err != nil {
			t.Fatal(err, "\n", log)
		}
		return images[r.Name]
	}
	want := func(image, script, want string) {
		t.Helper()
		out, err := exec.Command("docker", "run", "--rm", "--network=none", image, "sh", "-c", script).Output()
		if got := strings.Join(strings.Fields(string(out)), " "); got != want {
			t.Errorf("%s prints %q, want %q: %v", script, got, want, err)
		}
	}

	first := build(r)
	want(first, "cat /word /used", "a b 1")
	if again := build(r); again != first || !strings.HasPrefix(log.String(), "web | unchanged") {
		t.Errorf("the second time gives %s:\n%s", again, log)
	}
	if write(t, folder, "unused", "1"); build(r) != first {
		t.Error("a file that the Dockerfile does not use changes the image")
	}
	write(t, folder, "used", "2")
	want(build(r), "cat /used", "2")

	must(0, os.Chmod(filepath.Join(folder, "used"), 0o604))
	above := Recipe{
		Name: "above", Repository: r.Repository + "-above", Context: write(t, t.TempDir(), "Dockerfile", "FROM acme/web\nENV ABOVE=yes\n"),
		Bases: []Base{{Recipe: r, Reference: "acme/web"}},
	}
	want(build(above), "echo $ABOVE; stat -c %a /used", "yes 604")

	all := Recipe{Name: "all", Repository: r.Repository + "-all", Context: write(t, t.TempDir(), "Dockerfile", "FROM "+base+"\nCOPY . /app\n", ".env", "A=1", "a", "")}
	want(build(all), "ls -A /app | grep -v ocker", "a")

	must(0, os.Symlink("a", filepath.Join(folder, "src", "link")))
	r.Copies = []Copy{{From: filepath.Join(folder, "src"), To: "/my $app"}, {From: filepath.Join(folder, "used"), To: "/etc/one"}}
	want(build(r), "cd /my*; echo y >>a; touch new && pwd; cat link /etc/one", "/my $app xy 2")
	want(build(Recipe{Name: "plain", Repository: r.Repository, From: base, Copies: r.Copies}), "cat /my*/a", "x")

	b.Platforms, r.Inline = []string{"linux/s390x"}, "FROM "+base+"\nRUN true\n"
	if _, err := b.Build(t.Context(), []Recipe{r}); err == nil || !strings.Contains(err.Error(), "nodes are linux/s390x") {
		t.Errorf("an image of another architecture gives %v", err)
	}

	log.Reset()
	b.Platforms, r.Inline = []string{"linux/" + runtime.GOARCH}, "FROM "+base+"\nRUN echo no such $((6*7)); exit 1\n"
	if _, err := b.Build(t.Context(), []Recipe{r}); err == nil || !strings.Contains(log.String(), "no such 42") {
		t.Errorf("a failing build gives %v:\n%s", err, log)
	}
}
