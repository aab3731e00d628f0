// Package activity detects whether a container is in use. The agent takes samples inside it, and provider-runtime compares them.
package activity

import "time"

// Command prints a [Sample] as JSON, in a container that has the agent.
func Command() []string { return []string{"/.steading/bin/agent", "sample"} }

// A Sample is what a container's /proc shows at one moment.
type Sample struct {
	// Sessions are processes that were started from outside, as by kubectl exec, or that have a terminal of their own.
	Sessions int `json:"sessions"`
	// Connections to ports that the container listens on.
	Connections int `json:"connections"`
	// Accepted counts all connections ever accepted, so that short ones between two samples are seen.
	Accepted uint64 `json:"accepted"`
	// CPU time of all processes and their ended children.
	CPU time.Duration `json:"cpu"`
}

// workPercent is the share of one core above which a container counts as busy. Idle servers stay below it.
const workPercent = 2

// UsedSince reports whether the container was used since an earlier sample. Counters that went back count as use: a process
// ended, or the container restarted.
func (s *Sample) UsedSince(before Sample, elapsed time.Duration) bool {
	worked := s.CPU - before.CPU
	return before.open() || s.open() || s.Accepted != before.Accepted || worked < 0 || worked > elapsed*workPercent/100
}

func (s *Sample) open() bool { return s.Sessions > 0 || s.Connections > 0 }
