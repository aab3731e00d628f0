//go:build linux

package setupsteps

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/steading-dev/steading/agent/flush"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/internal/diskspace"
)

// recordFolder is the directory that records the completed steps. It is in the home, so that a backup or a cloned environment includes it
// together with the files that the steps created.
const recordFolder = ".steading-setup"

// grace is how long a step may take to exit after SIGTERM.
const grace = 5 * time.Second

// Main runs a plan's steps, and replaces the process with the command. It returns nil only if the container is being stopped.
func Main(ctx context.Context, plan string, command []string) error {
	var p Plan
	if err := json.Unmarshal([]byte(plan), &p); err != nil {
		return fmt.Errorf("cannot read the set-up steps: %w", err)
	}
	// These are the stop signals that images commonly declare.
	ctx, restore := signal.NotifyContext(ctx, syscall.SIGTERM, syscall.SIGINT, syscall.SIGQUIT)
	defer restore()
	if err := p.Run(ctx, os.Stdout); ctx.Err() != nil {
		return nil // A stop is not a failure.
	} else if err != nil {
		return err
	}
	program, err := exec.LookPath(command[0])
	if err == nil || errors.Is(err, exec.ErrDot) {
		err = syscall.Exec(program, command, os.Environ()) //nolint:gosec // The claim's own command, in its own container.
	}
	return fmt.Errorf("cannot run the command: %w. Set %s to an executable that exists in the image", err, field("command"))
}

// Run runs the steps that are due, until one fails. log is a file, so that a step can leave background processes that write to it.
func (p Plan) Run(ctx context.Context, log *os.File) error {
	return p.runIn(ctx, container{root: "/", notes: service.PodFolder, flush: flush.Volumes}, log)
}

func (p Plan) runIn(ctx context.Context, c container, log *os.File) error {
	for _, s := range p.Steps {
		record, text := filepath.Join(p.Home, recordFolder, s.Name), fmt.Sprintf("%q\n%s", s.Command, s.KeptFor)
		recorded := s.Once || s.KeptFor != ""
		if done, _ := os.ReadFile(record); recorded && string(done) == text { //nolint:gosec // The container's own file.
			continue
		}
		_, _ = fmt.Fprintf(log, "steading: set-up step %s\n", s.Name)
		began := time.Now()
		if s.KeptFor != "" {
			began = fileClock()
		}
		if err := s.run(ctx, log); err != nil {
			return fmt.Errorf("set-up step %s %w: read the log, and correct %s", s.Name, err, field("setup"))
		}
		if !recorded || s.KeptFor != "" && c.repeats(s, began, log) {
			continue
		}
		switch err := c.recordStep(record, text, began); {
		case diskspace.RejectsWrites(err):
			_, _ = fmt.Fprintf(log, "steading: set-up step %s runs again at the next start, because the home volume is full or read-only\n", s.Name)
		case err != nil:
			return fmt.Errorf("cannot record that set-up step %s is done: %w", s.Name, err)
		}
	}
	return nil
}

// recordStep flushes the files of a step that began at the given time, and then writes the step's record.
func (c container) recordStep(file, text string, began time.Time) error {
	if err := c.flush(began); err != nil {
		return err
	}
	records := filepath.Dir(file)
	if err := errors.Join(os.MkdirAll(records, 0o750), os.WriteFile(file, []byte(text), 0o600)); err != nil {
		return err
	}
	return flush.Paths(filepath.Dir(records), []string{filepath.Join(recordFolder, filepath.Base(file))})
}

func (s Step) run(ctx context.Context, log *os.File) error {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(s.Seconds)*time.Second)
	defer cancel()
	cmd := exec.CommandContext(ctx, s.Command[0], s.Command[1:]...) //nolint:gosec // The claim's own command, in its own container.
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = folder(), log, log, grace
	// Without a controlling terminal, a step that prompts for input fails instead of waiting.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM) }
	err := cmd.Run()
	switch exit, exited := errors.AsType[*exec.ExitError](err); {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("did not finish within its timeoutSeconds (%d)", s.Seconds)
	case exited && exit.Exited():
		return fmt.Errorf("exits with code %d", exit.ExitCode())
	case exited:
		return fmt.Errorf("was terminated (%w), possibly because it ran out of memory", err)
	default:
		return fmt.Errorf("cannot run (%w)", err)
	}
}

// folder returns the directory in which steps run, which is the cloned repository. It returns "", to keep the working directory, if that is
// already inside the repository or if there is no repository.
func folder() string {
	clone := os.Getenv("STEADING_REPOSITORY")
	if here, _ := os.Getwd(); strings.HasPrefix(here, clone+"/") {
		return ""
	}
	return clone
}

// field returns the name of one of this container's fields in the Environment, for use in error messages.
func field(name string) string {
	if os.Getenv("STEADING_SERVICE") != "" {
		return "the service's " + name
	}
	return "spec.runtime." + name
}
