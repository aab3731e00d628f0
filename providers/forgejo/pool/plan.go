package pool

import (
	"cmp"
	"slices"
	"time"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
)

// A Plan lists the runners that were needed at one poll and have not been created yet.
type Plan struct {
	// Listing is the listing that the plan was computed from. It is zero if there is no plan.
	Listing ListingID
	// Generation is the generation of the settings that the plan was computed for.
	Generation int64
	Wants      []Want
}

// A ListingID identifies a poll's result across sessions.
type ListingID struct {
	Session string
	Number  int64
}

// plan returns the runners to create: one for each waiting job, plus the minimum, minus the available runners. It also returns the names of
// the idle runners to drain.
func plan(s State, snap snapshot) (wants []Want, idle []string) {
	waiting := map[jobKey]bool{}
	for _, j := range s.Jobs {
		waiting[keyOf(queued(j))] = true
	}
	free, covered := offers(s, snap, waiting)
	var uncovered []Want
	for _, j := range s.Jobs {
		q := queued(j)
		if !covered[keyOf(q)] {
			uncovered = append(uncovered, Want{Job: &q})
		}
	}
	// Runners without a job of their own will take the oldest jobs, so those jobs need no new runner.
	taken := min(len(free), len(uncovered))
	wants = uncovered[taken:]
	spares := s.Minimum - (len(free) - taken)
	idle = surplus(s, snap, free, -spares)
	if taken == 0 && spares == 0 {
		idle = aged(s, snap, free)
	}
	return append(slices.Clip(wants), make([]Want, max(0, spares))...), idle
}

// aged returns the name of the oldest spare runner if all spares are idle and that runner is past half its lifetime. Draining the runner
// avoids a timeout, which would be recorded as a failure. The next poll replaces it.
func aged(s State, snap snapshot, free []*forgejov1.RunnerInstance) []string {
	if s.Gate != nil || len(free) == 0 || slices.ContainsFunc(free, func(i *forgejov1.RunnerInstance) bool { return !snap.idle(i) }) {
		return nil
	}
	oldest := slices.MinFunc(free, func(a, b *forgejov1.RunnerInstance) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	if half := lifetime(oldest) / 2; s.Now.Sub(oldest.CreationTimestamp.Time) < half {
		return nil
	}
	return []string{oldest.Name}
}

// surplus names up to n free runners that have been idle beyond the idle timeout, longest first.
func surplus(s State, snap snapshot, free []*forgejov1.RunnerInstance, n int) []string {
	if s.Settings.IdleTimeoutSeconds == 0 || n <= 0 {
		return nil
	}
	free = slices.DeleteFunc(slices.Clone(free), func(i *forgejov1.RunnerInstance) bool {
		return !snap.idle(i) || s.Now.Sub(i.Status.AtProvider.OnlineTime.Time) < time.Duration(s.Settings.IdleTimeoutSeconds)*time.Second
	})
	slices.SortFunc(free, func(a, b *forgejov1.RunnerInstance) int {
		return cmp.Or(a.Status.AtProvider.OnlineTime.Compare(b.Status.AtProvider.OnlineTime.Time), cmp.Compare(a.Name, b.Name))
	})
	names := make([]string, 0, len(free))
	for _, i := range free[:min(n, len(free))] {
		names = append(names, i.Name)
	}
	return names
}

// lost returns the names of runners that went offline without a job. It returns only as many as must be drained to make room for the wanted
// number of new runners.
func lost(s State, snap snapshot, wants int) []string {
	var names []string
	room := int(s.Settings.MaxRunners)
	for n := range s.Instances {
		i := &s.Instances[n]
		goes := i.Spec.ForProvider.Drain || i.DeletionTimestamp != nil
		if live(i, s.Now) && !goes {
			room--
		}
		if !hasResult(i) && !goes && !snap.busy(i) && snap.lost(i) {
			names = append(names, i.Name)
		}
	}
	return names[:min(max(0, wants-max(0, room)), len(names))]
}

// offers splits the available runners: covered holds the waiting jobs that have their own runner, and free holds the other runners. A
// targeted runner can take no other job, so it is never free.
func offers(s State, snap snapshot, waiting map[jobKey]bool) (free []*forgejov1.RunnerInstance, covered map[jobKey]bool) {
	covered = map[jobKey]bool{}
	for n := range s.Instances {
		i := &s.Instances[n]
		if !snap.available(i) {
			continue
		}
		p := i.Spec.ForProvider
		switch {
		case p.Job != nil && waiting[keyOf(*p.Job)] && !covered[keyOf(*p.Job)]:
			covered[keyOf(*p.Job)] = true
		case p.Job != nil && p.Config.Assignment == steading.AssignTargeted:
		default:
			free = append(free, i)
		}
	}
	return free, covered
}

// take splits off as many wanted runners as the pool has room for, in the order of the fairness setting.
func (p Plan) take(s State, room int) (taken []Want, rest Plan) {
	wants := p.Wants
	if s.Settings.Fairness == steading.FairnessOwner {
		wants = fair(wants, runningBy(s))
	}
	n := min(max(0, room), len(wants))
	return wants[:n:n], Plan{Listing: p.Listing, Generation: p.Generation, Wants: wants[n:]}
}

// runningBy counts live runners by the owner of the job that they were created for.
func runningBy(s State) map[int64]int {
	by := map[int64]int{}
	for n := range s.Instances {
		i := &s.Instances[n]
		if j := i.Spec.ForProvider.Job; j != nil && live(i, s.Now) {
			by[j.OwnerID]++
		}
	}
	return by
}

// pinned returns the jobs for which a runner was created that can still take them. A lost runner cannot. A busy runner cannot either: if
// its own job is still waiting, it has taken a different job.
func pinned(instances []forgejov1.RunnerInstance, snap snapshot) map[jobKey]bool {
	p := map[jobKey]bool{}
	for n := range instances {
		i := &instances[n]
		if j := i.Spec.ForProvider.Job; j != nil && !hasResult(i) && !snap.busy(i) && !snap.lost(i) {
			p[keyOf(*j)] = true
		}
	}
	return p
}

func snapshotOf(s State) snapshot {
	snap := snapshot{of: s.Settings.Forge(), runners: map[int64]api.Runner{}, gone: s.Gone, offline: s.Offline}
	if s.Listing != nil {
		snap.began, snap.runners = s.Listing.Began, s.Listing.Runners
	}
	return snap
}
