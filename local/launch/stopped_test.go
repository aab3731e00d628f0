//go:build unix

package launch

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/steading-dev/steading/local/container"
)

// fakeDocker logs its arguments. Its command inspect fails with the message in the variable INSPECT, unless that is empty. Its command run
// always fails.
const fakeDocker = `#!/bin/sh
echo "$*" >>"$0.log"
case $1 in
inspect) [ -z "$INSPECT" ] || { echo "$INSPECT" >&2; exit 1; } ;;
run) exit 125 ;;
esac
`

func TestUpNeverRemovesAContainer(t *testing.T) {
	for name, tc := range map[string]struct {
		inspect, want string
		remembered    bool
	}{
		"docker is still starting": {"Cannot connect to the Docker daemon", "Start docker", true},
		"the container is stopped": {"", nodeDocker + "<nil>", true},
		"the container is gone":    {"Error: No such container: steading-0", "<nil>", false},
	} {
		t.Run(name, func(t *testing.T) {
			home := t.TempDir()
			docker := filepath.Join(home, "docker")
			if err := os.WriteFile(docker, []byte(fakeDocker), 0o700); err != nil {
				t.Fatal(err)
			}
			for _, variable := range []string{"PATH", "HOME", "XDG_CACHE_HOME"} {
				t.Setenv(variable, home)
			}
			t.Setenv("INSPECT", tc.inspect)
			box, err := container.OfUser()
			if err != nil {
				t.Fatal(err)
			}
			if err := box.Start(t.Context(), home); err == nil {
				t.Fatal("the start has succeeded, although docker run has failed")
			}
			if err := box.Resume(t.Context()); err != nil {
				t.Fatal(err)
			}

			m, err := thisMachine(t.Context(), box)
			if got := m.stopped + fmt.Sprint(err); !strings.Contains(got, tc.want) || box.Started() != tc.remembered {
				t.Errorf("got %q, want %q; the container is remembered: %t", got, tc.want, box.Started())
			}
			if log, _ := os.ReadFile(docker + ".log"); strings.Contains("\n"+string(log), "\nrm ") {
				t.Errorf("docker got these commands:\n%s", log)
			}
		})
	}
}
