package forgejo

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/steading-dev/steading/test/fakes/forgejo/internal/wire"
)

// The statuses of a job. The API lists only waiting and running jobs.
const (
	StatusBlocked   = "blocked"
	StatusWaiting   = "waiting"
	StatusRunning   = "running"
	StatusSuccess   = "success"
	StatusFailure   = "failure"
	StatusCancelled = "cancelled"
	StatusSkipped   = "skipped"
)

type job struct {
	id      int64
	run     int64
	repo    *repo
	name    string
	needs   []string
	always  bool
	runsOn  []string
	payload string
	group   string

	status  string
	attempt int64
	handle  string
	task    *task // The task of the current attempt.
	updated time.Time
	deleted bool
	tasks   []*task // The tasks of all attempts.
}

// A task is an attempt of a job on a runner.
type task struct {
	id      int64
	job     *job
	attempt int64
	runner  *runner
	status  string
	started time.Time
	updated time.Time
	stopped time.Time
	log     []wire.LogRow
	closed  bool // True once the log is archived.
}

// A NewJob describes a job for [Server.Queue].
type NewJob struct {
	// Repository is owner/name.
	Repository string `json:"repository"`
	// Name is the job's name. Default: "job".
	Name string `json:"name,omitempty"`
	// Labels lists the labels that a runner needs to take the job. The runner must have all of them.
	Labels []string `json:"labels"`
	// Payload is sent to the runner in place of the workflow. See package onejob.
	Payload string `json:"payload,omitempty"`
	// With is the ID of another job whose workflow run this job joins. If it is zero, the job gets its own run.
	With int64 `json:"with,omitempty"`
	// Needs lists the names of other jobs in the run that this job depends on. The job stays blocked until a runner reports a result and
	// all of those jobs have finished.
	Needs []string `json:"needs,omitempty"`
	// Always runs the job even if a job that it needs did not pass.
	Always bool `json:"always,omitempty"`
	// Blocked hides the job from all lists until [Server.Unblock] is called.
	Blocked bool `json:"blocked,omitempty"`
	// Group is the concurrency group of the job's run, without cancel-in-progress. The job is listed as waiting, but no runner gets it
	// until the earlier runs of the group have finished.
	Group string `json:"group,omitempty"`
}

// A Job is a snapshot of a job, for a test to inspect.
type Job struct {
	ID         int64    `json:"id"`
	Repository string   `json:"repository"`
	Name       string   `json:"name"`
	Labels     []string `json:"labels"`
	Status     string   `json:"status"`
	Attempt    int64    `json:"attempt"`
	Handle     string   `json:"handle"`
	// Runs lists the runners that were given the job, in order. No runner appears twice for one attempt.
	Runs []Run `json:"runs,omitempty"`
}

// A Run records that an attempt of a job was given to a runner.
type Run struct {
	Attempt    int64     `json:"attempt"`
	Task       int64     `json:"task"`
	Runner     int64     `json:"runner"`
	RunnerName string    `json:"runnerName"`
	Status     string    `json:"status"`
	Started    time.Time `json:"started"`
	Stopped    time.Time `json:"stopped,omitzero"`
}

// Queue queues a job, and returns its ID.
func (s *Server) Queue(n NewJob) (int64, error) {
	defer s.lock()()
	r := s.repos[n.Repository]
	if r == nil {
		return 0, fmt.Errorf("there is no repository %q", n.Repository)
	}
	j := &job{id: s.nextID(), run: s.nextID(), repo: r, name: n.Name, needs: n.Needs, always: n.Always, runsOn: slices.Clone(n.Labels), payload: n.Payload, group: n.Group}
	if n.With != 0 {
		other := slices.IndexFunc(s.jobs, func(o *job) bool { return o.id == n.With })
		if other < 0 {
			return 0, fmt.Errorf("there is no job %d", n.With)
		}
		j.run = s.jobs[other].run
	}
	if j.name == "" {
		j.name = "job"
	}
	s.jobs = append(s.jobs, j)
	s.attempt(j)
	if n.Blocked || len(n.Needs) > 0 {
		j.status = StatusBlocked
	}
	return j.id, nil
}

// attempt starts a new attempt of a job.
func (s *Server) attempt(j *job) {
	j.attempt++
	j.handle, j.task, j.status, j.updated = string(uuid.NewUUID()), nil, StatusWaiting, s.now()
	s.tasksVersion++
}

// Unblock releases a job that was queued as blocked.
func (s *Server) Unblock(id int64) error {
	return s.change(id, func(j *job) error {
		if j.status != StatusBlocked {
			return fmt.Errorf("job %d is %s", id, j.status)
		}
		j.status, j.updated = StatusWaiting, s.now()
		s.tasksVersion++
		return nil
	})
}

// Cancel cancels a job, as a user can. If an ephemeral runner has taken the job, that runner is deleted.
func (s *Server) Cancel(id int64) error {
	return s.change(id, func(j *job) error {
		if finished(j.status) {
			return fmt.Errorf("job %d is %s", id, j.status)
		}
		s.stop(j, StatusCancelled, "job stopped")
		return nil
	})
}

// Rerun starts another attempt of a finished job, with a new handle.
func (s *Server) Rerun(id int64) error {
	return s.change(id, func(j *job) error {
		if !finished(j.status) {
			return fmt.Errorf("job %d is %s", id, j.status)
		}
		s.attempt(j)
		return nil
	})
}

func (s *Server) change(id int64, f func(*job) error) error {
	defer s.lock()()
	for _, j := range s.jobs {
		if j.id == id && !j.deleted {
			return f(j)
		}
	}
	return fmt.Errorf("there is no job %d", id)
}

func finished(status string) bool {
	return status != StatusBlocked && status != StatusWaiting && status != StatusRunning
}

// Jobs returns all jobs, in the order in which they were queued.
func (s *Server) Jobs() []Job {
	defer s.lock()()
	all := []Job{}
	for _, j := range s.jobs {
		if !j.deleted {
			all = append(all, j.seen())
		}
	}
	return all
}

// Job returns one job.
func (s *Server) Job(id int64) (Job, error) {
	var out Job
	err := s.change(id, func(j *job) error {
		out = j.seen()
		return nil
	})
	return out, err
}

func (j *job) seen() Job {
	out := Job{ID: j.id, Repository: j.repo.fullName(), Name: j.name, Labels: slices.Clone(j.runsOn), Status: j.status, Attempt: j.attempt, Handle: j.handle}
	for _, t := range j.tasks {
		out.Runs = append(out.Runs, Run{
			Attempt: t.attempt, Task: t.id, Runner: t.runner.id, RunnerName: t.runner.name, Status: t.status, Started: t.started, Stopped: t.stopped,
		})
	}
	return out
}

// Log returns the log lines of the job's last attempt that a runner took.
func (s *Server) Log(id int64) ([]string, error) {
	lines := []string{}
	err := s.change(id, func(j *job) error {
		if len(j.tasks) == 0 {
			return nil
		}
		for _, row := range j.tasks[len(j.tasks)-1].log {
			lines = append(lines, row.Content)
		}
		return nil
	})
	return lines, err
}

// servedBy reports whether a runner with these labels may take the job: the job must have labels, and the runner must have all of them.
func (j *job) servedBy(labels []string) bool {
	if len(j.runsOn) == 0 {
		return false
	}
	for _, l := range j.runsOn {
		if !slices.Contains(labels, l) {
			return false
		}
	}
	return true
}

// stop terminates a job before its runner has reported a result.
func (s *Server) stop(j *job, status, why string) {
	if finished(j.status) {
		return
	}
	j.status, j.updated = status, s.now()
	if t := j.task; t != nil {
		s.end(t, status)
		if t.runner.ephemeral {
			s.deleteRunner(t.runner, why)
		}
	}
}

func (s *Server) end(t *task, status string) {
	t.status, t.stopped, t.updated = status, s.now(), s.now()
	t.job.status, t.job.updated = status, s.now()
}

// resolve releases or skips the blocked jobs of a run whose dependencies have finished. Forgejo does this only when a runner sends its
// final report.
func (s *Server) resolve(run int64) {
	for _, j := range s.jobs {
		if j.run != run || j.status != StatusBlocked || len(j.needs) == 0 {
			continue
		}
		needed := func(is func(status string) bool) bool {
			return slices.ContainsFunc(s.jobs, func(o *job) bool { return o.run == run && slices.Contains(j.needs, o.name) && is(o.status) })
		}
		switch {
		case needed(func(status string) bool { return !finished(status) }):
			continue
		case !j.always && needed(func(status string) bool { return status != StatusSuccess }):
			j.status = StatusSkipped
		default:
			j.status = StatusWaiting
		}
		j.updated = s.now()
		s.tasksVersion++
	}
}

// zombieSweep is the interval at which Forgejo searches for tasks whose runners have stopped reporting.
const zombieSweep = 5 * time.Minute

// expire stops the jobs that have waited or run for too long.
func (s *Server) expire() {
	now := s.clock.Now()
	for _, j := range s.jobs {
		switch t := j.task; {
		case finished(j.status):
		case t == nil:
			if now.Sub(j.updated) > s.timeouts.Abandoned {
				s.stop(j, StatusCancelled, "")
			}
		case now.Truncate(zombieSweep).Sub(t.updated) > s.timeouts.Zombie, now.Sub(t.started) > s.timeouts.Endless:
			s.stop(j, StatusFailure, "job stopped")
		}
	}
}

// assign assigns a waiting job to a runner.
func (s *Server) assign(j *job, r *runner) *task {
	now := s.now()
	t := &task{id: s.nextID(), job: j, attempt: j.attempt, runner: r, status: StatusRunning, started: now, updated: now}
	j.task, j.status, j.updated = t, StatusRunning, now
	j.tasks = append(j.tasks, t)
	r.tasks = append(r.tasks, t)
	s.tasks[t.id] = t
	return t
}

// pick returns the longest-waiting job that the runner may take.
func (s *Server) pick(r *runner, fits func(*job) bool) *job {
	var first *job
	for _, j := range s.jobs {
		if j.deleted || j.status != StatusWaiting || !r.serves(j.repo) || !fits(j) || s.queuedBehind(j) {
			continue
		}
		if first == nil || j.updated.Before(first.updated) {
			first = j
		}
	}
	return first
}

// queuedBehind reports whether a job must wait for its concurrency group. That is the case if a job of another run in the same repository
// and group is running, or is older and unfinished.
func (s *Server) queuedBehind(j *job) bool {
	return j.group != "" && slices.ContainsFunc(s.jobs, func(o *job) bool {
		return o.run != j.run && o.repo == j.repo && o.group == j.group && (o.status == StatusRunning || o.id < j.id && !finished(o.status))
	})
}

// serves reports whether jobs of a repository are in the runner's scope.
func (r *runner) serves(in *repo) bool {
	return (r.repo == nil || r.repo == in) && (r.owner == nil || r.owner == in.owner)
}
