package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/steading-dev/steading/agent/flush"
	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/agent/tasklog"
	"github.com/steading-dev/steading/agent/termination"
)

// stoppingFile signals to the other agent processes in a pod that the pod is stopping.
const stoppingFile = service.PodFolder + "/.steading-stopping"

const terminationLog = "/dev/termination-log"

// holdGrace is how long a hold lasts while no one-off command is running. It gives the kubectl plugin time to connect, and to have the pod
// replaced afterwards.
const holdGrace = time.Minute

func once(ctx context.Context, seconds string, command []string) error {
	if result := results.Read(); result != nil {
		os.Exit(idleAfter(ctx, *result))
	}
	code, err := runTask(ctx, service.Task{}, seconds, command)
	if err == nil && code != 0 {
		exitFailed(code)
	}
	return err
}

// exitFailed exits with the code of a command that has failed. If no retries are left, it reports that in the termination message.
func exitFailed(code int) {
	if exists(stoppingFile) { // Stopped by the kubelet: keep a failed hook's termination message.
		os.Exit(code)
	}
	reportFailedVolume()
	retries := service.Retries{Folder: service.PodFolder, Limit: os.Getenv(service.RetriesVariable)}
	err := retries.RecordFailure()
	if err == nil && retries.Exhausted() {
		err = results.Report(termination.Result{ExitCode: int32(code)}) //nolint:gosec // An exit code is below 256.
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
	os.Exit(code)
}

// finish runs the command of a one-off service in a long-running container. After the command has completed, the container exits once,
// because provider-runtime detects completion only from a termination message. The restarted container idles.
func finish(ctx context.Context, seconds string, command []string) error {
	if result := results.Read(); result != nil {
		os.Exit(idleAfter(ctx, *result))
	}
	_ = os.Remove(stoppingFile) // Left over if the container was restarted after postStart failed.
	code, err := runTask(ctx, service.Task{MayLast: true}, seconds, command)
	if err != nil {
		return err
	}
	if code != 0 {
		exitFailed(code)
	}
	return results.Report(termination.Result{})
}

func runTask(ctx context.Context, task service.Task, seconds string, command []string) (int, error) {
	timeout, err := time.ParseDuration(seconds + "s")
	if err != nil {
		return 0, err
	}
	task.Folder = service.OnceFolder
	task.Flush = flush.Volumes
	task.Change = os.Getenv(service.ChangeVariable)
	task.EarlierChange = os.Getenv(service.EarlierChangeVariable)
	task.Restart = os.Getenv(service.RestartVariable)
	task.Data = os.Getenv(service.DataVariable)
	log := tasklog.NewRecorder()
	defer log.Save(taskLogFile) //nolint:errcheck // On error, only the node keeps the log.
	stdout, stderr := log.Tee(os.Stdout), log.Tee(os.Stderr)
	task.Log = stderr
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, stopSignals...)
	return task.Run(func() (int, error) {
		exit, err := process.Init(ctx, command, timeout, stdout, stderr)
		code := exit.Code
		if code == 0 && (len(signals) > 0 || exists(stoppingFile)) { // The command exited because it was stopped, so it did not complete.
			code = 128 + int(syscall.SIGTERM)
		}
		return code, err
	})
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

func hold(ctx context.Context, since string, command []string) error {
	ctx, restore := signal.NotifyContext(ctx, stopSignals...)
	defer restore()
	if (service.Hold{Since: since, Folder: service.PodFolder, Grace: holdGrace, Log: os.Stderr}).Await(ctx) != nil {
		return errStopped
	}
	return service.Become(command)
}

func oneOff(argument string, command []string) error {
	o, err := service.Parse[service.OneOff](argument)
	if err != nil {
		return err
	}
	err = o.Become(service.PodFolder, command)
	if errors.Is(err, service.ErrCannotRun) {
		return session.StartError(err.Error())
	}
	return err
}
