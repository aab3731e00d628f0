package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/portcheck"
	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/setupsteps"
	"github.com/steading-dev/steading/agent/userprocs"
)

// volumeMount is where the runtime chart mounts the whole volume for prepare.
const volumeMount = "/.steading/volume"

// Limits on the number of missing VOLUMEs and on the length of the note in a report, because the kubelet truncates long termination
// messages. VOLUMEs beyond maxMissing are reported by the next pod.
const (
	maxMissing  = 8
	longestNote = 1000
)

func prepare(home, workingDir string, declared []string) error {
	mounts, err := imagevolumes.ReadMounts()
	if err != nil {
		return err
	}
	if workingDir == "" {
		workingDir, _ = os.Getwd() // On error, there is no directory to warn about.
	}
	keepAccount := slices.Contains(declared, imagevolumes.UserHome)
	declared = slices.DeleteFunc(declared, func(path string) bool { return path == imagevolumes.UserHome })
	report, err := imagevolumes.Prepare(imagevolumes.Job{
		Volume: volumeMount, Home: home, Declared: declared, Mounts: mounts,
		Account: imagevolumes.OwnAccount(), KeepAccount: keepAccount, WorkingDir: workingDir, Log: os.Stderr,
	})
	if err != nil {
		return err
	}
	report.Filled = imagevolumes.Filled(declared)
	return writeReport(withAgent(report, volumeMount))
}

// withAgent copies the agent to the home volume, and adds its directory to the report. A failure only makes later starts slower.
func withAgent(report imagevolumes.Report, home string) imagevolumes.Report {
	folder, err := imagevolumes.KeepAgent(home, agent.Path)
	if err != nil {
		fmt.Fprintln(os.Stderr, "cannot cache the agent on the home volume, so later starts will be slower:", err)
		return report
	}
	report.Agent = folder
	return report
}

// writeReport writes the report to the termination log for the provider, and exits the process if a VOLUME is missing.
func writeReport(report imagevolumes.Report) error {
	report.Missing = report.Missing[:min(len(report.Missing), maxMissing)]
	report.NotKept = fmt.Sprintf("%.*s", longestNote, report.NotKept)
	report.Outdated = fmt.Sprintf("%.*s", longestNote, report.Outdated)
	if len(strings.Join(report.Filled, "")) > longestNote {
		report.Agent, report.Filled = "", nil // report.Filled is too long for the termination message, so disable the quick start.
	}
	message, err := json.Marshal(report)
	if err != nil {
		return err
	}
	if err := os.WriteFile(terminationLog, message, 0o600); err != nil { //nolint:gosec,nolintlint // The path is a constant.
		return err
	}
	if len(report.Missing) > 0 {
		fmt.Fprintln(os.Stderr, "the container waits until these volumes of the image are mounted:", report.Missing)
		os.Exit(1)
	}
	return nil
}

func runInit(ctx context.Context, seconds string, command []string) error {
	timeout, err := time.ParseDuration(seconds + "s")
	if err != nil {
		return err
	}
	exit, err := process.Start(ctx, command, timeout)
	if err != nil {
		return err
	}
	if exit.Advice != "" {
		fmt.Fprintln(os.Stderr, exit.Advice)
		_ = os.WriteFile(terminationLog, []byte(exit.Advice), 0o600) // On error, the log still has the advice.
	}
	if exit.Code != 0 {
		reportFailedVolume()
	}
	os.Exit(exit.Code)
	return nil
}

func stop(ctx context.Context, self, seconds string) error {
	timeout, err := time.ParseDuration(seconds + "s")
	if err != nil {
		return err
	}
	_ = os.WriteFile(stoppingFile, nil, 0o600) // On error, a one-off service still detects the stop by its signal.

	// Record the running jobs in a separate process, because only the container's user can identify them. Limit its time, so that it does
	// not delay the stop.
	noting, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_ = exec.CommandContext(noting, self, userprocs.Command).Run() //nolint:gosec // The agent's own file.
	return process.Stop(ctx, timeout)
}

func noteJobs() error {
	home, noHome := os.UserHomeDir()
	running, noJobs := activity.Jobs("/proc")
	if err := errors.Join(noHome, noJobs); err != nil {
		return err
	}
	return userprocs.Note(home, running, time.Now())
}

func inspect() error {
	ports, noPorts := portcheck.Listening("/proc")
	mounts, noMounts := imagevolumes.ReadMounts()
	if err := errors.Join(noPorts, noMounts); err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(agent.Inspection{Ports: ports, Passing: mounts.Passing, Repeated: setupsteps.Repeated(service.PodFolder)})
}
