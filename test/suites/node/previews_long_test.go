//go:build node && long

package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
)

// TestAPullRequestGetsAPreview uses the setup of `make forge`. The workflow from the documentation runs in a runner pool, signs in with an
// invitation, and builds in the cluster.
func TestAPullRequestGetsAPreview(t *testing.T) {
	beginLong(t)
	must(t, suite.StartBuilds(t.Context()))
	typed(t, "platform forge", "/acme/shop/compare/main..."+platform.ShopBranch)
	dockerfile := "FROM " + suite.Registry.Host() + "/local/busybox:1\n" + ordinarySteps
	makeOrdinary(t, suite.Forge.Shop, dockerfile)
	opened, err := suite.Forge.Shop.Open(t.Context(), previewBranch, "$(reboot) @ann")
	must(t, err)
	p := &pullRequest{T: t, PullRequest: opened}

	link := regexp.MustCompile(`<(http://.*)>`).FindStringSubmatch(p.want(1, "success", "**Preview**: ready"))[1]
	p.serves(link, "Hello from a pull request")
	p.serves(link+"/data/orders.txt", "3 teapots")
	p.serves(link+"/data/greeting.txt", "from the job")
	p.serves(link+"/theme/site.css", "from the submodule")
	p.serves(link+"/logo.png", "from LFS")
	p.serves(link+"/site.txt", link)

	p.push(map[string]string{"index.html": "slow", "Dockerfile": dockerfile + "RUN sleep 7777"})
	harness.Eventually(t, "the slow commit is being built", func(ctx context.Context) error { return p.has(ctx, "building, commit "+p.head) })
	p.push(map[string]string{"index.html": "quick", "Dockerfile": dockerfile, "compose.yaml": "services: {web: {image: other}}"})
	p.want(3, "success", "ready, commit "+p.head, link, "Compose changes were not applied")
	p.wantStatus("success " + link)
	p.serves(link, "quick")

	p.push(map[string]string{"Dockerfile": dockerfile + "RUN echo the $((1+1)) causes; false"})
	p.want(4, "failure", "failed, commit "+p.head, "the 2 causes", link)
	p.wantStatus("failure " + suite.Forge.URL)
	p.serves(link, "quick")

	p.push(map[string]string{"index.html": "mended", "Dockerfile": dockerfile})
	p.want(5, "success", "ready, commit "+p.head, link)
	p.serves(link, "mended")
	p.serves(link+"/data/orders.txt", "3 teapots")

	p.push(map[string]string{"index.html": "retried", "start.sh": "test -e /www/data/repaired || { echo the $((1+2)) errors; exit 1; }\n" + ordinaryStart})
	p.want(6, "failure", "failed, commit "+p.head)
	authorReadsTheLog(t, "the 3 errors")
	p.serves(link, "mended") // The status reports the rollback before the restored version has started.

	// Simulate a rerun of the job with a push that does not change the image, because Gitea 1.25 has no API to rerun a job.
	typed(t, "kubectl steading exec demo/shop-pr-1 web -- touch /www/data/repaired")
	p.push(map[string]string{"README.md": "not in the image"})
	p.want(7, "success", "ready, commit "+p.head, link)
	p.serves(link, "retried")

	must(t, p.SetState(t.Context(), "closed"))
	p.want(8, "success", "was removed")
	harness.Eventually(t, "only the seed is left", onlyTheSeed)
}

const (
	previewBranch = "ordinary"
	// ordinarySteps are Dockerfile steps that fail if the build context has a .git file.
	ordinarySteps = "ARG SITE\nCOPY . /www/\nRUN test ! -e /www/.git && test ! -e /www/theme/.git && echo $SITE >/www/site.txt\n"
	ordinaryStart = "echo $GREETING >/www/data/greeting.txt; exec httpd -f -p 8080 -h /www\n"
)

// makeOrdinary gives a repository a git-ignored .env, a submodule and a build that uses the environment's URL, and adds a branch with an
// LFS file.
func makeOrdinary(t *testing.T, shop gitea.Repository, dockerfile string) {
	t.Helper()
	const workflowFile = ".gitea/workflows/preview.yaml"
	workflow, err := shop.Blob(t.Context(), "main", workflowFile)
	must(t, err)
	_, err = shop.Commit(t.Context(), "main", "", map[string]string{
		workflowFile: strings.Replace(workflow, "./kubectl-steading preview", "echo GREETING=from the job >job.env; ./kubectl-steading preview --env-file job.env", 1),
		".gitignore": ".env\n", ".gitattributes": "*.png filter=lfs -text\n", ".dockerignore": "README.md\n",
		"compose.override.yaml": "services: {web: {env_file: .env, command: [sh, /www/start.sh], build: {args: {SITE: $STEADING_URL}}}}",
		"Dockerfile":            dockerfile, "start.sh": ordinaryStart,
	})
	must(t, err)
	must(t, shop.AddSubmodule(t.Context(), "theme", map[string]string{"site.css": "from the submodule"}))
	_, err = shop.Commit(t.Context(), previewBranch, "main", map[string]string{"index.html": "Hello from a pull request", "logo.png": "from LFS"})
	must(t, err)
	if blob, err := shop.Blob(t.Context(), previewBranch, "logo.png"); !strings.Contains(blob, "oid sha256:") {
		t.Fatalf("logo.png is not in LFS: %q, %v", blob, err)
	}
}

// authorReadsTheLog waits for the rollback, and checks that a member of the tenant can read the failed commit's log but cannot open a
// shell.
func authorReadsTheLog(t *testing.T, phrase string) {
	t.Helper()
	tenant := &steading.Tenant{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "demo"}}
	harness.Change(t, &suite, tenant, func(tenant *steading.Tenant) {
		tenant.Spec.Members = append(tenant.Spec.Members, steading.Subject{Kind: "User", Name: gitea.Administrator})
	})
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-demo", Name: "shop-pr-1"}}
	suite.WaitFor(t, e, "rolled back", func(e *steading.Environment) bool {
		return e.Status.Phase == steading.EnvironmentRunning && e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRolledBack
	})
	author := suite.PluginUser(t, gitea.Administrator)
	harness.Eventually(t, "the author reads the log", func(context.Context) error {
		if output, code := author.Try(t, "logs", "demo/shop-pr-1", "--rolled-back"); code != 0 || !strings.Contains(output, phrase) {
			return fmt.Errorf("exit code %d: %s", code, output)
		}
		return nil
	})
	author.Want(t, "exec demo/shop-pr-1 web -- true", 1)
}

type pullRequest struct {
	*testing.T
	gitea.PullRequest

	head string
	// logged is the number of jobs whose output the test has shown.
	logged int
}

func (p *pullRequest) push(files map[string]string) {
	p.Helper()
	var err error
	p.head, err = p.Commit(p.Context(), previewBranch, "", files)
	must(p.T, err)
}

// has returns an error unless the pull request has exactly one comment, which contains the phrases.
func (p *pullRequest) has(ctx context.Context, phrases ...string) error {
	all, err := p.Comments(ctx)
	if err != nil || len(all) != 1 || slices.ContainsFunc(phrases, func(phrase string) bool { return !strings.Contains(all[0], phrase) }) {
		return errors.Join(err, fmt.Errorf("the comments are %q, want one with %q", all, phrases))
	}
	return nil
}

// want waits until n jobs have finished, and returns the pull request's comment.
func (p *pullRequest) want(n int, conclusion string, phrases ...string) string {
	p.Helper()
	var jobs []gitea.Job
	harness.Eventually(p.T, fmt.Sprintf("%d jobs have ended", n), func(ctx context.Context) (err error) {
		jobs, err = p.Jobs(ctx)
		if err != nil || len(jobs) < n || slices.ContainsFunc(jobs, func(j gitea.Job) bool { return j.Conclusion == "" }) {
			return errors.Join(err, fmt.Errorf("the jobs are %+v", jobs))
		}
		return nil
	})
	for _, j := range jobs[p.logged:] {
		log, _ := p.PullRequest.Log(p.Context(), j) // A canceled job may have no log.
		p.Logf("%+v:\n%s", j, log)
	}
	p.logged = len(jobs)
	if last := jobs[len(jobs)-1]; last.Conclusion != conclusion {
		p.Fatalf("the last job's conclusion is %s, want %s", last.Conclusion, conclusion)
	}
	must(p.T, p.has(p.Context(), phrases...))
	all, _ := p.Comments(p.Context())
	p.Logf("the comment:\n%s", all[0])
	return all[0]
}

func (p *pullRequest) wantStatus(beginning string) {
	p.Helper()
	if got, err := p.Status(p.Context(), p.head, "Preview"); !strings.HasPrefix(got, beginning) {
		p.Errorf("the status is %q, want %s: %v", got, beginning, err)
	}
}

func (p *pullRequest) serves(link, text string) {
	p.Helper()
	to, err := url.Parse(link)
	must(p.T, err)
	harness.Eventually(p.T, link+" has "+text, func(ctx context.Context) error {
		r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://127.0.0.1:"+to.Port()+to.Path, nil)
		if err != nil {
			return err
		}
		r.Host = to.Host
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			return err
		}
		defer response.Body.Close() //nolint:errcheck // A close error does not matter after reading.
		if body, _ := io.ReadAll(response.Body); !strings.Contains(string(body), text) {
			return fmt.Errorf("it has %s", body)
		}
		return nil
	})
}

func onlyTheSeed(ctx context.Context) error {
	c, in := suite.Admin, client.InNamespace("tenant-demo")
	claims, secrets, namespaces := &steading.EnvironmentList{}, &corev1.SecretList{}, &corev1.NamespaceList{}
	var left []string
	err := errors.Join(c.List(ctx, claims, in), c.List(ctx, secrets, in), c.List(ctx, namespaces))
	for _, e := range claims.Items {
		left = append(left, "environment "+e.Name)
	}
	for _, s := range secrets.Items {
		left = append(left, "secret "+s.Name)
	}
	for _, n := range namespaces.Items {
		left = append(left, "namespace "+n.Name)
	}
	left = slices.DeleteFunc(left, func(name string) bool {
		return !strings.Contains(name, "shop-pr") && !strings.Contains(name, "builder-demo-previews")
	})
	if len(left) > 0 {
		return fmt.Errorf("there is still %s", strings.Join(left, ", "))
	}
	return err
}
