//go:build node && long

package forge

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
)

// A pausedJob is a CI job that waits in its first step until the test resumes it. Its second step publishes, and another job depends on it.
type pausedJob struct {
	*testing.T
	dir string
}

func (j pausedJob) workflow() string {
	return fmt.Sprintf(`on: push
jobs:
  first:
    runs-on: box
    steps:
    - run: cd %[1]s; touch began; until test -e resume; do sleep 0.2; done
    - run: touch %[1]s/published
  second: {needs: first, if: always(), runs-on: box, steps: [{run: "true"}]}
`, j.dir)
}

func (j pausedJob) waitFor(file string) {
	j.Helper()
	until(j.T, "the job has "+file, func() bool { _, err := os.Stat(filepath.Join(j.dir, file)); return err == nil })
}

func (j pausedJob) resume() {
	j.Helper()
	must(j.T, os.WriteFile(filepath.Join(j.dir, "resume"), nil, 0o600))
}

// The behavior tested here is the reason why a pool watches registrations, and stops a runner whose registration is gone.
func TestInterruptedJobLosesOnlyItsRunnersRegistration(t *testing.T) {
	t.Parallel()
	job := pausedJob{t, t.TempDir()}
	repository, c := push(t, "cancelled", job.workflow())
	g := boot(t, c)
	job.waitFor("began")
	until(t, "the runner is active", func() bool {
		r, err := c.Runner(t.Context(), g.ID)
		return err == nil && r.Status == api.RunnerActive
	})
	must(t, repository.PushWorkflow(t.Context(), job.workflow()+"# again\n"))
	until(t, "the registration is gone", func() bool { _, err := c.Runner(t.Context(), g.ID); return errors.Is(err, api.ErrGone) })
	wantConclusion(t, repository, "cancelled")
	job.resume()
	job.waitFor("published")
}

func TestInterruptedJobIsFailedWithItsRunnersCredential(t *testing.T) {
	t.Parallel()
	job := pausedJob{t, t.TempDir()}
	repository, c := push(t, "killed", job.workflow())
	g := boot(t, c)
	job.waitFor("began")
	must(t, g.Process.Kill())
	job.resume() // Let the orphaned step exit.
	logged := regexp.MustCompile(`task (\d+) repo is `).FindStringSubmatch(g.said())
	if logged == nil {
		t.Fatal("the runner has not logged its task")
	}
	task, err := strconv.ParseInt(logged[1], 10, 64)
	must(t, err)
	must(t, c.Fail(t.Context(), g.Registration, task, "the node was drained", time.Now()))
	wantConclusion(t, repository, "failure")
	until(t, "the second job waits", func() bool { jobs := queue(t, c, nil); return len(jobs) == 1 && jobs[0].Name == "second" })
	jobs, err := repository.Jobs(t.Context())
	must(t, err)
	if log, err := repository.Log(t.Context(), jobs[0]); !strings.Contains(log, "the node was drained") {
		t.Errorf("the job's log does not name the cause: %v\n%s", err, log)
	}
}

func TestInterruptedJobFailsAtItsTimeoutAndTheNextIsQueued(t *testing.T) {
	t.Parallel()
	repository, c := push(t, "timeout", pausedJob{t, t.TempDir()}.workflow())
	must(t, boot(t, c, func(c *v1alpha1.RunnerConfig) { c.JobTimeoutSeconds = 15 }).Wait())
	wantConclusion(t, repository, "failure")
	until(t, "the second job waits", func() bool { jobs := queue(t, c, nil); return len(jobs) == 1 && jobs[0].Name == "second" })
}

// With its default settings, the runner would make its last attempt after 56 seconds, which is shorter than the outage.
func TestInterruptedServerGetsTheJobsResultAfterSeventySeconds(t *testing.T) {
	t.Parallel()
	job := pausedJob{t, t.TempDir()}
	repository, c := push(t, "outage", job.workflow())
	var down atomic.Bool
	front := forward(t, &down)
	g := boot(t, c, func(c *v1alpha1.RunnerConfig) { c.Gitea.URL = "https://" + front })
	job.waitFor("began")
	down.Store(true)
	job.resume()
	job.waitFor("published")
	defer time.AfterFunc(70*time.Second, func() { down.Store(false) }).Stop()
	must(t, g.Wait())
	wantConclusion(t, repository, "success")
}

// forward returns a host:port that is forwarded to the Gitea server. While down is set, it breaks each connection that a client writes to.
func forward(t *testing.T, down *atomic.Bool) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			go relay(client, down)
		}
	}()
	return l.Addr().String()
}

func relay(client net.Conn, down *atomic.Bool) {
	defer client.Close() //nolint:errcheck // The runner reports connection errors.
	upstream, err := net.Dial("tcp", strings.TrimPrefix(server.URL, "https://"))
	if err != nil {
		return
	}
	defer upstream.Close() //nolint:errcheck // The runner reports connection errors.
	go func() { _, _ = io.Copy(client, upstream) }()
	for data := make([]byte, 1<<15); ; {
		n, err := client.Read(data)
		if err != nil || down.Load() {
			return
		}
		_, _ = upstream.Write(data[:n])
	}
}
