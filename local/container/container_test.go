//go:build unix

package container

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// podman responds as podman 5.4 does when the package podman-docker has installed it under the name docker.
const podman = `#!/bin/sh
echo 'Emulate Docker CLI using podman. Create /etc/containers/nodocker to quiet msg.' >&2
case "$*" in
version) ;;
*.Host.Security.Rootless*) echo "$ROOTLESS" ;;
*.Host.MemTotal*) echo 2147483648 ;;
*) echo "Error: template: info:1:2: executing \"info\": can't evaluate field in type system.infoReport" >&2; exit 125 ;;
esac
`

func TestPodmanUnderTheNameDockerMustRunAsRoot(t *testing.T) {
	bin := t.TempDir()
	if err := os.WriteFile(filepath.Join(bin, "docker"), []byte(podman), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin)
	t.Setenv("DOCKER_HOST", "")
	for rootless, want := range map[string]string{"true": "rootless podman", "false": "", "": "does not respond"} {
		t.Setenv("ROOTLESS", rootless)
		err := Check(t.Context())
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("with Rootless=%q, got the error %v, want %q", rootless, err, want)
		}
	}
	if got := Memory(t.Context()); got != 2<<30 {
		t.Errorf("got %d bytes of memory, want 2 GiB", got)
	}
}
