package recipe

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/steading-dev/steading/providers/internal/stderrcause"
)

// run executes a command from the image. If reading the input fails, it kills the process, which would otherwise see EOF and commit half of
// the data.
func (t Target) run(ctx context.Context, in io.Reader, out io.Writer, command ...string) error {
	program := t.lookPath(command[0])
	if program == "" {
		return fmt.Errorf("the component's image has no %s in its PATH", command[0])
	}
	cmd := exec.CommandContext(ctx, program, command[1:]...) //nolint:gosec // Runs with the declaring component's permissions.
	said := &stderrcause.Writer{}
	cmd.Env, cmd.Stdout, cmd.Stderr = append([]string{}, t.Env...), out, said
	if t.stderr != nil {
		cmd.Stderr = io.MultiWriter(said, t.stderr)
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	input := &guardedInput{r: in, kill: cmd.Cancel}
	if in != nil {
		cmd.Stdin = input
	}
	err := cmd.Run()
	if err == nil {
		return nil
	}
	err = fmt.Errorf("%s: %s (%w)", filepath.Base(program), t.redact(cmp.Or(said.String(), "no message")), err)
	return cmp.Or(input.err, context.Cause(ctx), error(exitError{err, said.Last()}))
}

// An exitError is a failure of the command itself.
type exitError struct {
	error
	// last is the last line of the command's stderr, which may quote data.
	last string
}

func (e exitError) Unwrap() error { return e.error }

func lines(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' })
}

// lookPath searches the PATH of the component's container. It returns "" if the binary is not found.
func (t Target) lookPath(name string) string {
	if strings.Contains(name, "/") {
		return name
	}
	for _, dir := range filepath.SplitList(cmp.Or(t.getenv("PATH"), "/usr/local/bin:/usr/bin:/bin")) {
		if path, err := exec.LookPath(dir + "/" + name); err == nil {
			return path
		}
	}
	return ""
}

type guardedInput struct {
	r    io.Reader
	kill func() error
	err  error
}

func (g *guardedInput) Read(b []byte) (int, error) {
	n, err := g.r.Read(b)
	if err != nil && err != io.EOF {
		g.err = err
		_ = g.kill()
	}
	return n, err
}
