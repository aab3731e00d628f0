// Package supervisor is the main process of a workload's unit. It runs the command once, records its output and exit code, forwards its
// ports, checks its health and runs additional commands. Restarts are left to systemd, which also kills any processes that a run leaves
// behind.
package supervisor

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/coreos/go-systemd/v22/daemon"
	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/engine/process/internal/sandbox"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

const (
	// shutdownGrace is the workload's grace period when systemd stops the unit, as it does before a reboot.
	shutdownGrace = 10 * time.Second
	firstBackoff  = 100 * time.Millisecond
	maxBackoff    = time.Minute
	// steadyAfter is the run time after which an exit does not count as a crash loop, and resets the backoff.
	steadyAfter = 10 * time.Second
)

type supervisor struct {
	workload *store.Workload
	sandbox  *sandbox.Sandbox
	main     *child
	output   *output
	// started is closed once the command is running or has failed to start.
	started chan struct{}
	stops   chan time.Duration
	// answering is read-locked while an Exec or WaitExec request is served, so that the supervisor can wait for the last results to be sent
	// before it exits.
	answering sync.RWMutex
	execs     sync.Map // by ID: *execution

	mu     sync.Mutex
	status store.Status
}

// Run supervises one run of a workload. If it returns an error, systemd starts the next run.
func Run(ctx context.Context, w *store.Workload) error {
	before, err := w.Status()
	if err != nil {
		return err
	}
	if w.Spec.Once && before.Phase != store.Starting { // Restarted by hand on the machine: do not run it again.
		_, err := daemon.SdNotify(false, daemon.SdNotifyReady)
		return err
	}
	s := &supervisor{workload: w, status: before, started: make(chan struct{}), stops: make(chan time.Duration, 16)}
	s.stopOnSignal()
	if err := s.listen(ctx); err != nil {
		return err
	}
	begun, kills := time.Now(), w.Event("memory.events", "oom_kill")
	failure := s.start(ctx)
	close(s.started)
	// Notify systemd even after a failed start. The workload's status reports the failure.
	if _, err := daemon.SdNotify(false, daemon.SdNotifyReady); err != nil {
		log.Printf("cannot notify systemd: %v", err)
	}
	// Do not restart if the first run fails to start. The caller of Start decides whether to retry.
	code, stopped := cannotExecute, before.Runs == 0
	if failure == nil {
		go s.checkHealth()
		code, stopped = s.wait()
		s.output.drain()
	}
	end := store.Status{
		Phase: store.Restarting, Runs: before.Runs + 1, ExitCode: code, Failure: wire.NewError(failure),
		OutOfMemory: code != 0 && w.Event("memory.events", "oom_kill") != kills, Backoff: backoff(before.Backoff, time.Since(begun)),
	}
	if stopped || w.Spec.Once || w.Spec.UntilSuccess && code == 0 || store.Exists(w.LastRunMark()) {
		end.Phase = store.Ended
	}
	s.report(func(status *store.Status) {
		if end.StartedAt = status.StartedAt; failure != nil {
			end.StartedAt = before.StartedAt
		}
		*status = end
	})
	return s.finish(end)
}

func (s *supervisor) stopOnSignal() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM)
	go func() {
		<-signals
		s.stops <- shutdownGrace
	}()
}

func (s *supervisor) start(ctx context.Context) (err error) {
	listeners, err := listenOnPorts(ctx, s.workload.Spec.Publish)
	if err != nil {
		return err
	}
	s.main = &child{terminal: s.workload.Spec.TTY}
	theirs, err := s.main.connect()
	defer closeAll(theirs[:]...)
	if err != nil {
		return err
	}
	if !s.workload.Spec.Stdin && !s.main.terminal {
		closeAll(s.main.stdin)
	}
	s.output = newOutput(s.workload.Path("logs"), s.main)
	if s.sandbox, err = sandbox.New(s.workload, theirs); err != nil {
		return err
	}
	if s.workload.OwnNetwork() {
		if err := s.connectNetwork(ctx); err != nil {
			return err
		}
	}
	// Persist the run before it begins, so that a crash cannot cause a run-once workload to run again.
	if err := s.update(func(status *store.Status) { status.StartedAt, status.ExitCode = time.Now(), store.Killed }); err != nil {
		return err
	}
	if err := s.sandbox.Release(); err != nil {
		return err
	}
	for port, l := range listeners {
		go accept(l, s.forwardTo(ctx, port))
	}
	s.report(func(status *store.Status) {
		*status = store.Status{Phase: store.Running, StartedAt: status.StartedAt, Runs: status.Runs + 1, ExitCode: store.Killed}
	})
	return nil
}

// wait waits for the main process. It returns the exit code, and whether a stop was requested.
func (s *supervisor) wait() (code int, stopped bool) {
	main, exited := s.sandbox.Main, make(chan int)
	go func() { exited <- exitCode(main) }()
	for {
		select {
		case code := <-exited:
			return code, stopped
		case grace := <-s.stops:
			if stopped = true; grace > 0 {
				_ = main.Process.Signal(stopSignal(s.workload.Image.Config.StopSignal))
			}
			time.AfterFunc(grace, func() { _ = main.Process.Kill() })
		}
	}
}

func (s *supervisor) finish(end store.Status) error {
	atMost(drainTimeout, s.answering.Lock)
	if end.Phase == store.Ended {
		return nil
	}
	select {
	case <-s.stops:
		return nil
	case <-time.After(end.Backoff):
	}
	if end.Failure != nil {
		return end.Failure
	}
	return fmt.Errorf("the workload exited with code %d", end.ExitCode)
}

// update changes the status, and saves it if it differs.
func (s *supervisor) update(change func(*store.Status)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.status
	if change(&s.status); s.status == before {
		return nil
	}
	if s.status.Phase == store.Running && s.status.StartedAt.Equal(before.StartedAt) {
		return s.workload.SetStatus(s.status)
	}
	return s.workload.SaveStatus(s.status)
}

// report is like update, but only logs an error, because a full disk must not terminate the workload.
func (s *supervisor) report(change func(*store.Status)) {
	if err := s.update(change); err != nil {
		log.Printf("cannot save the status: %v", err)
	}
}

func (s *supervisor) running() bool {
	<-s.started
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status.Phase == store.Running && s.sandbox != nil
}

func backoff(last, ran time.Duration) time.Duration {
	if ran > steadyAfter {
		return firstBackoff
	}
	return min(max(2*last, firstBackoff), maxBackoff)
}

func stopSignal(name string) syscall.Signal {
	if n, err := strconv.Atoi(name); err == nil {
		return syscall.Signal(n)
	}
	if n := unix.SignalNum("SIG" + strings.TrimPrefix(name, "SIG")); n != 0 {
		return n
	}
	return syscall.SIGTERM
}

// exitCode waits for a process and returns its exit code. If a signal killed it, the code is 128 plus the signal number.
func exitCode(cmd *exec.Cmd) int {
	if exit, ok := errors.AsType[*exec.ExitError](cmd.Wait()); ok {
		if status, ok := exit.Sys().(syscall.WaitStatus); ok && status.Signaled() {
			return 128 + int(status.Signal())
		}
	}
	return cmd.ProcessState.ExitCode()
}

// atMost waits for f, but no longer than limit.
func atMost(limit time.Duration, f func()) {
	done := make(chan struct{})
	go func() {
		f()
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(limit):
	}
}
