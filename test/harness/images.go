package harness

import (
	"os/exec"
	"path"
	"path/filepath"
	"testing"

	"github.com/steading-dev/steading/package/build"
)

// Compile a command to a static binary.
func Compile(t *testing.T, command string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), path.Base(command))
	b := exec.CommandContext(t.Context(), "go", "build", "-trimpath", "-o", file, command) //nolint:gosec // A command of ours.
	b.Env = append(b.Environ(), "CGO_ENABLED=0")
	if out, err := b.CombinedOutput(); err != nil {
		t.Fatalf("cannot build %s: %v: %s", command, err, out)
	}
	return file
}

// PushImage pushes a program's image to the platform's registry as steading-dev/name:tag.
func (s *Suite) PushImage(t *testing.T, p build.Program, name, tag string) build.Artifact {
	t.Helper()
	below := path.Join(s.Registry.Host(), "steading-dev")
	a, err := build.ProgramImage(below, p)
	if err != nil {
		t.Fatal(err)
	}
	a.Repository, a.Tags = path.Join(below, name), []string{tag}
	if err := build.Push(t.Context(), a); err != nil {
		t.Fatal(err)
	}
	return a
}

// PushRunnerImage pushes an image with the stand-in for forgejo-runner, and returns its reference.
func (s *Suite) PushRunnerImage(t *testing.T) string {
	t.Helper()
	const tests = "github.com/steading-dev/steading/test/"
	return s.PushImage(t, build.Program{
		Name: "cp", File: Compile(t, tests+"node/cp"),
		Programs: map[string]string{"/bin/forgejo-runner": Compile(t, tests+"fakes/forgejo/onejob/cmd/forgejo-runner")},
	}, "forgejo-runner", "1").Pinned()
}
