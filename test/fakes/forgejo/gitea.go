package forgejo

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/test/fakes/forgejo/internal/wire"
)

// giteaVersion is the default version. From 1.27, Gitea still lists a job that calls a reusable workflow, but gives it to no runner
// (models/actions/task.go). This server treats every job without labels in that way.
const giteaVersion = "1.25.5"

// NewGitea returns an empty server that has Gitea's REST API instead of Forgejo's. It assigns jobs by Forgejo's rules, and the faults that
// modify a list have no effect on it.
func NewGitea(o Options) *Server {
	o.Version = cmp.Or(o.Version, giteaVersion)
	s := newServer(o)
	s.on("GET /api/v1/version", RouteVersion, s.getVersion)
	for group, prefix := range prefixes {
		s.scopedOn("GET "+prefix, RouteRunners, group, 0, s.listGiteaRunners)
		s.scopedOn("GET "+prefix+"/{id}", RouteRunner, group, 0, s.getGiteaRunner)
		s.scopedOn("DELETE "+prefix+"/{id}", RouteDeregister, group, 0, s.deregisterRunner)
		s.scopedOn("POST "+prefix+"/registration-token", RouteRegistrationToken, group, 0, s.createRegistrationToken)
		s.scopedOn("GET "+strings.TrimSuffix(prefix, "runners")+"jobs", RouteJobs, group, 0, s.listGiteaJobs)
	}
	s.scopedOn("GET /api/v1/user", RouteUser, "user", 0, s.getUser)
	s.scopedOn("GET /api/v1/repos/{owner}/{repo}/actions/tasks", RouteTasks, "repository", 0, s.listTasks)
	s.on("POST "+wire.Base+"Register", RouteRegister, s.registerWithToken)
	return s
}

// A registrationScope is the owner or the repository that a registration token is for. Both are nil for the instance.
type registrationScope struct {
	owner *owner
	repo  *repo
}

func (s *Server) createRegistrationToken(c *scoped) answer {
	token := newToken()
	s.registrationTokens[token] = registrationScope{c.owner, c.repo}
	return jsonAnswer(http.StatusOK, map[string]string{"token": token})
}

func (s *Server) registerWithToken(x *exchange) answer {
	defer s.lock()()
	var body struct {
		Name      string `json:"name"`
		Token     string `json:"token"`
		Ephemeral bool   `json:"ephemeral"`
	}
	if err := json.Unmarshal(x.body, &body); err != nil {
		return refused(&wire.Error{Code: wire.InvalidArgument, Message: err.Error()})
	}
	scope, known := s.registrationTokens[body.Token]
	if !known {
		return refused(&wire.Error{Code: wire.Internal, Message: "unknown registration token"})
	}
	r := s.register(body.Name, "", body.Ephemeral, scope.owner, scope.repo)
	return jsonAnswer(http.StatusOK, map[string]any{"runner": map[string]any{"id": wire.Int64(r.id), "uuid": r.uuid, "token": r.token}})
}

// A giteaRunner is a runner as Gitea's API returns it.
type giteaRunner struct {
	ID        int64        `json:"id"`
	Name      string       `json:"name"`
	Status    string       `json:"status"`
	Busy      bool         `json:"busy"`
	Ephemeral bool         `json:"ephemeral"`
	Labels    []giteaLabel `json:"labels"`
}

type giteaLabel struct {
	Name string `json:"name"`
}

func (s *Server) listedByGitea(r *runner) giteaRunner {
	status := s.status(r)
	l := giteaRunner{ID: r.id, Name: r.name, Status: "online", Busy: status == RunnerActive, Ephemeral: r.ephemeral}
	if status == RunnerOffline {
		l.Status = RunnerOffline
	}
	for _, name := range r.labels {
		l.Labels = append(l.Labels, giteaLabel{name})
	}
	return l
}

func (s *Server) listGiteaRunners(c *scoped) answer {
	all := slices.DeleteFunc(s.live(), func(r *runner) bool { return !r.editableBy(c.owner, c.repo) })
	_, from, to := s.paging(c, len(all))
	list := []giteaRunner{}
	for _, r := range all[from:to] {
		list = append(list, s.listedByGitea(r))
	}
	return jsonAnswer(http.StatusOK, map[string]any{"runners": list, "total_count": len(all)})
}

func (s *Server) getGiteaRunner(c *scoped) answer {
	r := s.runner(number(c.PathValue("id"), 0))
	if r == nil || !r.editableBy(c.owner, c.repo) {
		return notFound(c.Request)
	}
	return jsonAnswer(http.StatusOK, s.listedByGitea(r))
}

// A giteaJob is a job as Gitea's API lists it. It names the job's runner, but not its task.
type giteaJob struct {
	ID       int64     `json:"id"`
	RunID    int64     `json:"run_id"`
	URL      string    `json:"url"`
	Name     string    `json:"name"`
	Labels   []string  `json:"labels"`
	Status   string    `json:"status"`
	RunnerID int64     `json:"runner_id,omitempty"`
	Started  time.Time `json:"started_at"`
}

// giteaStatuses maps the statuses of the listed jobs to Gitea's names for them.
var giteaStatuses = map[string]string{StatusWaiting: "queued", StatusRunning: "in_progress"}

func (s *Server) listGiteaJobs(c *scoped) answer {
	list := []giteaJob{}
	for _, j := range s.jobs {
		if !j.listedIn(c) || !slices.Contains(c.URL.Query()["status"], giteaStatuses[j.status]) {
			continue
		}
		l := giteaJob{
			ID: j.id, RunID: j.run, Name: j.name, Labels: j.runsOn, Status: giteaStatuses[j.status], Started: time.Unix(0, 0),
			URL: fmt.Sprintf("http://%s/api/v1/repos/%s/actions/jobs/%d", c.Host, j.repo.fullName(), j.id),
		}
		if j.task != nil {
			l.RunnerID, l.Started = j.task.runner.id, j.task.started
		}
		list = append(list, l)
	}
	return jsonAnswer(http.StatusOK, map[string]any{"jobs": list, "total_count": len(list)})
}

// A giteaTask is a task as Gitea's API lists it. It names neither the ID of its job nor its runner.
type giteaTask struct {
	ID      int64     `json:"id"`
	Name    string    `json:"name"`
	Status  string    `json:"status"`
	Started time.Time `json:"run_started_at"`
}

// listTasks lists the tasks of a repository, newest first.
func (s *Server) listTasks(c *scoped) answer {
	list := []giteaTask{}
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(s.tasks))) {
		if t := s.tasks[id]; t.job.repo == c.repo {
			list = append(list, giteaTask{ID: id, Name: t.job.name, Status: t.status, Started: t.started})
		}
	}
	_, from, to := s.paging(c, len(list))
	return jsonAnswer(http.StatusOK, map[string]any{"workflow_runs": list[from:to], "total_count": len(list)})
}
