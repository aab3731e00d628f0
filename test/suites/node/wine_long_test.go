//go:build node && long

package node

import (
	"context"
	"errors"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/fakes/githost"
	"github.com/steading-dev/steading/test/fakes/windowsgit"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/hosts"
)

// windowsStack mounts a directory, and files whose executable bit differs from what their first line suggests.
const windowsStack = `name: shop
services:
  web:
    image: IMAGE
    init: true
    stop_grace_period: 1s
    user: "0"
    command: [sh, -c, "echo serving; exec httpd -f -p 8080 -h /site"]
    ports: ["8080"]
    env_file: web.env
    volumes: ["./site:/site", "./tool:/tool:ro", "./sourced.sh:/sourced.sh:ro"]
`

const windowsProject = `C:\users\Ada Lovelace\shop`

// A windowsUser runs the Windows plugin in a checkout with the settings of Git for Windows.
type windowsUser struct {
	t      *testing.T
	wine   *hosts.Wine
	gitURL string
}

// TestWindowsPluginUnderWine runs the commands of a developer's day with the plugin for Windows.
func TestWindowsPluginUnderWine(t *testing.T) {
	beginLong(t)
	ada := newWindowsUser(t)
	linux := newSyncedProject(t, "windows")
	linux.write(map[string]string{
		"compose.yaml": strings.ReplaceAll(windowsStack, "IMAGE", pushDev(t, "windows:1", "image")),
		".gitignore":   "*.log\n", "web.env": "NOTE=\"two\nlines\"\n", "tool": "echo tool\n", "sourced.sh": "#!/bin/sh\necho sourced\n",
		"site/page": "one", "site/navbar.js": "bar",
	})
	must(t, os.Chmod(filepath.Join(linux.dir, "tool"), 0o755))
	githost.Git(t, linux.dir, "add", ".")
	githost.Git(t, linux.dir, "commit", "--quiet", "--message=shop")
	checkout := syncedProject{t: t, dir: ada.wine.Local(windowsProject)}
	githost.Git(t, linux.dir, "clone", "--quiet", "--config=core.autocrlf=true", ".", checkout.dir)
	githost.Git(t, checkout.dir, "config", "core.filemode", "false")
	checkout.write(map[string]string{"site/debug.log": "ignored"})

	t.Log("The user signs in with an invitation, and starts the stack.")
	operator := suite.PluginUser(t, "opal", "steading:operators")
	ada.want("login "+strings.TrimSpace(operator.Run(t, "invite", "ada@example.com", "--tenant", "windows", "--role", "owner")), 0, "ada@example.com")
	ada.want("up windows/shop --cpu 1 --memory 512Mi --storage 5Gi", 0, "web Running", "debug.log", "sourced.sh")
	linux.want("shop", "web", "cat /site/page; ls /site", "onenavbar.js page")

	t.Log("exec passes binary data and the exit code.")
	const binary = "\x00\x1a\r\n\n\xff"
	cat := ada.command("exec", "windows/shop", "web", "-i", "--", "sh", "-c", "cat; exit 7")
	cat.Stdin = strings.NewReader(binary)
	if out, _ := cat.Output(); string(out) != binary || cat.ProcessState.ExitCode() != 7 {
		t.Errorf("exec printed %q, and exited with %d", out, cat.ProcessState.ExitCode())
	}

	t.Log("sync --back keeps a file that was renamed only in case.")
	linux.want("shop", "web", "mv /site/navbar.js /site/NavBar.js", "")
	ada.want("sync windows/shop --back", 0, "NavBar.js")
	ada.wantFiles("site", "NavBar.js debug.log page")

	t.Log("cp copies what Windows can store, names the other files, and can be repeated.")
	linux.want("shop", "web", "mkdir /tmp/out; cd /tmp/out; touch Photo.jpg photo.jpg 'why?' zebra; chmod 444 zebra", "")
	for range 2 {
		ada.want(`cp windows/shop:/tmp/out C:\users\Public --service web`, 1, "photo.jpg", "why?")
	}
	ada.wantFiles(`..\..\Public\out`, "Photo.jpg zebra")
	ada.want(`cp site\*.js windows/shop:/tmp/out --service web`, 0)
	linux.want("shop", "web", "cat /tmp/out/NavBar.js", "bar")

	t.Log("The same commit gives the same manifest as on Linux.")
	githost.Git(t, checkout.dir, "clean", "--quiet", "--force", "-x")
	githost.Git(t, checkout.dir, "checkout", "--quiet", ".")
	ada.want("manifest windows/shop -o shop.yaml", 0)
	linux.run("manifest windows/shop -o " + filepath.Join(linux.dir, "shop.yaml"))
	onWindows, err := os.ReadFile(filepath.Join(checkout.dir, "shop.yaml"))
	onLinux, linuxErr := os.ReadFile(filepath.Join(linux.dir, "shop.yaml"))
	if must(t, errors.Join(err, linuxErr)); string(onWindows) != string(onLinux) {
		t.Errorf("Windows wrote:\n%s\nLinux wrote:\n%s", onWindows, onLinux)
	}
	ada.want("manifest -o shop.yaml --check", 0)

	t.Log("A watch sends an edit, and exits after Ctrl-C.")
	watch := startRunningWatch(t, ada.command("up", "windows/shop", "--watch"))
	watch.prints("web | serving")
	checkout.write(map[string]string{"site/page": "two"})
	harness.Eventually(t, "the edit has arrived", func(ctx context.Context) error {
		return linux.owner.Command(ctx, "exec", "shop", "web", "--", "grep", "-q", "two", "/site/page").Run()
	})
	watch.end()
	ada.want("down windows/shop --volumes --yes", 0)
}

func newWindowsUser(t *testing.T) windowsUser {
	t.Helper()
	wine, err := hosts.StartWine(t.Context(), func(line string) { t.Log(line) }, t.TempDir())
	must(t, err)
	t.Cleanup(func() { must(t, wine.Stop(context.WithoutCancel(t.Context()))) })
	for _, command := range []string{"kubectl/cmd/kubectl-steading", "test/fakes/windowsgit/cmd/git"} {
		options := build.Options{BuildFlags: toolchain.BuildFlags()}
		program, err := options.BinaryFor(t.Context(), "github.com/steading-dev/steading/"+command, v1.Platform{OS: "windows", Architecture: "amd64"})
		must(t, err)
		must(t, os.WriteFile(wine.Local(`C:\windows\`+path.Base(command)+".exe"), program, 0o700))
	}
	git := httptest.NewServer(windowsgit.Handler(wine.Local))
	t.Cleanup(git.Close)
	return windowsUser{t, wine, git.URL}
}

func (u windowsUser) command(args ...string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(u.t.Context(), harness.Within)
	u.t.Cleanup(cancel)
	// With a bare name, Wine would run the plugin as a child of start.exe, which does not forward Ctrl-C.
	cmd := u.wine.Command(ctx, windowsProject, append([]string{`C:\windows\kubectl-steading.exe`}, args...)...)
	cmd.Env = append(cmd.Env, windowsgit.URLVariable+"="+u.gitURL)
	return cmd
}

// want runs a command line, split at spaces, and expects the phrases in its output. Another exit code stops the test.
func (u windowsUser) want(line string, code int, phrases ...string) {
	u.t.Helper()
	cmd := u.command(strings.Fields(line)...)
	out, err := cmd.CombinedOutput()
	u.t.Logf("> kubectl-steading %s\n%s", line, out)
	if cmd.ProcessState.ExitCode() != code {
		u.t.Fatalf("got %v, want the exit code %d", err, code)
	}
	for _, phrase := range phrases {
		if !strings.Contains(strings.Join(strings.Fields(string(out)), " "), phrase) {
			u.t.Errorf("the output does not contain %q", phrase)
		}
	}
}

// wantFiles compares the names in a directory, whose path is relative to the project.
func (u windowsUser) wantFiles(dir, want string) {
	u.t.Helper()
	entries, err := os.ReadDir(u.wine.Local(windowsProject + `\` + dir))
	must(u.t, err)
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	if got := strings.Join(names, " "); got != want {
		u.t.Errorf("%s has %q, want %q", dir, got, want)
	}
}
