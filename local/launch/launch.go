// Package launch decides where the platform of make up runs: on this machine, with root privileges if necessary, or in a docker container.
// It imports no other module, so it can prompt the user before Go spends minutes compiling, and it compiles on macOS.
package launch

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"syscall"

	"github.com/steading-dev/steading/local/container"
	"github.com/steading-dev/steading/local/hostcheck"
	"github.com/steading-dev/steading/local/internal/flock"
	"github.com/steading-dev/steading/local/preparetools"
	"github.com/steading-dev/steading/local/toolchain"
)

// Main runs the command, and exits if it fails.
func Main() {
	err := run(os.Args[1:])
	if err == nil {
		return
	}
	if _, said := err.(*exec.ExitError); !said { //nolint:errorlint // An unwrapped ExitError means that the child printed the error.
		fmt.Fprintln(os.Stderr, "error:", err)
	}
	os.Exit(1)
}

func run(args []string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	box, err := container.OfUser()
	if err != nil {
		return err
	}
	switch {
	case len(args) > 1 && args[0] == asCaller:
		return runAsCaller(args[1:])
	case len(args) == 2 && args[0] == upPrivileged:
		return reportUnsuitable(upWithContainers(ctx), args[1])
	case len(args) == 2 && args[0] == "up":
		return up(ctx, box, args[1])
	case len(args) == 2 && args[0] == "load" && box.Started():
		return box.Load(ctx, args[1])
	case len(args) == 2 && args[0] == "load":
		return steadingLocal("load", "--", args[1])
	case len(args) != 1 || !slices.Contains([]string{"down", "status", "forge"}, args[0]):
		return errors.New("specify a command: 'up NODE', 'down', 'status', 'load IMAGE' or 'forge'")
	case args[0] == "down":
		return down(ctx, box)
	case box.Started():
		return box.Launch(ctx, args[0])
	}
	return steadingLocal(args[0])
}

func up(ctx context.Context, box *container.Container, node string) error {
	m, err := thisMachine(ctx, box)
	if err != nil {
		return err
	}
	return m.up(node, func(chosen plan) error {
		if err := ctx.Err(); err != nil { // An interrupt at the prompt must not count as an answer.
			return err
		}
		if !m.runsHere && !m.runsInDocker {
			if err := checkMemory(ctx, chosen.mode); err != nil {
				return err
			}
		}
		return start(ctx, box, chosen, node)
	})
}

func start(ctx context.Context, box *container.Container, chosen plan, node string) error {
	switch chosen.mode {
	case inDocker:
		return upInDocker(ctx, box)
	case withSudo:
		return upWithSudo()
	case withContainers:
		return upWithContainers(ctx)
	case simulated:
		if err := preparetools.Up(ctx, toolchain.AllTools); err != nil {
			return err
		}
		return steadingLocal("up", "--node="+nodeKWOK, "--why-simulated="+chosen.whySimulated)
	default:
		if err := preparetools.Up(ctx, nil); err != nil {
			return err
		}
		return steadingLocal("up", "--node="+node)
	}
}

func upWithContainers(ctx context.Context) error {
	// Skip the probe for a platform that has run here. The probe would use another subnet, which the firewall may not allow.
	if hostcheck.StartedNode(stateDir()) == "" {
		if err := hostcheck.Probe(ctx); err != nil {
			return err
		}
	}
	if err := preparetools.UpWithContainers(ctx); err != nil {
		return err
	}
	return steadingLocal("up", "--node="+nodeContainerd)
}

func upInDocker(ctx context.Context, box *container.Container) error {
	switch exists, err := box.Exists(ctx); {
	case err != nil:
		return err
	case box.Started() && box.Runs(ctx):
	case exists:
		if err := box.Resume(ctx); err != nil {
			return err
		}
	default:
		source, err := toolchain.ModuleDir(ctx)
		if err != nil {
			return err
		}
		fmt.Println("The platform runs in one privileged docker container, which `make down` removes with all its data.")
		if err := box.Start(ctx, source); err != nil {
			return errors.Join(err, errors.New("`make up NODE=kwok` simulates pods and does not need docker"))
		}
	}
	return box.Launch(ctx, "up", nodeContainerd)
}

func down(ctx context.Context, box *container.Container) error {
	if box.Started() {
		if err := box.Remove(ctx); err != nil {
			return err
		}
		fmt.Println("The platform steading is stopped.\nIts data has been removed.")
		return nil
	}
	// The pattern also matches the damaged state of earlier platforms.
	if nodes, _ := fs.Glob(os.DirFS(stateDir()), "*/plane/node"); len(nodes) > 0 && !platformRuns() && !hostcheck.Privileged() {
		fmt.Println("The previous platform left container files that only root can remove.")
		return sudo("down")
	}
	return steadingLocal("down")
}

// stateDir is the folder of the platform that steading-local runs by default.
func stateDir() string {
	planes, _ := toolchain.CacheDir("planes") // Cannot fail: container.OfUser has found the cache.
	return filepath.Join(planes, "steading")
}

// platformRuns reports whether a supervisor holds the lock of stateDir.
func platformRuns() bool {
	path := filepath.Join(stateDir(), hostcheck.LockFile)
	if _, err := os.Stat(path); err != nil {
		return false
	}
	f, err := flock.Try(path)
	if err == nil {
		_ = f.Close()
	}
	return errors.Is(err, flock.ErrLocked)
}

// steadingLocal replaces this process with steading-local.
func steadingLocal(args ...string) error {
	if runtime.GOOS != "linux" {
		return errors.New("the platform is not running: start it with `make up`")
	}
	return execReplace("go", slices.Concat([]string{"run", "-trimpath"}, toolchain.BuildFlags(), []string{"./local/cmd/steading-local"}, args)...)
}

// execReplace replaces this process with the given command.
func execReplace(program string, args ...string) error {
	path, err := exec.LookPath(program)
	if err != nil {
		return err
	}
	return syscall.Exec(path, append([]string{program}, args...), os.Environ()) //nolint:gosec // This runs go or sudo with our arguments.
}
