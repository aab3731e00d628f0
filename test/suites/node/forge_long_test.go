//go:build node && long

package node

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/test/harness"
)

// TestForgeRunsWorkflows uses the real Gitea and its runner. Each subtest has its own tenant, label and repository.
func TestForgeRunsWorkflows(t *testing.T) {
	beginLong(t)
	makeForge(t)
	t.Run("SideBySide", func(t *testing.T) {
		sideBySide(t, map[string]func(*testing.T){"Cache": forgeCache, "CutShort": forgeCutShort, "Docker": dockerDaemons, "Reusable": forgeReusable})
	})
	t.Run("Kills", forgeKills)
}

// A project is a Gitea repository with a runner pool.
type project struct {
	*testing.T
	gitea.Repository
	pool  *steading.RunnerPool
	token string
}

// newProject creates a project whose tenant, repository and runner label all have the given name.
func newProject(t *testing.T, name string, edit func(*steading.RunnerPoolSpec)) *project {
	t.Helper()
	return newProjectOn(t, suite.Forge.Server, name, edit)
}

// newProjectOn is like newProject, for a given server.
func newProjectOn(t *testing.T, server *gitea.Server, name string, edit func(*steading.RunnerPoolSpec)) *project {
	t.Helper()
	p := &project{T: t, pool: &steading.RunnerPool{ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(name), Name: "ci"}}}
	var err error
	p.Repository, err = server.NewRepository(t.Context(), name)
	p.must(err)
	p.token, err = server.NewToken(t.Context(), "write:organization", "read:repository")
	p.must(err)
	p.pool.Spec = steading.RunnerPoolSpec{
		Gitea: &steading.ForgejoServer{
			URL: server.URL, CABundle: server.CA, Scope: steading.ForgejoScope{Organization: gitea.Organization},
			TokenSecretRef: steading.TokenSecretReference{Name: "pat", Key: steading.DefaultTokenKey},
		},
		Labels: []string{name}, JobNamespace: name + "-jobs", MaxRunners: 2, PollIntervalSeconds: 5, StartupTimeoutSeconds: 600, JobTimeoutSeconds: 3600,
		SuccessfulJobsHistoryLimit: 3, FailedJobsHistoryLimit: 1, Assignment: steading.AssignAny, Fairness: steading.FairnessNone,
		Pod: &steading.RunnerPod{RunnerImage: suite.Forge.Image, JobContainer: steading.DefaultJobContainer},
	}
	p.pool.Spec.Pod.Template.Raw = fmt.Appendf(nil, `{"spec": {"containers": [{"name": "job", "image": %q}]}}`, suite.Forge.Image)
	edit(&p.pool.Spec)
	labels := map[string]string{names.LabelRunnersFor: name, "pod-security.kubernetes.io/enforce": "baseline"}
	if p.pool.Spec.Pod.Docker != nil {
		labels["pod-security.kubernetes.io/enforce"] = "privileged"
		labels[names.LabelClass] = dockerClass
	}
	suite.NewTenant(t, name, steading.TenantSpec{})
	suite.Create(t,
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: p.pool.Spec.JobNamespace, Labels: labels}},
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: p.pool.Namespace, Name: "pat"}, StringData: map[string]string{"token": p.token}},
		p.pool)
	return p
}

func (p *project) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

// want waits until the jobs of all runs are in these states, each a conclusion or a status, and returns their logs.
func (p *project) want(states ...string) string {
	p.Helper()
	var jobs []gitea.Job
	var have []string
	harness.Eventually(p.T, fmt.Sprint("the jobs are ", states), func(ctx context.Context) (err error) {
		if jobs, err = p.Jobs(ctx); err != nil {
			return err
		}
		have = nil
		for _, j := range jobs {
			have = append(have, cmp.Or(j.Conclusion, j.Status))
		}
		ended := len(jobs) == len(states) && !slices.ContainsFunc(jobs, func(j gitea.Job) bool { return j.Conclusion == "" })
		if !ended && !slices.Equal(have, states) {
			_ = suite.Reload(ctx, p.pool) // Reload only for the failure message.
			return fmt.Errorf("they are %v, and the pool has %+v", have, p.pool.Status)
		}
		return nil
	})
	var all strings.Builder
	for _, j := range jobs {
		log, _ := p.Log(p.Context(), j) // A job that has not started has no log.
		all.WriteString(log)
	}
	logs := all.String()
	if !slices.Equal(have, states) {
		p.Fatalf("the jobs are %v, want %v:\n%s", have, states, logs)
	}
	return logs
}

// pod waits for a running runner pod. protected selects whether the pod must be protected from node autoscalers, or must not be.
func (p *project) pod(protected bool) *corev1.Pod {
	p.Helper()
	pods := &corev1.PodList{}
	var n int
	harness.Eventually(p.T, fmt.Sprint("a pod runs that is protected: ", protected), func(ctx context.Context) error {
		err := suite.Admin.List(ctx, pods, client.InNamespace(p.pool.Spec.JobNamespace), client.HasLabels{names.LabelRunner})
		n = slices.IndexFunc(pods.Items, func(pod corev1.Pod) bool {
			return pod.Status.Phase == corev1.PodRunning && (pod.Annotations["karpenter.sh/do-not-disrupt"] == "true") == protected
		})
		if err == nil && n < 0 {
			return fmt.Errorf("none of %d is", len(pods.Items))
		}
		return err
	})
	return &pods.Items[n]
}

// forgeCache tests the CI cache by speaking the protocol of actions/cache with curl. The second job also inspects the rest of its pod.
func forgeCache(t *testing.T) {
	p := newProject(t, "cached", func(s *steading.RunnerPoolSpec) {
		s.Pod.Cache = &steading.RunnerCache{Size: resource.MustParse("100Mi")}
	})
	typed(t, "kubectl wait -n cached-jobs --timeout=5m --for=create deployment/cache-cached-ci\n"+
		"kubectl wait -n cached-jobs --timeout=5m --for=condition=Available deployment/cache-cached-ci")
	p.must(p.PushWorkflow(t.Context(), `on: push
jobs:
  save:
    runs-on: cached
    steps:
    - run: |
        cache() { to=$1; shift; curl -fsS --retry 20 --retry-connrefused -H "Authorization: Bearer $ACTIONS_RUNTIME_TOKEN" "$@" "${ACTIONS_CACHE_URL}_apis/artifactcache/$to"; }
        id=$(cache caches -d '{"key": "k", "version": "1", "cacheSize": 5}' | tr -cd 0-9)
        cache caches/$id -X PATCH -H 'Content-Range: bytes 0-4/*' -d hello
        cache caches/$id -d '{"size": 5}'
  restore:
    needs: save
    runs-on: cached
    steps:
    - name: The cache hits
      run: |
        hit=$(curl -fsS -H "Authorization: Bearer $ACTIONS_RUNTIME_TOKEN" "${ACTIONS_CACHE_URL}_apis/artifactcache/cache?keys=k&version=1")
        test "$(curl -fsS "$(echo "$hit" | sed 's/.*"archiveLocation":"\([^"]*\)".*/\1/; s/\\u0026/\&/g')")" = hello
    - name: An orphan is reaped
      run: |
        orphan=$(sleep 600 >/dev/null 2>&1 & echo $!)
        kill "$orphan"
        timeout 60 sh -c "while kill -0 $orphan; do sleep 1; done"
    - name: What the job can read
      run: env; cat /steading/credentials/*.* /steading/cache/*; test ! -e /var/run/secrets
`))
	logs := p.want("success", "success")
	var registration struct{ Token string }
	p.must(suite.Forge.Call(t.Context(), http.MethodPost, "/orgs/"+gitea.Organization+"/actions/runners/registration-token", nil, &registration))
	if !strings.Contains(logs, `"ephemeral":true`) || strings.Contains(logs, p.token) || strings.Contains(logs, registration.Token) {
		t.Errorf("want the runner's credential, and neither the pool's token nor the registration token:\n%s", logs)
	}
	deletePool(t, p.pool)
	typed(t, `test -z "$(kubectl get -n cached-jobs deployments,services -o name)"`)
	suite.WantGone(t, &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "cached-jobs", Name: "cache-cached-ci"}})
}

// forgeCutShort lets a spare runner take a job that is then canceled. It then deletes a busy pod with a grace period.
func forgeCutShort(t *testing.T) {
	p := newProject(t, "cut", func(s *steading.RunnerPoolSpec) { s.MinRunners, s.MaxRunners = 1, 1 })
	const endless = "on: push\njobs:\n  endless: {runs-on: cut, steps: [{run: sleep 3000}]}\n"
	spare := p.pod(false)
	p.must(p.PushWorkflow(t.Context(), endless))
	if busy := p.pod(true); busy.Name != spare.Name {
		t.Errorf("the job runs in %s, not in the spare %s", busy.Name, spare.Name)
	}

	p.must(p.PushWorkflow(t.Context(), endless+"  next: {needs: endless, runs-on: cut, steps: [{run: date}]}\n"))
	p.want("cancelled", "in_progress", "waiting")
	suite.WantGone(t, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: spare.Namespace, Name: names.RunnerCredentials(spare.Labels[names.LabelRunner])}})
	p.must(suite.Admin.Delete(t.Context(), p.pod(true), client.GracePeriodSeconds(15)))
	p.want("cancelled", "failure", "skipped") // Gitea resolves the dependent job only after a report, and not for a zombie job.
	waitForEnds(t, p.pool, forgejov1.RunnerEvicted, 1)

	// Suspend the pool. The next spare runner must be stopped, and its registration deleted.
	p.pod(false)
	harness.Change(t, &suite, p.pool, func(pool *steading.RunnerPool) { pool.Spec.Suspend = true })
	waitForEnds(t, p.pool, forgejov1.Drained, 1)
	deletePool(t, p.pool)
}

// ownServer starts a Gitea that no other test's pool polls. It has Gitea's default zombie timeout.
func ownServer(t *testing.T) *gitea.Server {
	t.Helper()
	server, err := gitea.Start(t.Context(), gitea.Options{Logs: t.TempDir(), Host: suite.Plane.Address(), ZombieTimeout: 10 * time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Stop)
	return server
}

// forgeReusable calls a reusable workflow, whose job needs the label of the younger of two pools.
func forgeReusable(t *testing.T) {
	server := ownServer(t)
	var projects []*project
	for _, name := range []string{"older", "younger"} {
		p := newProjectOn(t, server, name, func(*steading.RunnerPoolSpec) {})
		typed(t, "kubectl wait -n tenant-"+name+" --timeout=5m --for=condition=Ready runnerpool/ci")
		projects = append(projects, p)
	}
	p := projects[0]
	_, err := p.Commit(t.Context(), "main", "", map[string]string{
		".gitea/workflows/ci.yaml":    "on: push\njobs:\n  call: {uses: ./.gitea/workflows/build.yaml}\n",
		".gitea/workflows/build.yaml": "on: workflow_call\njobs:\n  build: {runs-on: younger, steps: [{run: 'echo \"pod $(hostname)\"'}]}\n",
	})
	p.must(err)
	if logs := p.want("success"); !strings.Contains(logs, "pod younger-ci-") {
		t.Errorf("the job did not run in the pool with its label:\n%s", logs)
	}
	for _, p := range projects {
		suite.Delete(t, p.pool)
		suite.WantGone(t, p.pool)
	}
}

// forgeKills runs a job matrix in which one job fails, while the Gitea server and the provider are killed.
func forgeKills(t *testing.T) {
	p := newProject(t, "killed", func(*steading.RunnerPoolSpec) {})
	p.must(p.PushWorkflow(t.Context(), `on: push
jobs:
  matrix:
    runs-on: killed
    strategy: {fail-fast: false, matrix: {n: [1, 2, 3, 4]}}
    steps:
    - run: sleep 15; test ${{ matrix.n }} != 4
`))
	p.want("in_progress", "in_progress", "queued", "queued")
	p.must(suite.Forge.Crash(t.Context()))
	(&runners{T: t}).killProvider()
	p.want("success", "success", "success", "failure")
	waitForEnds(t, p.pool, forgejov1.RunnerConsumed, 4)
	deletePool(t, p.pool)
}
