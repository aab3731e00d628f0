package launch

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"runtime"
	"slices"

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

// A machine holds the facts that determine how the platform is run. Checks that are slow or prompt the user are functions, so that they run
// only when needed.
type machine struct {
	linux, hasPackages, privileged, hasSudo bool
	// runsHere and runsInDocker indicate where a platform is already running.
	runsHere, runsInDocker bool
	// containers checks whether real containers can run on this machine, and docker checks whether the platform can run in docker. Each
	// returns an error with the reason if not.
	containers, docker func() error
	agreesToSudo       func() bool
	say                func(string)
}

func thisMachine(ctx context.Context, box *container.Container) machine {
	_, noSudo := exec.LookPath("sudo")
	return machine{
		linux: runtime.GOOS == "linux", hasPackages: hostcheck.HasPackages(), privileged: hostcheck.Privileged(), hasSudo: noSudo == nil,
		runsHere: platformRuns(), runsInDocker: box.Started() && box.Runs(ctx),
		containers:   func() error { return hostcheck.CanRunContainers(ctx) },
		docker:       func() error { return container.Check(ctx) },
		agreesToSudo: func() bool { return agreesToSudo(ctx) },
		say:          func(line string) { fmt.Println(line) },
	}
}

// choose returns how to run the platform for a value of NODE.
func (m machine) choose(node string) (runMode, error) {
	switch {
	case !slices.Contains([]string{nodeAuto, nodeContainerd, nodeDocker, nodeKWOK}, node):
		return 0, fmt.Errorf("cannot use NODE=%s: choose auto, containerd, docker or kwok", node)
	case m.runsInDocker && node != nodeKWOK:
		return inDocker, nil
	case m.runsInDocker, m.runsHere && node == nodeDocker:
		return 0, fmt.Errorf("cannot switch to NODE=%s while the platform runs: run `make down` first", node)
	case m.runsHere:
		return updateRunning, nil
	case node == nodeDocker, !m.linux && node != nodeKWOK:
		if err := m.docker(); err != nil {
			return 0, fmt.Errorf("cannot run the platform in docker: %w", err)
		}
		return inDocker, nil
	case !m.linux:
		return 0, errors.New("cannot simulate pods: simulation needs Linux; `make up` runs real containers in docker")
	case node == nodeKWOK:
		return simulated, nil
	case node == nodeAuto:
		return m.best(), nil
	case m.privileged:
		return withContainers, nil
	case m.hasSudo:
		m.say("Real containers need root privileges, so `make up` runs sudo.")
		return withSudo, nil
	}
	return 0, errors.New("cannot run containers on this machine without root or sudo: try NODE=docker, or simulate pods with NODE=kwok")
}

// best returns the best available mode. In order of preference, the modes are real containers on this machine, real containers in docker,
// and simulated pods.
func (m machine) best() runMode {
	here := m.containers()
	if here == nil {
		return withContainers
	}
	if m.hasPackages && !m.privileged && m.hasSudo && m.agreesToSudo() {
		return withSudo
	}
	there := m.docker()
	if there == nil {
		return inDocker
	}
	m.say(fmt.Sprintf("Pods will be simulated: %v, and %v.", here, there))
	return simulated
}
