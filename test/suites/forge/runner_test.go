//go:build node

package forge

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
)

// A guest is the real runner process, started from a pool's disc as a virtual machine's script would start it.
type guest struct {
	*exec.Cmd
	api.Registration
	log string
}

// register registers a runner for a pool of virtual machines. It returns the RunnerInstance, the registration, and the directory with the
// files of its disc.
func register(t *testing.T, c *api.Client, label string, edits ...func(*v1alpha1.RunnerConfig)) (mg *v1alpha1.RunnerInstance, r api.Registration, disc string) {
	t.Helper()
	r, err := c.Register(t.Context(), "guest", "")
	must(t, err)
	mg = &v1alpha1.RunnerInstance{}
	mg.Name = "guest"
	mg.Spec.ForProvider.Config = v1alpha1.RunnerConfig{
		Gitea: &steading.ForgejoServer{URL: server.URL, CABundle: server.CA}, Labels: []string{label}, JobTimeoutSeconds: 600,
		VM: &steading.RunnerVM{CredentialsDisk: "forgejo-runner"},
	}
	for _, edit := range edits {
		edit(&mg.Spec.ForProvider.Config)
	}
	disc = t.TempDir()
	for name, content := range runnerobjects.Credentials(mg, runnerobjects.Registration(r)).Data {
		must(t, os.WriteFile(filepath.Join(disc, name), content, 0o400))
	}
	return mg, r, disc
}

// boot starts a runner with the label "box".
func boot(t *testing.T, c *api.Client, edits ...func(*v1alpha1.RunnerConfig)) *guest {
	t.Helper()
	_, r, disc := register(t, c, "box", edits...)
	home := t.TempDir()
	g := &guest{Cmd: exec.CommandContext(t.Context(), "../../../package/images/guest/steading-runner", disc), Registration: r, log: filepath.Join(home, "log")}
	log, err := os.Create(g.log)
	must(t, err)
	defer log.Close() //nolint:errcheck // The runner has its own file descriptor.
	g.Env = []string{"PATH=/usr/bin:/bin", "HOME=" + home, "STEADING_FORGEJO_RUNNER=" + program}
	g.Stdout = log
	g.Stderr = log
	must(t, g.Start())
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(g.said())
		}
	})
	return g
}

func (g *guest) said() string {
	log, _ := os.ReadFile(g.log)
	return string(log)
}

// push pushes a workflow to a new repository, and returns a client for that scope once a job is queued.
func push(t *testing.T, name, workflow string) (gitea.Repository, *api.Client) {
	t.Helper()
	repository, err := server.NewRepository(t.Context(), name)
	must(t, err)
	must(t, repository.PushWorkflow(t.Context(), workflow))
	c := newClient(t, config(t, api.Repository(gitea.Organization, name), "write:repository"))
	until(t, "a job is queued", func() bool { return len(queue(t, c, nil)) > 0 })
	return repository, c
}

func queue(t *testing.T, c *api.Client, labels []string) []api.Job {
	t.Helper()
	jobs, _, err := c.Jobs(t.Context(), labels, account())
	must(t, err)
	return jobs
}

func wantConclusion(t *testing.T, r gitea.Repository, want string) {
	t.Helper()
	jobs, err := r.Jobs(t.Context())
	must(t, err)
	if jobs[0].Conclusion != want {
		log, _ := r.Log(t.Context(), jobs[0])
		t.Errorf("the job is %+v, want %s:\n%s", jobs[0], want, log)
	}
}

func TestAGuestClonesOverAPrivateCAAndRunsOneJob(t *testing.T) {
	t.Parallel()
	repository, c := push(t, "clone", `on: push
jobs:
  first:
    runs-on: box
    steps:
    - run: git clone "https://x:${{ github.token }}@${GITHUB_SERVER_URL#https://}/$GITHUB_REPOSITORY" . && test -d .gitea
  second:
    needs: first
    runs-on: box
    steps: [{run: "true"}]
`)
	if jobs := queue(t, c, []string{"box", "other"}); len(jobs) != 1 || jobs[0].Name != "first" || jobs[0].Status != api.JobWaiting {
		t.Errorf("the queue is %+v, want the job without needs", jobs)
	}
	if jobs := queue(t, c, []string{"other"}); len(jobs) != 0 {
		t.Errorf("the queue of another label is %+v", jobs)
	}
	g := boot(t, c)
	must(t, g.Wait())
	wantConclusion(t, repository, "success")
	if _, err := c.Runner(t.Context(), g.ID); !errors.Is(err, api.ErrGone) {
		t.Errorf("after its job the runner is not gone: %v", err)
	}
	until(t, "the second job waits for a runner of its own", func() bool {
		jobs := queue(t, c, nil)
		return len(jobs) == 1 && jobs[0].Name == "second" && jobs[0].Status == api.JobWaiting
	})
}

// With its default settings, the runner reacts to SIGTERM by terminating the step and reporting success.
func TestSIGTERMDoesNotMakeAJobPass(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	repository, c := push(t, "term", fmt.Sprintf(`on: push
jobs:
  doomed:
    runs-on: box
    steps:
    - run: cd %s; touch began; until test -e resume; do sleep 0.2; done; exit 1
`, dir))
	g := boot(t, c)
	until(t, "the step runs", func() bool { _, err := os.Stat(filepath.Join(dir, "began")); return err == nil })
	if jobs := queue(t, c, nil); len(jobs) != 1 || jobs[0].Status != api.JobRunning || jobs[0].RunnerID != g.ID {
		t.Errorf("the queue is %+v, want a job of runner %d", jobs, g.ID)
	}
	if r, err := c.Runner(t.Context(), g.ID); err != nil || r.Status == api.RunnerOffline || len(r.Labels) != 1 || r.Labels[0] != "box" {
		t.Errorf("the runner is %+v, %v", r, err)
	}
	must(t, g.Process.Signal(syscall.SIGTERM))
	until(t, "the runner has the signal", func() bool { return strings.Contains(g.said(), "shutdown initiated") })
	must(t, os.WriteFile(filepath.Join(dir, "resume"), nil, 0o600))
	must(t, g.Wait())
	wantConclusion(t, repository, "failure")
}
