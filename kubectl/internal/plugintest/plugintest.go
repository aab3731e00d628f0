// Package plugintest runs the plugin's commands in the process of a test.
package plugintest

import (
	"context"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/steading-dev/steading/kubectl"
)

// Execute runs a command line without a kubeconfig, and returns all its output.
func Execute(ctx context.Context, t *testing.T, line string) (string, int) {
	t.Helper()
	return ExecuteAt(ctx, t, line, nil)
}

// A screen is a writer that collects output, but reports a terminal's file descriptor so that commands treat it as a terminal.
type screen struct {
	io.Writer
	tty *os.File
}

func (s screen) Fd() uintptr { return s.tty.Fd() }

// ExecuteAt is like [Execute], but the command runs on the terminal tty and reads its input from it. tty may be nil.
func ExecuteAt(ctx context.Context, t *testing.T, line string, tty *os.File) (string, int) {
	t.Helper()
	t.Setenv("KUBECONFIG", os.DevNull)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	root, out := kubectl.Command("test"), &strings.Builder{} //nolint:contextcheck // Run gives the commands their context.
	root.SetOut(out)
	root.SetErr(out)
	if tty != nil {
		root.SetIn(tty)
		root.SetOut(screen{out, tty})
		root.SetErr(screen{out, tty})
	}
	root.SetArgs(strings.Fields(line))
	code := kubectl.Run(ctx, root)
	return out.String(), code
}

// InFolderWith changes the working directory to a new temporary directory with the given files, keyed by name.
func InFolderWith(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	settings := t.TempDir() // Isolate the directory where the plugin records a checkout's environment.
	for _, variable := range []string{"XDG_CONFIG_HOME", "HOME", "AppData"} {
		t.Setenv(variable, settings)
	}
	for name, content := range files {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
