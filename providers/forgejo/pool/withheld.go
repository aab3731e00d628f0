package pool

import (
	"slices"
	"time"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
)

const (
	// withheldAfter is how long a job must wait while a runner is idle before the job counts as withheld. It exceeds the minute for which
	// Forgejo still lists a dead runner as idle.
	withheldAfter = 90 * time.Second
	// withheldFor is how long a job counts as withheld without new evidence. It is long enough for the next spare runner to start. It also
	// limits the job's delay in a pool that has no room for a spare.
	withheldFor = 5 * time.Minute
)

// A hold marks a job as withheld.
type hold struct {
	// seen is the start of the last poll at which an idle runner had not been given the job.
	seen       time.Time
	repository int64
}

// withheld finds the jobs that the server lists as waiting but gives to no runner, for example because of a concurrency group. The API
// does not mark them, so the evidence is an idle runner that could have taken them. waiting holds the time since which each job has
// waited, and `before` is the result of the previous call.
func withheld(s State, waiting map[jobKey]time.Time, before map[jobKey]hold) map[jobKey]hold {
	idle, limit := longIdle(s), s.Listing.Began.Add(-withheldAfter)
	started, released := startedRuns(s.Listing.Jobs), releasedRepositories(s.Listing, before)
	found := map[jobKey]hold{}
	for _, j := range s.Jobs {
		k := keyOf(queued(j))
		byRun := j.RunID != 0 && s.Settings.Gitea == nil // Only Forgejo withholds and releases whole runs.
		switch {
		case byRun && started[j.RunID], !byRun && released[j.RepoID], waiting[k].After(limit):
		case slices.ContainsFunc(idle, func(i *forgejov1.RunnerInstance) bool { return asksFor(i, j) }):
			found[k] = hold{seen: s.Listing.Began, repository: j.RepoID}
		case s.Listing.Began.Sub(before[k].seen) < withheldFor:
			found[k] = before[k]
		}
	}
	return found
}

// longIdle returns the idle runners that connected at least withheldAfter before the poll. It omits drained runners, which get no jobs.
func longIdle(s State) []*forgejov1.RunnerInstance {
	snap, limit := snapshotOf(s), s.Listing.Began.Add(-withheldAfter)
	var idle []*forgejov1.RunnerInstance
	for n := range s.Instances {
		if i := &s.Instances[n]; snap.idle(i) && !i.Spec.ForProvider.Drain && !i.Status.AtProvider.OnlineTime.After(limit) {
			idle = append(idle, i)
		}
	}
	return idle
}

// passedOver returns the names of the Gitea runners that have not received a withheld job, and must be replaced. Gitea searches its queue
// only for a runner's first request and after the queue has changed, so an idle runner can miss a job for good. Forgejo's runner forces a
// search with each request.
func passedOver(s State) []string {
	if s.Settings.Gitea == nil || len(s.Withheld) == 0 || s.Gate != nil {
		return nil
	}
	var names []string
	for _, i := range longIdle(s) {
		if slices.ContainsFunc(s.Jobs, func(j api.Job) bool { return !s.Withheld[keyOf(queued(j))].seen.IsZero() && asksFor(i, j) }) {
			names = append(names, i.Name)
		}
	}
	return names
}

// startedRuns returns the workflow runs with a running job. A concurrency group releases all jobs of a run at once.
func startedRuns(jobs []api.Job) map[int64]bool {
	started := map[int64]bool{}
	for _, j := range jobs {
		if j.Status == api.JobRunning && j.RunID != 0 {
			started[j.RunID] = true
		}
	}
	return started
}

// releasedRepositories returns the repositories in which a withheld job has stopped waiting. Forgejo 15 does not report which run a job
// belongs to, so any other job of the repository may have been released with it.
func releasedRepositories(l *serverpoll.Listing, before map[jobKey]hold) map[int64]bool {
	status := map[jobKey]api.JobStatus{}
	for _, j := range l.Jobs {
		status[keyOf(queued(j))] = j.Status
	}
	released := map[int64]bool{}
	for k, h := range before {
		if status[k] == api.JobRunning || status[k] == "" && l.All {
			released[h.repository] = true
		}
	}
	return released
}

// asksFor reports whether a runner would take a job.
func asksFor(i *forgejov1.RunnerInstance, j api.Job) bool {
	handle := runnerobjects.Handle(i)
	return (handle == "" || handle == j.Handle) && serves(i.Spec.ForProvider.Config.Labels, j)
}

// withoutWithheld returns the state with the withheld jobs replaced by one spare runner for each of their repositories. Targeted runners
// for those jobs could fill the pool, and block the very job that the withheld jobs are waiting for.
func (s State) withoutWithheld() State {
	repositories := map[int64]bool{}
	var jobs []api.Job
	for _, j := range s.Jobs {
		if _, held := s.Withheld[keyOf(queued(j))]; held {
			repositories[j.RepoID] = true
		} else {
			jobs = append(jobs, j)
		}
	}
	s.Jobs, s.Minimum = jobs, max(s.Minimum, len(repositories))
	return s
}

// stranded returns the names of the targeted runners whose job is no longer assigned to the pool. Unless they are drained, they would wait
// for that job until they time out.
func stranded(s State, snap snapshot) []string {
	waits := map[string]bool{}
	for _, j := range s.Jobs {
		waits[j.Handle] = true
	}
	var names []string
	for n := range s.Instances {
		i := &s.Instances[n]
		handle := runnerobjects.Handle(i)
		// If the queue is too long to read, an unlisted job may still be waiting. In that case, drain the runner only once it is idle, and
		// so has had a chance to request the job.
		known := s.Listing.All || snap.idle(i)
		if handle != "" && !waits[handle] && known && !hasResult(i) && !snap.busy(i) && snap.available(i) {
			names = append(names, i.Name)
		}
	}
	return names
}
