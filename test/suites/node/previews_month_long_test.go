//go:build node && long

package node

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/stoppedlog"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/test/harness"
)

const (
	monthTenant = "month"
	// monthSize leaves the storage at the tenant's default, so that the previews use as much of the quota as real ones.
	monthSize  = "--cpu 200m --memory 128Mi"
	monthStack = `name: shop
services:
  web:
    image: %s/local/busybox:1
    command: [sh, -c, "echo listening; httpd -p 8080 -h /www; sleep 99999; echo shutting down"]
    ports: ["8080:8080"]
    volumes: ["data:/www"]
volumes: {data: {}}
`
	// jobsAtOnce is the capacity of the runner.
	jobsAtOnce = 3
)

// A team has the tenant that install creates, and a repository whose jobs run on this machine.
type team struct {
	*testing.T
	server        *gitea.Server
	shop          gitea.Repository
	owner, member harness.PluginUser
	label         int64
	pulls         map[int]gitea.PullRequest
	loggedJobs    int
	projectRoot   string
}

// TestPreviewsOfAMonth runs the documented workflows for twelve pull requests on a real Gitea.
func TestPreviewsOfAMonth(t *testing.T) {
	beginLong(t)
	m := newTeam(t)
	m.commitWorkflows(map[string]string{"seed": "seed", "preview": "label"})
	m.awaitJobs(1)
	m.wantSeedBackup()

	for numbers := range slices.Chunk([]int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}, jobsAtOnce) {
		jobs := 0
		for _, number := range numbers {
			jobs += m.open(number)
		}
		m.awaitJobs(jobs)
		for _, number := range numbers {
			m.owner.Run(t, "stop", fmt.Sprint(monthTenant, "/shop-pr-", number), "--wait=false")
		}
	}
	m.wantPreviews(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12)
	m.wantLogsAfterAStop()

	for number := 1; number <= 4; number++ {
		m.edit(number, "state", "closed")
	}
	m.call(http.MethodDelete, fmt.Sprintf("/issues/5/labels/%d", m.label), nil, nil)
	m.awaitJobs(1)
	m.wantPreviews(6, 7, 8, 9, 10, 11, 12)

	m.commitWorkflows(map[string]string{"preview": "test"})
	m.awaitJobs(1)
	m.edit(1, "title", "A change")
	m.edit(1, "state", "open")
	if log := m.awaitJobs(1); !strings.Contains(log, "/healthz returned 200") {
		t.Error("the job has not read the seed's file from behind the sign-in")
	}
	m.edit(6, "title", "A change")
	harness.Eventually(t, "pull request 6 is merged", func(ctx context.Context) error {
		return m.server.Call(ctx, http.MethodPost, "/repos/"+m.shop.Name+"/pulls/6/merge", map[string]string{"Do": "merge"}, nil)
	})
	m.awaitJobs(2)
	m.wantPreviews(1, 7, 8, 9, 10, 11, 12)

	m.member.Want(t, "up "+monthTenant+"/shop-max --project-directory "+m.projectRoot+" "+monthSize, 0)
	for _, account := range []string{"month-deploy", "month-previews"} {
		typed(t, "kubectl steading invite "+account+" --list", "has no session")
	}
}

func newTeam(t *testing.T) *team {
	t.Helper()
	m := &team{T: t, owner: suite.PluginUser(t, "olga"), member: suite.PluginUser(t, "max"), pulls: map[int]gitea.PullRequest{}, projectRoot: t.TempDir()}
	tenant := &steading.Tenant{}
	must(t, yaml.Unmarshal([]byte(typed(t, "kubectl steading install --tenant "+monthTenant+" --object-store --print tenant 2>/dev/null")), tenant))
	tenant.Spec.Owners = []steading.Subject{{Kind: "User", Name: "olga"}}
	tenant.Spec.Members = []steading.Subject{{Kind: "User", Name: "max"}}
	suite.NewTenant(t, monthTenant, tenant.Spec)

	stack := fmt.Sprintf(monthStack, suite.Registry.Host())
	must(t, os.WriteFile(filepath.Join(m.projectRoot, "compose.yaml"), []byte(stack), 0o600))
	const seed = monthTenant + "/shop-main"
	m.owner.Run(t, strings.Fields("up "+seed+" --project-directory "+m.projectRoot+" "+monthSize)...)
	m.owner.Run(t, "exec", seed, "web", "--", "touch", "/www/healthz")
	invite := func(flags string) string {
		return strings.TrimSpace(typed(t, "kubectl steading invite --tenant "+monthTenant+" --ci 2>/dev/null "+flags))
	}
	previews, deploy := invite("month-previews --seed shop-main"), invite("month-deploy")
	m.owner.Run(t, "share", seed, "--with", "login:month-deploy", "--work")

	var err error
	m.server, err = gitea.Start(t.Context(), gitea.Options{Logs: t.TempDir(), Host: "127.0.0.1", ZombieTimeout: harness.Within, Progress: func(line string) { t.Log(line) }})
	must(t, err)
	t.Cleanup(m.server.Stop)
	m.shop, err = m.server.NewRepository(t.Context(), "shop")
	must(t, err)
	_, err = m.shop.Commit(t.Context(), "main", "", map[string]string{"compose.yaml": stack})
	must(t, err)
	m.call(http.MethodPut, "/actions/secrets/STEADING_LOGIN", map[string]string{"data": previews}, nil)
	m.call(http.MethodPut, "/actions/secrets/STEADING_SEED_LOGIN", map[string]string{"data": deploy}, nil)
	m.call(http.MethodPost, "/actions/variables/STEADING_PLUGIN_URL", map[string]string{"value": m.servePlugin()}, nil)
	var label struct{ ID int64 }
	m.call(http.MethodPost, "/labels", map[string]string{"name": "preview", "color": "#00aa00"}, &label)
	m.label = label.ID
	m.startRunner()
	return m
}

// call calls the API of the repository.
func (m *team) call(method, path string, body, answer any) {
	m.Helper()
	must(m.T, m.server.Call(m.Context(), method, "/repos/"+m.shop.Name+path, body, answer))
}

// servePlugin returns the URL of the plugin's archive.
func (m *team) servePlugin() string {
	dir := m.TempDir()
	must(m.T, exec.Command("tar", "-c", "-I", "gzip -1", "-f", filepath.Join(dir, "plugin.tar.gz"), "-C", filepath.Dir(m.owner.Program), "kubectl-steading").Run())
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	m.Cleanup(server.Close)
	return server.URL + "/plugin.tar.gz"
}

// startRunner runs Gitea's runner on this machine, because pods cannot reach the URLs of the local platform.
func (m *team) startRunner() {
	tools, err := local.BuildTools(m.Context(), func(line string) { m.Log(line) }, local.GiteaRunner)
	must(m.T, err)
	home := m.TempDir()
	ca := filepath.Join(home, "ca.pem")
	config := fmt.Sprintf("{runner: {capacity: %d, labels: ['linux:host']}, cache: {enabled: false}, host: {workdir_parent: %s}}", jobsAtOnce, home)
	must(m.T, errors.Join(os.WriteFile(ca, m.server.CA, 0o600), os.WriteFile(filepath.Join(home, "config.yaml"), []byte(config), 0o600)))
	runner := func(args ...string) *exec.Cmd {
		cmd := exec.CommandContext(m.Context(), tools.Path(local.GiteaRunner), append(args, "--config", "config.yaml")...)
		cmd.Dir = home
		cmd.Env = []string{"PATH=/usr/bin:/bin", "HOME=" + home, "TMPDIR=" + home, "SSL_CERT_FILE=" + ca, "GIT_SSL_CAINFO=" + ca}
		return cmd
	}
	var registration struct{ Token string }
	m.call(http.MethodPost, "/actions/runners/registration-token", nil, &registration)
	if out, err := runner("register", "--no-interactive", "--instance", m.server.URL, "--token", registration.Token).CombinedOutput(); err != nil {
		m.Fatalf("cannot register the runner: %v\n%s", err, out)
	}
	daemon := runner("daemon")
	must(m.T, daemon.Start())
	m.Cleanup(func() { _ = daemon.Wait() }) // The end of the test's context kills it.
}

// commitWorkflows commits examples from the documentation to the branch main. The keys are the names of the workflows.
func (m *team) commitWorkflows(examples map[string]string) {
	files := map[string]string{}
	for name, example := range examples {
		text, err := os.ReadFile("../../../docs/examples/stack/" + example + ".yaml")
		must(m.T, err)
		files[".gitea/workflows/"+name+".yaml"] = strings.NewReplacer("--memory 2Gi", monthSize, "acme/", monthTenant+"/").Replace(string(text))
	}
	_, err := m.shop.Commit(m.Context(), "main", "", files)
	must(m.T, err)
}

// open opens a pull request with the label, and returns the number of jobs that this starts. With "[skip ci]" in the title, Gitea starts a
// job for the label, but none for the opening or the closing. The last pull request has an ordinary title, so its two jobs overlap.
func (m *team) open(number int) (jobs int) {
	title, jobs := "[skip ci] A change", 1
	if number == 12 {
		title, jobs = "A change", 2
	}
	branch := fmt.Sprint("change-", number)
	_, err := m.shop.Commit(m.Context(), branch, "main", map[string]string{branch: "a change"})
	must(m.T, err)
	pull := gitea.PullRequest{Repository: m.shop}
	m.call(http.MethodPost, "/pulls", map[string]any{"head": branch, "base": "main", "title": title, "labels": []int64{m.label}}, &pull)
	m.pulls[number] = pull
	return jobs
}

func (m *team) edit(number int, field, value string) {
	m.call(http.MethodPatch, fmt.Sprint("/pulls/", number), map[string]string{field: value}, nil)
}

// awaitJobs waits until exactly n further jobs have succeeded, and returns their logs.
func (m *team) awaitJobs(n int) (logs string) {
	m.Helper()
	var jobs []gitea.Job
	harness.Eventually(m.T, fmt.Sprintf("%d further jobs have finished", n), func(ctx context.Context) (err error) {
		jobs, err = m.shop.Jobs(ctx)
		if err != nil || len(jobs) < m.loggedJobs+n || slices.ContainsFunc(jobs, func(j gitea.Job) bool { return j.Conclusion == "" }) {
			return errors.Join(err, fmt.Errorf("the jobs are %+v", jobs))
		}
		return nil
	})
	jobs = jobs[m.loggedJobs:]
	m.loggedJobs += len(jobs)
	var all []string
	for _, j := range jobs {
		log, err := m.shop.Log(m.Context(), j)
		must(m.T, err)
		m.Logf("%+v:\n%s", j, log)
		all = append(all, log)
	}
	logs = strings.Join(all, "")
	if len(jobs) != n || slices.ContainsFunc(jobs, func(j gitea.Job) bool { return j.Conclusion != "success" }) {
		m.Errorf("the jobs are %+v, want %d that succeeded", jobs, n)
	}
	return logs
}

func (m *team) wantSeedBackup() {
	m.Helper()
	all := &backupv1.TenantExportList{}
	must(m.T, suite.Admin.List(m.Context(), all, client.InNamespace(names.TenantNamespace(monthTenant))))
	if !slices.ContainsFunc(all.Items, func(e backupv1.TenantExport) bool { return e.Spec.Files && e.Spec.KeepFor != "" }) {
		m.Errorf("none of the seed's backups has files and expires: %+v", all.Items)
	}
}

// wantPreviews expects that exactly the given pull requests have a preview, and that the comment of each pull request agrees.
func (m *team) wantPreviews(numbers ...int) {
	m.Helper()
	harness.Eventually(m.T, fmt.Sprint("the previews are ", numbers), func(ctx context.Context) error {
		var errs []error
		for number, pull := range m.pulls {
			wanted, phrase := slices.Contains(numbers, number), "was removed"
			if wanted {
				phrase = "**Preview**: ready"
			}
			err := suite.Reload(ctx, harness.Environment(monthTenant, fmt.Sprint("shop-pr-", number)))
			comments, failure := pull.Comments(ctx)
			errs = append(errs, client.IgnoreNotFound(err), failure)
			if (err == nil) != wanted || len(comments) != 1 || !strings.Contains(comments[0], phrase) {
				errs = append(errs, fmt.Errorf("pull request %d has a preview: %t, and the comments %q", number, err == nil, comments))
			}
		}
		return errors.Join(errs...)
	})
}

// wantLogsAfterAStop expects that an owner and a member can read the log of a stopped preview, and that a start deletes the stored log.
func (m *team) wantLogsAfterAStop() {
	const preview = monthTenant + "/shop-pr-7"
	m.owner.Run(m.T, "stop", preview)
	for _, user := range []harness.PluginUser{m.owner, m.member} {
		user.Want(m.T, "logs "+preview, 0, "from before the stop", "listening", "shutting down")
	}
	m.owner.Run(m.T, "start", preview)
	suite.WantGone(m.T, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: names.EnvironmentNamespace(monthTenant, "shop-pr-7"), Name: stoppedlog.ConfigMap}})
}
