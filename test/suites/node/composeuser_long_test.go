//go:build node && long

package node

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// A composeUser is the owner of a tenant who runs a compose file as the environment shop.
type composeUser struct {
	harness.PluginUser
	t    *testing.T
	file string
}

func newComposeUser(t *testing.T, tenant string) composeUser {
	t.Helper()
	suite.NewTenant(t, tenant, steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: tenant + "-owner"}}})
	return composeUser{PluginUser: suite.PluginUser(t, tenant+"-owner"), t: t, file: filepath.Join(t.TempDir(), "compose.yaml")}
}

// up runs kubectl steading up with the given compose services. They can use the YAML alias *idle, a BusyBox container that only waits.
func (p composeUser) up(services string, code int, phrases ...string) {
	p.t.Helper()
	const head = "name: shop\nx-idle: &idle {image: '%s/local/busybox:1', command: [sleep, '9999'], stop_grace_period: 1s}\nvolumes: {data: {}, new: {}}\nservices:\n"
	if err := os.WriteFile(p.file, []byte(fmt.Sprintf(head, suite.Registry.Host())+services), 0o600); err != nil {
		p.t.Fatal(err)
	}
	p.Want(p.t, "up -f "+p.file+" --cpu 400m --memory 512Mi --storage 8Gi", code, phrases...)
}

// says waits until a script in a service prints these words.
func (p composeUser) says(service, script, want string) {
	p.t.Helper()
	p.shows(want, true, "exec", "shop", service, "--", "sh", "-c", script)
}

func (p composeUser) shows(want string, exactly bool, args ...string) {
	p.t.Helper()
	harness.Eventually(p.t, strings.Join(args, " ")+" prints "+want, func(context.Context) error {
		out, _ := p.Try(p.t, args...)
		out = strings.Join(strings.Fields(out), " ")
		if out == want || !exactly && strings.Contains(out, want) {
			return nil
		}
		return fmt.Errorf("it prints %q", out)
	})
}

func (p composeUser) down() { p.Want(p.t, "down -f "+p.file+" --volumes --yes", 0) }

// prompt is a compose service that responds to each line of its input, as a debugger does.
const prompt = `
  prompt: {<<: *idle, stdin_open: true, tty: true, command: [sh, -c, 'while read -r line; do echo "$$line is 42"; done; sleep 9999']}`

// converse starts a command that attaches to the service in [prompt], and returns the command's input once the service has responded.
func converse(t *testing.T, attach *exec.Cmd) io.Writer {
	t.Helper()
	screen, err := os.Create(filepath.Join(t.TempDir(), "screen"))
	must(t, err)
	defer screen.Close() //nolint:errcheck // The command has its own file descriptor.
	attach.Stdout, attach.Stderr = screen, screen
	keyboard, err := attach.StdinPipe()
	must(t, err)
	must(t, attach.Start())
	harness.Eventually(t, "the prompt answers", func(context.Context) error {
		shown, err := os.ReadFile(screen.Name())
		if err != nil || strings.Contains(string(shown), "total is 42") {
			return err
		}
		// Repeat the input, because a response can be lost while the command attaches.
		if _, err := io.WriteString(keyboard, "total\n"); err != nil {
			t.Fatalf("attach has ended: %s", shown)
		}
		return fmt.Errorf("it shows %q", shown)
	})
	return keyboard
}

// aTaskStaysFinished checks that a service that exits stays finished, accepts a one-off command, and runs again when restarted. With a second
// service it tests attach, exec as another user, stop and start.
func aTaskStaysFinished(t *testing.T) {
	p := newComposeUser(t, "tasks")
	p.up(`  flyway: {<<: *idle, command: [sh, -c, 'echo row | tee -a /data/rows'], volumes: ["data:/data"]}`+prompt, 0)
	p.shows("flyway Completed", false, "ps", "shop")
	p.shows("row", true, "logs", "shop", "flyway")
	p.Want(t, "run shop flyway -- test -e /nothing", 1)
	p.says("flyway", "cat /data/rows", "row")
	p.Want(t, "restart shop flyway", 0, "restarted flyway")
	p.says("flyway", "cat /data/rows", "row row")

	attach := p.Command(t.Context(), "attach", "shop", "prompt")
	_, err := io.WriteString(converse(t, attach), "\x10\x11") // Ctrl-P, Ctrl-Q detaches.
	must(t, err)
	must(t, attach.Wait())
	p.shows("1234 56 /tmp hello", true, "exec", "shop", "prompt", "-u", "1234:56", "-w", "/tmp", "-e", "WORD=hello", "--", "sh", "-c", "id -u; id -g; pwd; echo $WORD")
	p.Want(t, "stop shop prompt", 0, "stopped prompt")
	p.shows("service prompt is stopped", false, "exec", "shop", "prompt", "--", "true")
	p.says("flyway", "cat /data/rows", "row row")
	p.Want(t, "start shop prompt", 0, "started prompt")
	p.says("prompt", "echo back", "back")
	p.down()
}
