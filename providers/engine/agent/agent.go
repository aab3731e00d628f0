// Package agent copies the shim binary into containers on machines, and runs it there in the role of the in-container agent. Package
// shimcmd implements its commands.
package agent

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/steading-dev/steading/agent/setupsteps"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/agent/shimcmd"
)

// maxOutput limits how much of the agent's output is retained, because the container's user can replace the agent.
const maxOutput = 64 << 10

// ErrAbsent means that provider-engine has no agent for a node.
var ErrAbsent = errors.New("provider-engine has no agent for this kind of machine")

// A Container identifies a workload into which the agent can be installed.
type Container struct {
	Engine engine.Engine
	ID     string
}

// Find returns the path of the agent binary for a node's architecture, or [ErrAbsent].
func Find(ctx context.Context, on engine.Engine) (string, error) {
	node, err := on.Node(ctx)
	if err != nil {
		return "", err
	}
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	file := filepath.Join(filepath.Dir(self), "steading-shim-"+node.Architecture)
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		return "", ErrAbsent
	}
	return file, nil
}

// Copy copies the agent into the container, which need not run.
func (c Container) Copy(ctx context.Context) error {
	file, err := Find(ctx, c.Engine)
	if err != nil {
		return err
	}
	f, err := os.Open(file) //nolint:gosec // A file of the provider's image.
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	info, err := f.Stat()
	if err != nil {
		return err
	}
	return c.Engine.CopyTo(ctx, c.ID, engine.File{Path: shimcmd.Path, Size: info.Size(), Mode: 0o555}, f)
}

// Install copies the agent into a running container, unless the container already has the current version.
func (c Container) Install(ctx context.Context) error {
	if version, err := c.exec(ctx, "", "version"); err == nil && version == shimcmd.Version {
		return nil
	}
	return c.Copy(ctx)
}

// WithInit returns a command line that runs command under the agent's init. timeout is how long the remaining processes may take to exit
// after the command has exited.
func WithInit(command []string, timeout time.Duration) []string {
	return slices.Concat([]string{shimcmd.Path, "init", seconds(timeout)}, command)
}

// WithSetup returns a command line that runs the steps of a plan, and then another command line.
func WithSetup(command []string, plan string) []string {
	return slices.Concat([]string{shimcmd.Path, setupsteps.Command, plan}, command)
}

// Stop terminates the container's processes that the engine's stop signal would not reach, as far as user is permitted to. It reports
// whether the stop signal can terminate the remaining processes. The container may exit during the call.
func (c Container) Stop(ctx context.Context, user string, timeout time.Duration) (signalWorks bool, _ error) {
	if err := c.Install(ctx); err != nil {
		return true, err
	}
	answer, err := c.exec(ctx, user, "stop", seconds(timeout))
	return answer != shimcmd.IgnoresSignals, err
}

// Kill kills the user's processes that have the given environment variable, and their descendants.
func (c Container) Kill(ctx context.Context, user, name, value string) error {
	if err := c.Install(ctx); err != nil {
		return err
	}
	_, err := c.exec(ctx, user, "kill", name+"="+value)
	return err
}

// Inspect runs the agent's inspect command in the container. Because it is called often, it installs or updates the agent only if that
// command fails.
func (c Container) Inspect(ctx context.Context, q shimcmd.InspectRequest) (f shimcmd.InspectResult, _ error) {
	question, err := json.Marshal(q)
	if err != nil {
		return f, err
	}
	answer, err := c.exec(ctx, "", "inspect", string(question))
	if err != nil {
		if err = c.Install(ctx); err == nil {
			answer, err = c.exec(ctx, "", "inspect", string(question))
		}
	}
	if err == nil {
		err = json.Unmarshal([]byte(answer), &f)
	}
	return f, err
}

func (c Container) exec(ctx context.Context, user string, args ...string) (string, error) {
	out, problem := &engine.Tail{Most: maxOutput}, &engine.Tail{Most: 256}
	command := engine.Command{Args: append([]string{shimcmd.Path}, args...), User: user}
	code, err := c.Engine.Exec(ctx, c.ID, command, engine.Streams{Stdout: out, Stderr: problem})
	if err == nil && code != 0 {
		why := cmp.Or(problem.String(), "the container may be out of memory or processes")
		err = fmt.Errorf("%s exited with code %d: %s", shimcmd.Path, code, why)
	}
	return out.String(), err
}

func seconds(d time.Duration) string { return strconv.Itoa(int(d / time.Second)) }
