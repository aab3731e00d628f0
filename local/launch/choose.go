package launch

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"runtime"
	"slices"
	"strings"

	"github.com/steading-dev/steading/local/container"
	"github.com/steading-dev/steading/local/hostcheck"
)

// The values of NODE.
const (
	nodeAuto       = "auto"
	nodeContainerd = "containerd"
	nodeDocker     = "docker"
	nodeKWOK       = "kwok"
)

// A runMode is a mode in which to run the platform.
type runMode int

const (
	updateRunning  runMode = iota // update the platform that already runs on this machine
	withContainers                // run real containers with this process's privileges
	withSudo
	inDocker
	simulated
)

// A plan is the chosen mode.
type plan struct {
	mode runMode
	// whySimulated is the reason why pods are simulated. It is empty if the user has selected simulated pods.
	whySimulated string
}

// A machine holds the facts that determine how the platform is run. Checks that are slow or prompt the user are functions, so that they run
// only when needed.
type machine struct {
	linux, hasPackages, privileged, hasSudo bool
	// runsHere and runsInDocker indicate where a platform is already running.
	runsHere, runsInDocker bool
	// stopped is the value of NODE for a platform that a reboot or a crash has stopped, or "".
	stopped string
	// docker returns an error with the reason if the platform cannot run in docker.
	docker       func() error
	agreesToSudo func() bool
	say          func(string)
}

func thisMachine(ctx context.Context, box *container.Container) (machine, error) {
	_, noSudo := exec.LookPath("sudo")
	m := machine{
		linux: runtime.GOOS == "linux", hasPackages: hostcheck.HasPackages(), privileged: hostcheck.Privileged(), hasSudo: noSudo == nil,
		runsHere: platformRuns(), runsInDocker: box.Started() && box.Runs(ctx),
		docker:       func() error { return container.Check(ctx) },
		agreesToSudo: func() bool { return agreesToSudo(ctx) },
		say:          func(line string) { fmt.Println(line) },
	}
	if m.runsHere || m.runsInDocker {
		return m, nil
	}
	var err error
	m.stopped, err = stoppedNode(ctx, box)
	return m, err
}

// stoppedNode returns the value of NODE for the stopped platform, or "". It forgets a container that docker reports as missing.
func stoppedNode(ctx context.Context, box *container.Container) (string, error) {
	if !box.Started() {
		return hostcheck.StartedNode(stateDir()), nil
	}
	switch exists, err := box.Exists(ctx); {
	case err != nil:
		return "", err
	case exists:
		return nodeDocker, nil
	default:
		return hostcheck.StartedNode(stateDir()), box.Forget()
	}
}

// choose returns how to run the platform for a value of NODE.
func (m machine) choose(node string) (plan, error) {
	switch {
	case !slices.Contains([]string{nodeAuto, nodeContainerd, nodeDocker, nodeKWOK}, node):
		return plan{}, fmt.Errorf("cannot use NODE=%s: choose auto, containerd, docker or kwok", node)
	case m.stopped != "" && node == nodeAuto:
		return m.choose(m.stopped)
	case m.stopped != "" && node != m.stopped:
		return plan{}, fmt.Errorf("cannot switch to NODE=%s, because the stopped platform uses %s: resume it with `make up`, or run `make down`, which erases all environments, volumes and backups", node, m.stopped)
	case m.runsInDocker && node != nodeKWOK:
		return plan{mode: inDocker}, nil
	case m.runsInDocker, m.runsHere && node == nodeDocker:
		return plan{}, fmt.Errorf("cannot switch to NODE=%s while the platform runs: run `make down` first, which erases all environments, volumes and backups", node)
	case m.runsHere:
		return plan{mode: updateRunning}, nil
	case node == nodeDocker, !m.linux && node != nodeKWOK:
		if err := m.docker(); err != nil {
			return plan{}, fmt.Errorf("cannot run the platform in docker: %w", err)
		}
		return plan{mode: inDocker}, nil
	case !m.linux:
		return plan{}, errors.New("cannot simulate pods: simulation needs Linux; `make up` runs real containers in docker")
	case node == nodeKWOK:
		return plan{mode: simulated}, nil
	case node == nodeAuto:
		return m.best(), nil
	case m.privileged:
		return plan{mode: withContainers}, nil
	case m.hasSudo:
		m.say("Real containers need root privileges, so `make up` runs sudo.")
		return plan{mode: withSudo}, nil
	}
	return plan{}, errors.New("cannot run containers on this machine without root or sudo: try NODE=docker, or simulate pods with NODE=kwok")
}

// best returns the mode to try first. In order of preference, the modes are real containers on this machine, real containers in docker,
// and simulated pods.
func (m machine) best() plan {
	switch {
	case !m.hasPackages:
		return m.elsewhere(hostcheck.ErrNoPackages)
	case m.privileged:
		return plan{mode: withContainers}
	case m.hasSudo && m.agreesToSudo():
		return plan{mode: withSudo}
	}
	return m.elsewhere(hostcheck.ErrNotPrivileged)
}

// elsewhere returns the best mode for a machine that cannot run containers itself, for the given reason.
func (m machine) elsewhere(reason error) plan {
	noDocker := m.docker()
	if noDocker == nil {
		return plan{mode: inDocker}
	}
	why := fmt.Sprintf("%v; also, %v", reason, noDocker)
	m.say("Pods will be simulated: " + strings.TrimRight(why, ".?") + ".")
	return plan{mode: simulated, whySimulated: why}
}

// up starts the platform for a value of NODE. Whether containers can run on this machine is known only with root privileges, so start may
// still return a [hostcheck.UnsuitableError]. With NODE=auto, up then uses the next mode.
func (m machine) up(node string, start func(plan) error) error {
	chosen, err := m.choose(node)
	if err != nil {
		return err
	}
	err = start(chosen)
	if _, unsuitable := errors.AsType[*hostcheck.UnsuitableError](err); !unsuitable {
		return err
	}
	if m.stopped != "" {
		return fmt.Errorf("cannot resume the platform: %w", err)
	}
	if node != nodeAuto {
		return fmt.Errorf("cannot run containers on this machine: %w\nTry NODE=docker, or simulate pods with NODE=kwok", err)
	}
	next := m.elsewhere(err)
	if next.mode == inDocker {
		m.say(fmt.Sprintf("Containers cannot run directly on this machine: %v.", err))
	}
	return start(next)
}
