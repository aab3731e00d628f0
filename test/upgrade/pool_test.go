//go:build node

package upgrade

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/forgejo"
	"github.com/steading-dev/steading/test/harness"
)

// pool returns a tenant's RunnerPool for the Forgejo at url.
func pool(tenant, url, image string) *steading.RunnerPool {
	p := &steading.RunnerPool{ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(tenant), Name: "linux"}}
	p.Spec = steading.RunnerPoolSpec{
		Forgejo: steading.ForgejoServer{
			URL: url, Scope: steading.ForgejoScope{Organization: tenant},
			TokenSecretRef: steading.TokenSecretReference{Name: "forgejo-pat", Key: steading.DefaultTokenKey},
		},
		Labels: []string{"docker"}, JobNamespace: tenant + "-ci", MaxRunners: 2, PollIntervalSeconds: 5, StartupTimeoutSeconds: 600, JobTimeoutSeconds: 3600,
		Assignment: steading.AssignAny, Fairness: steading.FairnessNone,
		Pod: &steading.RunnerPod{RunnerImage: image, JobContainer: steading.DefaultJobContainer},
	}
	p.Spec.Pod.Template.Raw = fmt.Appendf(nil, `{"spec": {"containers": [{"name": "job", "image": %q, "resources": {"requests": {"cpu": "10m", "memory": "16Mi"}}}]}}`, image)
	return p
}

// A forge is the scenario of the tenant acme's Forgejo. A runner pool serves it, and one job runs throughout the test.
type forge struct {
	*forgejo.Server
	url, token string

	longJob int64
	// runner is the name of the runner that has taken the long job.
	runner string
}

func startForge(t *testing.T) *forge {
	t.Helper()
	f := &forge{Server: forgejo.New(forgejo.Options{})}
	must(t, f.AddUser("root", true))
	must(t, f.AddOrganization("acme", "root"))
	must(t, f.AddRepository("acme", "web", true))
	token, err := f.AddToken("root", "write:organization")
	must(t, err)
	l, err := net.Listen("tcp", net.JoinHostPort(suite.Plane.Address(), "0"))
	must(t, err)
	server := &http.Server{Handler: f.Server}
	go server.Serve(l) //nolint:errcheck // The server runs until it is closed.
	t.Cleanup(func() { _ = server.Close() })
	f.url, f.token = "http://"+l.Addr().String(), token
	return f
}

func jobNamespace() *corev1.Namespace {
	return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "acme-ci", Labels: map[string]string{names.LabelRunnersFor: "acme"}}}
}

func (f *forge) create(t *testing.T, _ version) {
	image := suite.PushRunnerImage(t)
	awaitTenant(t, "acme")
	f.longJob = f.queue(t, "sleep: 1h")
	create(t, jobNamespace(), harness.TokenSecret("acme", "forgejo-pat", f.token), pool("acme", f.url, image))
	f.wait(t, f.longJob, forgejo.StatusRunning)
	f.runner = f.runnerOf(t, f.longJob)
}

func (f *forge) check(t *testing.T, _ version) {
	f.wait(t, f.queue(t, "log: [hello]"), forgejo.StatusSuccess)
	f.wait(t, f.longJob, forgejo.StatusRunning)
}

func (f *forge) change(t *testing.T, _ version) { must(t, f.Cancel(f.longJob)) }

func (f *forge) queue(t *testing.T, payload string) int64 {
	t.Helper()
	id, err := f.Queue(forgejo.NewJob{Repository: "acme/web", Labels: []string{"docker"}, Payload: payload})
	must(t, err)
	return id
}

// wait waits until a job has a status in its first run.
func (f *forge) wait(t *testing.T, id int64, want string) {
	t.Helper()
	harness.Eventually(t, fmt.Sprintf("job %d is %s", id, want), func(context.Context) error {
		j, err := f.Job(id)
		if err == nil && (j.Status != want || len(j.Runs) != 1) {
			return fmt.Errorf("it is %s after %d runs", j.Status, len(j.Runs))
		}
		return err
	})
}

// runnerOf returns the name of the runner that took a job.
func (f *forge) runnerOf(t *testing.T, id int64) string {
	t.Helper()
	for _, r := range f.Registrations() {
		if slices.Contains(r.Jobs, id) {
			return r.Name
		}
	}
	t.Fatalf("no runner took job %d", id)
	return ""
}
