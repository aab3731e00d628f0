// Package activity detects whether a container is in use. The agent takes samples inside it, and provider-runtime compares them.
package activity

import "time"

const agentPath = "/.steading/bin/agent"

// Command returns the command that prints a [Sample] as JSON in a container that has the agent.
func Command() []string { return []string{agentPath, "sample"} }

// A Sample holds the activity counters that are read from a container's /proc at one moment.
type Sample struct {
	// Sessions counts the processes that were started from outside the container, such as by kubectl exec, or whose terminal cannot be
	// observed.
	Sessions int `json:"sessions"`
	// Output is the Unix time, in seconds, of the last output on a terminal that is not counted in Sessions, such as a tmux terminal.
	Output int64 `json:"output,omitempty"`
	// Written counts the bytes written by processes that users started.
	Written uint64 `json:"written,omitempty"`
	// Connections counts the connections to ports that the container listens on.
	Connections int `json:"connections"`
	// Traces counts the connections of the last minute that are still in TIME_WAIT and cannot come from a readiness probe.
	Traces int `json:"traces,omitempty"`
	// Accepted counts all connections ever accepted, so that short ones between two samples are seen.
	Accepted uint64 `json:"accepted"`
	// Dialed counts all connections that were ever opened from inside.
	Dialed uint64 `json:"dialed,omitempty"`
	// CPU is the CPU time of all processes and their exited children.
	CPU time.Duration `json:"cpu"`
}

// A Check describes the container's readiness probe. The zero value means that there is no probe.
type Check struct {
	Period time.Duration
	// Command is true if the probe runs a command. Otherwise the probe connects to the ready port.
	Command bool
}

// Use records the ways in which a container was used. The zero value means that it was idle.
type Use struct{ Sessions, Connections, CPU, Jobs bool }

// workPercent is the share of one core above which a container counts as busy. Idle servers stay below it.
const workPercent = 2

// UseSince returns the use since an earlier sample. A counter that decreased counts as use, because a process exited or the container
// restarted.
func (s *Sample) UseSince(before Sample, elapsed time.Duration, check Check) Use {
	worked := s.CPU - before.CPU
	return Use{
		Sessions:    before.Sessions > 0 || s.Sessions > 0 || s.Output > before.Output,
		Connections: before.Connections > 0 || s.Connections > 0 || s.connectedSince(before, elapsed, check),
		CPU:         worked < 0 || worked > elapsed*workPercent/100,
		Jobs:        s.Written != before.Written,
	}
}

// connectedSince reports whether there were short-lived connections that the readiness probe does not account for.
func (s *Sample) connectedSince(before Sample, elapsed time.Duration, check Check) bool {
	if check.Period <= 0 || s.Accepted < before.Accepted {
		return s.Accepted != before.Accepted
	}
	accepted, checks := s.Accepted-before.Accepted, uint64(elapsed/check.Period)+1 //nolint:gosec // elapsed is never negative.
	if check.Command {
		// A probe command's connection to its own container counts as both dialed and accepted. Each run may open two connections.
		return s.Traces > 0 || accepted > s.Dialed-before.Dialed || accepted > 2*checks
	}
	return s.Traces > 0 || accepted > checks
}
