package api

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Releases of Gitea, as [giteaRelease] numbers them.
const (
	// firstGitea is the first release whose API lists jobs.
	firstGitea = 25
	// expandingGitea is the first release that turns a called workflow into jobs of its own, and gives the calling job to no runner.
	expandingGitea = 27
	// renumberedGitea is the first release without the prefix "1.".
	renumberedGitea = 28
)

// giteaRelease returns 25 for Gitea 1.25.5, and 28 for Gitea 28.4.
func giteaRelease(v Version) int {
	if v.Major > 1 {
		return v.Major
	}
	_, rest, _ := strings.Cut(v.Text, ".")
	minor, _ := leadingNumber(rest)
	return minor
}

// gitea implements Gitea's API. Gitea reports neither a UUID nor a description for a runner, so the mark that identifies a pool's runners
// is stored in the runner's name.
type gitea struct{}

func (gitea) kind() steading.ForgeKind { return steading.ForgeGitea }

func (gitea) String() string { return "Gitea" }

func (g gitea) supports(v Version) error {
	switch {
	case v.namesForgejo():
		return otherForge(forgejo{}, g, v)
	case v.Major <= 1 && giteaRelease(v) < firstGitea:
		return failed(ErrUnsupported, "the server is version %s, but runners require Gitea 1.%d or later: upgrade the server", v.Text, firstGitea)
	default:
		return nil
	}
}

type giteaJob struct {
	ID       int64     `json:"id"`
	RunID    int64     `json:"run_id"`
	Name     string    `json:"name"`
	Labels   Labels    `json:"labels"`
	Status   string    `json:"status"`
	RunnerID int64     `json:"runner_id"`
	URL      string    `json:"url"`
	Commit   string    `json:"head_sha"`
	Started  time.Time `json:"started_at"`
}

func (j giteaJob) job(status JobStatus) Job {
	out := Job{ID: j.ID, RunID: j.RunID, Name: j.Name, RunsOn: j.Labels, Status: status, RunnerID: j.RunnerID, Repository: repositoryOf(j.URL), Started: j.Started}
	if len(j.Labels) == 0 {
		out.Call = &WorkflowCall{Commit: j.Commit}
	}
	return out
}

func (j giteaJob) valid() error { return Job{ID: j.ID, Status: JobStatus(j.Status)}.valid() }

// giteaStatuses maps the Gitea job statuses that are queried to this package's statuses. Gitea's own status "waiting" is not among them,
// because it means a job whose needs are not met.
var giteaStatuses = map[string]JobStatus{"queued": JobWaiting, "in_progress": JobRunning}

// jobs lists the waiting and running jobs. It filters by labels on the client, because Gitea cannot.
func (g gitea) jobs(ctx context.Context, c *Client, labels []string, a *Account) ([]Job, error) {
	listed, err := g.allJobs(ctx, c, a)
	if isCall := func(j giteaJob) bool { return len(j.Labels) == 0 }; slices.ContainsFunc(listed, isCall) {
		v, unknown := c.Version(ctx)
		if unknown != nil {
			return nil, unknown
		}
		if giteaRelease(v) >= expandingGitea {
			listed = slices.DeleteFunc(listed, isCall)
		}
	}
	var jobs []Job
	for _, j := range listed {
		status, known := giteaStatuses[j.Status]
		foreign := labels != nil && slices.ContainsFunc(j.Labels, func(l string) bool { return !slices.Contains(labels, l) })
		if known && !foreign {
			jobs = append(jobs, j.job(status))
		}
	}
	return jobs, err
}

// allJobs lists all queued and running jobs. Its first request has no page parameter, for which Gitea 1.25 returns a consistent list of all
// jobs. It requests further pages only if the server's total count exceeds the jobs received.
func (gitea) allJobs(ctx context.Context, c *Client, a *Account) ([]giteaJob, error) {
	var all []giteaJob
	seen := map[int64]bool{}
	for n := 1; n <= maxPages; n++ {
		path := c.scope.actions() + "/jobs?status=queued&status=in_progress"
		if n > 1 {
			path += "&page=" + strconv.Itoa(n)
		}
		var page []giteaJob
		var total int
		err := c.do(ctx, call{operation: OperationJobs, method: http.MethodGet, path: path, want: http.StatusOK, most: maxJobsResponse, account: a, decode: func(body []byte) (err error) {
			total, err = eachCounted(body, "jobs", collect(a, &page))
			return err
		}})
		before := len(all)
		for _, j := range page {
			if !seen[j.ID] {
				seen[j.ID] = true
				all = append(all, j)
			}
		}
		if err != nil || len(all) >= total || len(all) == before {
			return all, err
		}
	}
	return all, errTooLong
}

// register uses the same protocol as the runner's own register command, so that the scope's registration token never leaves the provider.
// The runner is registered without labels. It declares them when it connects, which is how a poll detects the connection.
func (g gitea) register(ctx context.Context, c *Client, name, description string) (r Registration, err error) {
	token, err := g.registrationToken(ctx, c)
	if err != nil {
		return r, err
	}
	if uid, instance, marked := names.RegistrationOf(description); marked {
		name = names.RegistrationName(uid, instance)
	}
	body := struct {
		Name      string `json:"name"`
		Token     string `json:"token"`
		Ephemeral bool   `json:"ephemeral"`
	}{name, token, true}
	err = c.do(ctx, call{operation: OperationRegister, method: http.MethodPost, procedure: "Register", body: body, want: http.StatusOK, decode: func(body []byte) error {
		var answer struct {
			Runner json.RawMessage `json:"runner"`
		}
		_ = json.Unmarshal(body, &answer) // Ignore the error: decodeRegistration reports the missing runner.
		return decodeRegistration(answer.Runner, &r)
	}})
	return r, err
}

// registrationToken reads the scope's registration token. It is called for each runner, because an owner can replace the token at any time.
func (gitea) registrationToken(ctx context.Context, c *Client) (string, error) {
	var answer struct {
		Token string `json:"token"`
	}
	path := c.scope.runners() + "/registration-token"
	err := c.do(ctx, call{operation: OperationRegistrationToken, method: http.MethodPost, path: path, want: http.StatusOK, decode: func(body []byte) error {
		// The decoding error is dropped, because it could quote the token.
		if json.Unmarshal(body, &answer) != nil || answer.Token == "" {
			return errors.New("the registration token is missing")
		}
		return nil
	}})
	return answer.Token, err
}

type giteaRunner struct {
	ID        int64  `json:"id"`
	Name      string `json:"name"`
	Status    string `json:"status"`
	Busy      bool   `json:"busy"`
	Ephemeral bool   `json:"ephemeral"`
	Labels    []struct {
		Name string `json:"name"`
	} `json:"labels"`
}

func (r giteaRunner) valid() error {
	if r.ID <= 0 || r.Status == "" {
		return errors.New("a runner has no id or no status")
	}
	return nil
}

func (r giteaRunner) runner() Runner {
	out := Runner{ID: r.ID, Name: r.Name, Ephemeral: r.Ephemeral}
	if uid, instance, marked := names.RegistrationNamed(r.Name); marked {
		out.Name = instance
		out.Description = names.RegistrationMark(uid, instance)
	}
	switch {
	case r.Busy:
		out.Status = RunnerActive
	case r.Status == "offline":
		out.Status = RunnerOffline
	default:
		out.Status = RunnerIdle
	}
	for _, l := range r.Labels[:min(len(r.Labels), maxLabels)] {
		out.Labels = append(out.Labels, l.Name)
	}
	return out
}

func (gitea) decodeRunner(body []byte) (Runner, error) {
	var r giteaRunner
	err := decodeOne(body, &r)
	return r.runner(), err
}

func (gitea) decodeRunners(body []byte, a *Account) ([]Runner, error) {
	var listed []giteaRunner
	_, err := eachCounted(body, "runners", collect(a, &listed))
	page := make([]Runner, 0, len(listed))
	for _, r := range listed {
		page = append(page, r.runner())
	}
	return page, err
}
