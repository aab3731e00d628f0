//go:build long && node

package launch

import (
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/container"
	"github.com/steading-dev/steading/test/harness/hosts"
	"github.com/steading-dev/steading/test/scenarios/tutorial"
)

// prepareDocker is a script that imports the image $1, gives the user access to the docker daemon, and fills the cache and module volumes
// with this machine's caches. Without the private mount, stopping the container would unmount the caches.
const prepareDocker = `chmod 711 /mnt && chgrp ` + ordinary + ` /mnt/docker.sock && ln -s /mnt/docker.sock /run/docker.sock
docker import --change 'ENV PATH=/usr/local/go/bin:/usr/sbin:/usr/bin' "$1" base:13
mkdir -p /run/cache/go-build /run/cache/steading/tools
mount --bind --make-private /run/cache /run/cache
mount --bind "$2" /run/cache/go-build
mount --bind "$3" /run/cache/steading/tools
docker volume create -o type=none -o o=rbind -o device=/run/cache ` + container.CacheVolume + `
docker volume create -o type=none -o o=bind -o device="$4" ` + container.ModulesVolume

// The docker daemon has its own namespaces, and the user's commands run in them. The user and the daemon therefore share localhost, as on a
// laptop.
func TestAUserOfDockerFollowsTheTutorial(t *testing.T) {
	ada, progress := newPerson(t), func(line string) { t.Log(line) }
	_, err := local.BuildTools(t.Context(), progress, slices.Concat(local.AllTools, local.NodeTools)...)
	must(t, err)
	must(t, exec.Command("go", "run", "../cmd/prepare", "tests").Run()) // The daemon cannot download any binaries.
	// Use Debian 13's docker daemon. Debian 12's cannot start a privileged container on a machine where a capability is unavailable,
	// whereas newer daemons request only the capabilities that they have.
	debian13 := fetchDebian13(t)
	daemon, err := hosts.StartDockerOf(t.Context(), progress, filepath.Join(debian13, "dockerd"))
	must(t, err)
	t.Cleanup(func() { must(t, daemon.Stop()) })
	ada.shell = func(script string, args ...string) (string, error) { return daemon.Shell(t.Context(), script, args...) }
	tools, err := local.CacheDir("tools")
	must(t, err)
	_, err = ada.shell(prepareDocker, filepath.Join(debian13, "image.tar"), output(t, "go", "env", "GOCACHE"), tools, output(t, "go", "env", "GOMODCACHE"))
	must(t, err)

	absent := daemon.Registry.Host() + "/absent:1"
	ada.types("! STEADING_BASE_IMAGE="+absent+" make up", "cannot start a container from "+absent, "NODE=kwok")
	up := ada.types("STEADING_BASE_IMAGE=base:13 make up", "Pods run in real containers, inside the docker container steading-"+ordinary, "\nWeb UI: http://127.0.0.1:")
	t.Log(up)
	ada.types(visitHello(up), "Hello from Steading")
	ada.types("curl -fsSL -b /dev/null '"+regexp.MustCompile(`Web UI: (\S+)`).FindStringSubmatch(up)[1]+"'", "globex")
	ada.types("make status", "environment/hello", "edge/kube-apiserver")
	ada.types("! make up NODE=kwok", "run `make down` first")
	ada.survives(up, "docker kill steading-"+ordinary, "make up")
	ada.wantOwnHome()

	must(t, daemon.Registry.PushBusybox(t.Context(), progress))
	postgres := ada.types("make --silent load IMAGE=" + tutorial.PushPostgres(t, daemon.Registry.Host()) + " 2>load.log || { cat load.log; false; }")
	busybox := ada.types(exports(up) + "echo $STEADING_REGISTRY/local/busybox:1")
	tutorial.Judge(t, ada.types(exports(up)+tutorial.Script(t, "../..", strings.TrimSpace(postgres), strings.TrimSpace(busybox))))

	ada.types("make down", "The platform steading is stopped")
	if left := ada.types("docker ps --all --quiet; docker volume ls --quiet; find ~/.cache -xdev -name container"); left != "steading-cache\nsteading-modules\n" {
		t.Errorf("make down has left:\n%s", left)
	}
}

func TestTheLauncherCompilesForMacOS(t *testing.T) {
	output(t, "env", "GOOS=darwin", "GOARCH=arm64", "go", "build", "-o", os.DevNull, "../cmd/launch")
}

// fetchDebian13 returns a directory with Debian 13's dockerd and image.tar, so that no test needs a public registry.
func fetchDebian13(t *testing.T) string {
	t.Helper()
	script, err := os.ReadFile("testdata/base.sh")
	must(t, err)
	cache, err := local.CacheDir("base-image")
	must(t, err)
	file := filepath.Join(cache, fmt.Sprintf("%.8x-%s", sha256.Sum256(script), runtime.Version()))
	if _, err := os.Stat(file); err != nil {
		output(t, "sh", "testdata/base.sh", file)
	}
	return file
}
