//go:build long && node

package launch

import (
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/steading-dev/steading/local"
)

// withSudoers lets the test's user use sudo in one mount namespace. The machine's own rules stay as they are.
const withSudoers = `mount -t tmpfs -o mode=755 tmpfs /etc/sudoers.d
echo 'ada ALL=(root) NOPASSWD: ALL' >/etc/sudoers.d/ada
`

func TestMakeUpUsesSudoAfterConfirmation(t *testing.T) {
	ada := newPerson(t)
	programs := map[string]string{"/usr/bin/sudo": "sudo", "/usr/bin/script": "bsdutils", "/usr/bin/curl": "curl"}
	must(t, local.InstallPrograms(t.Context(), func(line string) { t.Log(line) }, t.Name(), programs))
	ada.shell = func(script string, args ...string) (string, error) { return runHere(withSudoers+script, args...) }
	tools, err := local.CacheDir("tools")
	must(t, err)
	// This machine's binaries are accessible only with root privileges. The user's kubectl therefore does not work here, and the test calls
	// the plugin directly.
	ada.types("mkdir -p ~/.cache/steading && ln -s " + tools + " ~/.cache/steading/tools")
	t.Cleanup(func() { ada.types("make down") })

	// A start that is interrupted after containerd has created its files.
	const created = "test -d ~/.cache/steading/planes/steading/platform/plane/node/containerd/root"
	ada.types("make up NODE=containerd & until "+created+"; do kill -0 $! || exit 1; sleep 0.2; done; make down && wait", "The platform steading is stopped")

	up := ada.types("echo y | script -qec 'make up' "+os.DevNull,
		"Use sudo? [Y/n]", "Pods run in real containers on this machine", "The first example is running at")
	t.Log(up)
	ada.types(visitHello(up), "Hello from Steading")
	ada.types(exports(up)+"kubectl-steading exec globex/hello -- sh -c 'echo $((6*7))'", "42")
	ada.types("make status", "environment/hello")
	ada.survives(up, "kill -KILL $(cat ~/.cache/steading/planes/steading/supervisor.pid)", "echo y | script -qec 'make up' "+os.DevNull)
	ada.shell = runHere // The user may no longer use sudo.
	ada.types("make down && test ! -e ~/.cache/steading/planes/steading", "The platform steading is stopped")
	ada.wantOwnHome()
}

// runHere runs a script in a mount namespace of its own.
func runHere(script string, args ...string) (string, error) {
	out, err := exec.Command("unshare", append([]string{"--mount", "sh", "-ec", script, "sh"}, args...)...).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%w: %s", err, out)
	}
	return string(out), err
}
