//go:build node && long

package forge

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/providers/forgejo/api"
)

func TestQueuedCallsOfReusableWorkflowsRevealTheirLabels(t *testing.T) {
	t.Parallel()
	repository, err := server.NewRepository(t.Context(), "reusable")
	must(t, err)
	_, err = repository.Commit(t.Context(), "main", "", map[string]string{
		".github/workflows/ci.yaml": `on: push
jobs:
  local: {uses: ./.github/workflows/build.yaml}
  remote:
    name: Release it
    strategy: {matrix: {n: [1]}}
    uses: acme/reusable/.github/workflows/release.yaml@main
`,
		".github/workflows/build.yaml": "on: workflow_call\njobs:\n  build: {runs-on: box, steps: [{run: date}]}\n",
		".github/workflows/release.yaml": `on: workflow_call
jobs:
  build: {uses: ./.github/workflows/build.yaml}
  sign: {runs-on: [hsm, "${{ vars.SITE }}"], steps: [{run: date}]}
`,
	})
	must(t, err)
	c := newClient(t, config(t, api.Repository(gitea.Organization, "reusable"), "write:repository"))
	until(t, "both jobs are queued", func() bool { return len(queue(t, c, []string{"other"})) == 2 })
	want := map[string][]string{"local": {"box"}, "Release it (1)": {"box", "hsm"}}
	withoutAccess := newClient(t, config(t, api.Organization(gitea.Organization), "write:organization"))
	for _, j := range queue(t, c, nil) {
		if j.Call == nil {
			t.Fatalf("job %+v is not recognized as a call", j)
		}
		if have, err := c.CalledLabels(t.Context(), j); err != nil || len(have) == 0 || !slices.Equal(have, want[j.Name]) {
			t.Errorf("job %q has the labels %q, want %q: %v", j.Name, have, want[j.Name], err)
		}
		if _, err := withoutAccess.CalledLabels(t.Context(), j); !errors.Is(err, api.ErrForbidden) {
			t.Errorf("a token without read:repository gets the error %v", err)
		}
	}
}

func TestQueuedJobIsNotGivenToAWithdrawnRunner(t *testing.T) {
	t.Parallel()
	const workflow = "on: push\njobs:\n  job: {runs-on: box, steps: [{run: date}]}\n"
	repository, err := server.NewRepository(t.Context(), "withdrawn")
	must(t, err)
	c := newClient(t, config(t, api.Repository(gitea.Organization, "withdrawn"), "write:repository"))
	old := boot(t, c)
	until(t, "the runner has connected", func() bool { r, err := c.Runner(t.Context(), old.ID); return err == nil && len(r.Labels) > 0 })
	must(t, c.Withdraw(t.Context(), old.Registration))
	if r, err := c.Runner(t.Context(), old.ID); err != nil || len(r.Labels) > 0 {
		t.Fatalf("the runner is %+v: %v", r, err)
	}
	must(t, repository.PushWorkflow(t.Context(), workflow))
	until(t, "the job is queued", func() bool { return len(queue(t, c, nil)) > 0 })
	time.Sleep(5 * time.Second) // The withdrawn runner requests a job at least twice in this time.
	fresh := boot(t, c)
	until(t, "a runner has taken the job", func() bool { jobs := queue(t, c, nil); return len(jobs) == 0 || jobs[0].Status == api.JobRunning })
	if jobs, err := repository.Jobs(t.Context()); err != nil || jobs[0].RunnerID != fresh.ID {
		t.Errorf("the jobs are %+v, want a job of runner %d: %v", jobs, fresh.ID, err)
	}
}
