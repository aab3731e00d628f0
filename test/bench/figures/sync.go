package figures

import (
	"fmt"
	"strings"
)

const goalEditFactor, goalLargeEditFactor = 0.5, 3

// Sync holds the timings of syncing a project's directory, on a real node.
type Sync struct {
	Circumstances
	Rounds int `json:"rounds"`
	// Edit is the time from saving a file until the response reflects the edit. Its baseline is docker compose watch.
	Edit Latency `json:"edit"`
	// LargeEdit is the time of the same edit in a project that also has the files of Large. Its baseline is the edit without those files.
	// It is nil in the results of earlier runs.
	LargeEdit *Latency `json:"largeEdit,omitempty"`
	// Large has ten times the files of Small.
	Small Copies `json:"small"`
	Large Copies `json:"large"`
}

// Copies holds the timings of copying one directory tree. The baseline is rsync through kubectl exec.
type Copies struct {
	Files int `json:"files"`
	// First is the time to copy all files. Check is the time of a sync that finds no change.
	First Latency `json:"first"`
	Check Latency `json:"check"`
}

func (s *Sync) goals(t *strings.Builder) {
	if s == nil {
		return
	}
	compare := func(what, goal string, l Latency, factor float64) {
		row(t, "real node, p50: "+what, goal, seconds(l.Platform.P50)+" against "+seconds(l.Outside.P50), l.Platform.P50 <= factor*l.Outside.P50)
	}
	compare("from a saved file to the updated response, against docker compose watch", "<= 0.5 times", s.Edit, goalEditFactor)
	if s.LargeEdit != nil {
		compare(fmt.Sprintf("the same edit in a project of %d files, against a small project", s.Large.Files), "<= 3 times", *s.LargeEdit, goalLargeEditFactor)
	}
	compare(fmt.Sprintf("the first sync of %d files, against rsync", s.Large.Files), "<= 1 times", s.Large.First, 1)
	compare("a sync of those files without changes, against rsync", "<= 1 times", s.Large.Check, 1)
	first, check := s.Large.First.Platform.P50/s.Small.First.Platform.P50, s.Large.Check.Platform.P50/s.Small.Check.Platform.P50
	row(t, "real node, p50: slowdown of both syncs with ten times as many files", "<= 10 times", fmt.Sprintf("%.1f and %.1f times", first, check), max(first, check) <= 10)
}

func (s *Sync) details(t *strings.Builder) {
	if s != nil {
		t.WriteString("\n## File sync on a real node\n")
		s.circumstances(t, fmt.Sprintf("%d of each sync, and %d edits", s.Rounds, 4*s.Rounds))
	}
}
