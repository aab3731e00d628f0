//go:build linux

package process

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/steading-dev/steading/test/harness/needs"
)

// asInit is the argument with which the test binary acts as a container's init process.
const asInit = "as-init"

func TestMain(m *testing.M) {
	if len(os.Args) < 3 || os.Args[1] != asInit {
		os.Exit(m.Run())
	}
	err := errors.Join(
		syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_PRIVATE, ""),
		syscall.Mount("proc", "/proc", "proc", syscall.MS_NOSUID|syscall.MS_NODEV|syscall.MS_NOEXEC, ""))
	if err != nil {
		panic(err)
	}
	exit, err := Start(context.Background(), os.Args[2:], time.Second)
	fmt.Println("exit", exit.Code, exit.Advice, err)
}

// runContainer runs a command in new namespaces, in a directory with the given scripts, and returns its log.
func runContainer(t *testing.T, scripts map[string]string, command ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "/proc/self/exe", append([]string{asInit}, command...)...)
	cmd.Dir = t.TempDir()
	cmd.SysProcAttr = needs.Namespaces(t)
	for name, text := range scripts {
		if err := os.WriteFile(filepath.Join(cmd.Dir, name), []byte("#!/bin/sh\n"+text+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return strings.TrimSpace(string(out))
}

func TestAnEntrypointThatExecsS6(t *testing.T) {
	scripts := map[string]string{
		"s6-overlay-suexec": `test $$ = 1 || exit 100; echo supervising`, // The real program makes the same check.
		"entrypoint":        `true && exec ./s6-overlay-suexec "$@"`,
		"nested":            `exec ./entrypoint`,
		"comment":           "# exec /init\ntest $$ != 1",
	}
	for command, want := range map[string]string{
		"./entrypoint":  "supervising",
		"sh entrypoint": "supervising",
		"./nested":      `exit 100 "s6-overlay-suex" has to be the container's first process: set "init: false" <nil>`,
		"./comment":     "exit 0  <nil>",
		"false":         "exit 1  <nil>",
	} {
		if have := runContainer(t, scripts, strings.Fields(command)...); have != want {
			t.Errorf("%s: have %q, want %q", command, have, want)
		}
	}
}

func TestOutputToTheFirstProcessReachesTheLog(t *testing.T) {
	const script = `exec >/dev/null 2>&1; test $$ != 1 && echo out >/proc/1/fd/1 && echo err >/proc/1/fd/2`
	if have := runContainer(t, nil, "sh", "-c", script); have != "out\nerr\nexit 0  <nil>" {
		t.Errorf("the log has %q", have)
	}
}

func TestAFailureOfAnotherUserThatWasGivenTheOutputNamesTheInit(t *testing.T) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = errors.Join(r.Close(), w.Close()) }()
	other := program{name: "server", user: uint64(os.Geteuid()) + 1}
	if advice := other.advice(1, w); advice != "" {
		t.Errorf("a user without access to the output gets %q", advice)
	}
	if err := w.Chmod(0o622); err != nil {
		t.Fatal(err)
	}
	if advice := other.advice(1, w); !strings.Contains(advice, `set "init: false"`) || other.advice(0, w) != "" {
		t.Errorf("got %q", advice)
	}
}
