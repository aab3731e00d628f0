//go:build node

package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/cli"
	"github.com/steading-dev/steading/local/platform"
)

// makeUp runs the commands of steading-local against the suite's platform.
var makeUp commands

// commands runs steading-local on a state directory whose supervisor is this process.
type commands struct {
	program, dir string
	// printed is the output of steading-local up.
	printed string
	// ended receives the supervisor's result.
	ended chan error
}

// start does what make up does after its builds.
func (c *commands) start(ctx context.Context, _ func(string)) (*platform.Platform, error) {
	var err error
	if c.program, err = os.Executable(); err != nil {
		return nil, err
	}
	if c.dir, err = os.MkdirTemp("", "steading-node-"); err != nil {
		return nil, err
	}
	started := make(chan *platform.Platform, 1)
	c.ended = make(chan error, 1)
	go func() {
		c.ended <- cli.Supervise(context.WithoutCancel(ctx), "node", c.dir, func(ctx context.Context, o platform.Options) (*platform.Platform, error) {
			adjust(&o)
			p, err := platform.Start(ctx, o)
			started <- p
			return p, err
		})
	}()
	if err := c.awaitSupervisor(ctx); err != nil {
		return nil, err
	}
	if c.printed, err = c.run(ctx, "up", "--node=auto", "--timeout=10m"); err != nil {
		return nil, err
	}
	return <-started, nil
}

// awaitSupervisor waits until this process's supervisor is running, so that steading-local up does not start another.
func (c *commands) awaitSupervisor(ctx context.Context) error {
	for {
		if out, _ := c.run(ctx, "status"); strings.Contains(out, "is being started") {
			return nil
		}
		select {
		case err := <-c.ended:
			return fmt.Errorf("the supervisor has ended: %w", err)
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// stop does what make down does, and expects that neither the folder nor a process is left.
func (c *commands) stop() error {
	var processes []*os.Process
	for _, plane := range []*local.Plane{suite.Plane, suite.Edge} {
		for _, name := range plane.Supervisor.Components() {
			// A handle keeps referring to its process, whereas the kernel reuses IDs.
			if p, err := os.FindProcess(plane.Supervisor.Pid(name)); err == nil && p.Pid > 0 {
				processes = append(processes, p)
			}
		}
	}
	if _, err := c.run(context.Background(), "down"); err != nil {
		return err
	}
	errs := []error{<-c.ended}
	for _, p := range processes {
		if p.Signal(syscall.Signal(0)) == nil {
			errs = append(errs, fmt.Errorf("down has left process %d", p.Pid))
		}
	}
	if _, err := os.Stat(c.dir); err == nil {
		errs = append(errs, errors.New("down has left "+c.dir))
	}
	return errors.Join(errs...)
}

func (c *commands) run(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, c.program, append([]string{"--state-dir=" + c.dir}, args...)...).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("steading-local %s: %w\n%s", args[0], err, out)
	}
	return string(out), err
}

// typed runs command lines in a shell that is set up with the commands that steading-local up printed, and expects the texts in their
// output. In that shell, the function "platform" runs steading-local.
func typed(t *testing.T, lines string, texts ...string) string {
	t.Helper()
	pasted := strings.Join(regexp.MustCompile(`(?m)^export .*\n`).FindAllString(makeUp.printed, -1), "")
	function := fmt.Sprintf("platform() { %q --state-dir=%q \"$@\"; }\n", makeUp.program, makeUp.dir)
	cmd := exec.Command("bash", "-ec", function+pasted+lines)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+os.DevNull)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", lines, err, out)
	}
	for _, text := range texts {
		if !strings.Contains(string(out), text) {
			t.Fatalf("%s: want %q in:\n%s", lines, text, out)
		}
	}
	return string(out)
}
