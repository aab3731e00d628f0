package figures

import (
	"cmp"
	"fmt"
	"strings"
)

// These goals are multiples of the figures of goalRelease.
const (
	goalRelease      = "v0.9.0"
	goalReleaseStart = 1.05
	goalReleaseOther = 1.1
)

// Release holds the figures of an earlier release, which were measured with this tree's cluster settings.
type Release struct {
	Version string        `json:"version"`
	Images  *Images       `json:"images,omitempty"`
	Changes *Changes      `json:"changes,omitempty"`
	Sync    *Sync         `json:"sync,omitempty"`
	Burst   *ReleaseBurst `json:"burst,omitempty"`
}

// A ReleaseBurst is a burst without its baselines.
type ReleaseBurst struct {
	Circumstances
	Burst
}

// OfRelease returns the figures of a release, for updating. It discards the figures of any other release.
func (r *Run) OfRelease(version string) *Release {
	if r.Release == nil || r.Release.Version != version {
		r.Release = &Release{Version: version}
	}
	return r.Release
}

// A FigurePair holds one figure of this tree, and the figure that it is compared with, such as that of an earlier release.
type FigurePair struct {
	What        string
	Now, Before float64
	// Format formats either figure.
	Format string
	// goal is the highest acceptable ratio, or zero.
	goal float64
}

// Comparisons returns the figures that were measured for both versions on the same hardware.
func (r *Run) Comparisons() (all []FigurePair) {
	const duration, count = "%.2f s", "%.0f"
	release := cmp.Or(r.Release, &Release{})
	if now, before := r.Changes, release.Changes; now != nil && before != nil && now.Cost != nil && now.Machine.same(before.Machine) {
		change := func(what string, now, before *Load, took, tookBefore Percentiles) []FigurePair {
			return []FigurePair{
				{what + ", p50", took.P50, tookBefore.P50, duration, 0},
				{what + ", requests", now.AllRequests(), before.AllRequests(), count, 0},
				{what + ", API server's CPU time", now.CPU[APIServer], before.CPU[APIServer], duration, 0},
			}
		}
		all = append(all, change("a single change", now.Cost, before.Cost, now.Single, before.Single)...)
		all = append(all, change("each change in a row", now.RowCost, before.RowCost, now.Change.Platform, before.Change.Platform)...)
		if before.Rounds > 0 {
			all = append(all,
				FigurePair{"the first `up` of a stack, p50", now.Clone.Outside.P50, before.Clone.Outside.P50, duration, goalReleaseStart},
				FigurePair{"a clone of that stack, p50", now.Clone.Platform.P50, before.Clone.Platform.P50, duration, 0},
				FigurePair{"`down`, p50", now.Down.Platform.P50, before.Down.Platform.P50, duration, goalReleaseOther})
		}
	}
	if now, before := r.Images, release.Images; now != nil && before != nil && now.Machine.same(before.Machine) {
		all = append(all,
			FigurePair{"creating an environment, p50", now.Create.Platform.P50, before.Create.Platform.P50, duration, 0},
			FigurePair{"starting an environment, p50", now.Start.Platform.P50, before.Start.Platform.P50, duration, goalReleaseStart})
	}
	if now, before := r.Sync, release.Sync; now != nil && before != nil && now.Machine.same(before.Machine) && now.Large.Files == before.Large.Files {
		all = append(all,
			FigurePair{"an edit under `up --watch`, p50", now.Edit.Platform.P50, before.Edit.Platform.P50, "%.3f s", goalReleaseOther},
			FigurePair{"a `sync` without changes, p50", now.Large.Check.Platform.P50, before.Large.Check.Platform.P50, duration, goalReleaseOther},
			FigurePair{"the first `sync`, p50", now.Large.First.Platform.P50, before.Large.First.Platform.P50, duration, 0})
	}
	if before := release.Burst; before != nil && len(r.Bursts) > 0 && cmp.Or(r.BurstAlone, &r.Circumstances).Machine.same(before.Machine) {
		if now := r.Bursts[0]; now.Cost != nil && now.Environments == before.Environments {
			all = append(all, FigurePair{fmt.Sprintf("a burst of %d", now.Environments), now.Platform, before.Platform, duration, 0})
		}
	}
	return all
}

func (m Machine) same(other Machine) bool { return m.CPU == other.CPU && m.Cores == other.Cores }

func (r *Run) releaseGoals(t *strings.Builder) {
	for _, c := range r.Comparisons() {
		if r.Release.Version != goalRelease {
			c.goal = 0
		}
		c.write(t, r.Release.Version)
	}
}

// write writes the comparison as a row of the goals. against names the source of c.Before.
func (c FigurePair) write(t *strings.Builder, against string) {
	what := c.What + ", against " + against
	have := fmt.Sprintf("%.2f ("+c.Format+" against "+c.Format+")", c.Now/c.Before, c.Now, c.Before)
	if c.goal == 0 {
		fmt.Fprintf(t, "| %s | | %s | |\n", what, have)
	} else {
		row(t, what, fmt.Sprintf("<= %g times", c.goal), have, c.Now <= c.goal*c.Before)
	}
}
