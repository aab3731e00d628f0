//go:build node

package upgrade

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/test/harness"
)

const (
	previewName = "site-pr-1"
	previewPage = "the preview\n"
	// previewComposeFile is a compose file without builds, so that the CI job needs no builder.
	previewComposeFile = `services:
  web:
    image: IMAGE
    command: [sh, -c, "trap exit TERM; echo the preview >/data/index.html; httpd -f -p 8080 -h /data & wait"]
    ports: ["8080:8080"]
    volumes: ["data:/data"]
volumes:
  data:
`
)

// A pullRequest is a pull request on a separate Gitea server, so that its preview need not wait for the runner pool of the [giteaPool]
// scenario.
type pullRequest struct {
	gitea.PullRequest

	url string
	// variables holds the environment variables of a CI job, except for its invitation.
	variables []string
}

// openPullRequest runs a Gitea server until the test ends, and opens a pull request on it.
func openPullRequest(t *testing.T) *pullRequest {
	t.Helper()
	dir := t.TempDir()
	server, err := gitea.Start(t.Context(), gitea.Options{Logs: dir, Host: suite.Plane.Address(), Progress: func(line string) { t.Log(line) }})
	must(t, err)
	t.Cleanup(server.Stop)
	ca := filepath.Join(dir, "ca.pem")
	must(t, os.WriteFile(ca, server.CA, 0o600))
	token, err := server.NewToken(t.Context(), "all")
	must(t, err)
	repository, err := server.NewRepository(t.Context(), "site")
	must(t, err)
	file := strings.ReplaceAll(previewComposeFile, "IMAGE", suite.Registry.Host()+"/local/busybox:1")
	_, err = repository.Commit(t.Context(), "main", "", map[string]string{"compose.yaml": file})
	must(t, err)
	_, err = repository.Commit(t.Context(), "change", "main", map[string]string{"notes": "first"})
	must(t, err)
	opened, err := repository.Open(t.Context(), "change", "A change")
	must(t, err)
	return &pullRequest{
		PullRequest: opened, url: fmt.Sprintf("%s/%s/pulls/%d", server.URL, repository.Name, opened.Number),
		variables: []string{"GITEA_TOKEN=" + token, "SSL_CERT_FILE=" + ca, "GIT_SSL_CAINFO=" + ca},
	}
}

// runJob runs preview as a CI job does, and expects the pull request's only comment to have a phrase.
func (p *pullRequest) runJob(t *testing.T, v version, invitation, phrase string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*harness.Within)
	defer cancel()
	cmd := v.on(newLaptop(t)).Command(ctx, "preview", p.url, "--cpu", "200m", "--memory", "128Mi", "--storage", "4Gi")
	cmd.Env = append(append(cmd.Env, p.variables...), "STEADING_LOGIN="+invitation)
	out, err := cmd.CombinedOutput()
	t.Logf("$ kubectl steading preview\n%s", out)
	must(t, err)
	if comments, err := p.Comments(ctx); err != nil || len(comments) != 1 || !strings.Contains(comments[0], phrase) {
		t.Fatalf("the comments are %q, want one with %q: %v", comments, phrase, err)
	}
}

// awaitPreview returns the preview's claim once its URL needs a sign-in.
func awaitPreview(t *testing.T) *steading.Environment {
	t.Helper()
	return suite.WaitFor(t, harness.Environment(teamTenant, previewName), "behind the gate", func(e *steading.Environment) bool {
		return harness.Ready(e) && e.Status.URL != "" && e.Status.GetCondition(steading.ConditionGateReady).Reason == steading.ReasonGated
	})
}

// update expects a job of this version to deploy a new commit to the release's preview, and to edit the release's comment.
func (p *pullRequest) update(t *testing.T, ours version, invitation string) {
	t.Helper()
	before := awaitPreview(t).UID
	head, err := p.Commit(t.Context(), "change", "", map[string]string{"notes": "second"})
	must(t, err)
	p.runJob(t, ours, invitation, "ready, commit "+head)
	if awaitPreview(t).UID != before {
		t.Error("the job has replaced the preview")
	}
}

func (p *pullRequest) close(t *testing.T, ours version, invitation string) {
	t.Helper()
	must(t, p.SetState(t.Context(), "closed"))
	p.runJob(t, ours, invitation, "was removed")
	suite.WantGone(t, harness.Environment(teamTenant, previewName))
}
