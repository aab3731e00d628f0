//go:build unix

package preview

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/test/harness/timeout"
)

// A repository holds the forge and the platform for the jobs of pull request 7.
type repository struct {
	t        *testing.T
	hub      *fakeGitHub
	platform *fakePlatform
	// url is the repository's URL, and api is that of the platform.
	url, api string
	// refusedFetches is the number of git's next requests that get the status 429.
	refusedFetches atomic.Int32
}

func newRepository(t *testing.T) *repository {
	t.Helper()
	r := &repository{
		t: t, hub: &fakeGitHub{pulls: map[int]*fakePull{7: {}}},
		platform: &fakePlatform{claims: map[string]*steading.Environment{}, secrets: map[string][]byte{}, status: running},
	}
	api := httptest.NewServer(r.platform)
	t.Cleanup(api.Close)
	git := newFakeForge(t)
	r.hub.head = git.run(`repository shop
		echo "services: {web: {image: $REGISTRY/web, ports: ['8080:80'], environment: {DB_PASSWORD: hunter2}}}" >compose.yaml
		commit; git branch change`, "REGISTRY="+api.Listener.Addr().String())
	mux := http.NewServeMux()
	mux.Handle("/api/", r.hub)
	mux.HandleFunc("/", func(w http.ResponseWriter, request *http.Request) {
		if r.refusedFetches.Add(-1) >= 0 {
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		git.serveForge(w, request)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	t.Setenv("GITHUB_TOKEN", jobToken)
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	r.url = server.URL + "/acme/shop"
	r.api = api.URL
	return r
}

// run runs a job, and returns its output and its error.
func (r *repository) run(edits ...func(*Options)) (string, error) {
	r.t.Helper()
	job, err := forge.FindJob(r.url+"/pull/7", os.Getenv)
	must(r.t, err)
	var out strings.Builder
	o := &Options{
		Streams: terminal.Streams{Out: &out, Err: &out}, Caller: client.For(&rest.Config{Host: r.api}, "tenant-acme"),
		Job: job, Settings: specflags.Settings{ExpireAfter: "14d"}, Timeout: timeout.Call,
	}
	for _, edit := range edits {
		edit(o)
	}
	err = o.Run(r.t.Context())
	r.t.Logf("%.600s", &out)
	return out.String(), err
}

func (r *repository) mustRun(edits ...func(*Options)) string {
	r.t.Helper()
	out, err := r.run(edits...)
	must(r.t, err)
	return out
}

// addPreview adds a pull request with its comment and its preview.
func (r *repository) addPreview(number int, closed bool) *steading.Environment {
	name := fmt.Sprint("shop-pr-", number)
	r.hub.pulls[number] = &fakePull{closed: closed, comment: "<!-- " + commentKeyOf(name) + " -->\nready"}
	return r.annotate(r.platform.add(name, "ci"), number)
}

func (r *repository) annotate(e *steading.Environment, number int) *steading.Environment {
	e.Annotations = map[string]string{names.AnnotationPullRequest: fmt.Sprint(r.url, "/pull/", number), names.AnnotationProject: "shop"}
	return e
}

func (r *repository) wantLeft(want string) {
	r.t.Helper()
	if got := r.platform.names(); got != want {
		r.t.Errorf("the platform has %q, want %q", got, want)
	}
}

func (r *repository) wantComment(number int, ending string) {
	r.t.Helper()
	if got := r.hub.pulls[number].comment; !strings.HasSuffix(got, ending) {
		r.t.Errorf("the comment of pull request %d is %q, want it to end with %q", number, got, ending)
	}
}

// closeOwn closes pull request 7, so that its job deploys nothing.
func (r *repository) closeOwn() { r.hub.pulls[7].closed = true }

var ownSecret = names.ComposeSecret("shop-pr-7")

func TestEachJobRemovesThePreviewsOfClosedPullRequests(t *testing.T) {
	for closes, own := range map[bool]string{false: " shop-pr-7 " + ownSecret, true: ""} {
		r := newRepository(t)
		r.hub.pulls[7].closed = closes
		r.addPreview(1, true)
		r.platform.addBuilder("builder-1", "ci", "shop-pr-1")
		r.platform.secrets[names.ComposeSecret("shop-pr-1")] = []byte("{}")
		r.addPreview(2, false)
		r.addPreview(3, false).Status.Phase = steading.EnvironmentExpired
		r.hub.pulls[4] = &fakePull{closed: true, comment: "<!-- steading preview docs-pr-4 -->\nready"}
		r.annotate(r.platform.add("docs-pr-4", "ci"), 4)

		r.mustRun()
		r.wantLeft("shop-pr-2" + own)
		r.wantComment(1, "**Preview** was removed, with its data, because its pull request was closed.")
		r.wantComment(2, "ready")
		r.wantComment(3, "because it has expired. To get a new preview, run its job again, or push a commit.")
		r.wantComment(4, "**Preview of docs** was removed, with its data, because its pull request was closed.")
	}
}

func TestOnlyTheCallersPreviewOfADefinitelyClosedPullRequestIsRemoved(t *testing.T) {
	r := newRepository(t)
	r.closeOwn()
	r.addPreview(1, true).Spec.Person = "ada"
	r.annotate(r.platform.add("copy", "ci"), 1)
	r.addPreview(2, true).Annotations[names.AnnotationPullRequest] = r.url + "-fork/pull/2"
	r.addPreview(3, true)
	r.hub.pulls[3].failure = http.StatusNotFound
	r.addPreview(4, true).Annotations[names.AnnotationProtected] = "true"

	if out := r.mustRun(); !strings.Contains(out, "Warning: cannot clean up") {
		t.Error("the job has not warned of the failures")
	}
	r.wantLeft("copy shop-pr-1 shop-pr-2 shop-pr-3 shop-pr-4")
	for number := 1; number <= 4; number++ {
		r.wantComment(number, "ready")
	}
}

func TestASiblingThatItsOwnJobReplacesIsKept(t *testing.T) {
	for replacedAt := 1; replacedAt <= 3; replacedAt++ { // The removal reads the claim more than once.
		r := newRepository(t)
		r.closeOwn()
		r.addPreview(3, false).Status.Phase = steading.EnvironmentExpired
		r.platform.addBuilder("builder-3", "ci", "shop-pr-3")
		r.platform.secrets[names.ComposeSecret("shop-pr-3")] = []byte("{}")
		reads := 0
		r.platform.onRead = func(name string) {
			if name != "shop-pr-3" {
				return
			}
			reads++
			if reads == replacedAt {
				r.annotate(r.platform.add(name, "ci"), 3).UID = "new"
			}
		}
		r.mustRun()
		r.wantLeft("builder-3 shop-pr-3 " + names.ComposeSecret("shop-pr-3"))
		r.wantComment(3, "ready")
	}
}

func TestAJobQueriesAtMostFiveSiblings(t *testing.T) {
	for _, cannotList := range []bool{false, true} {
		r := newRepository(t)
		r.closeOwn()
		r.hub.cannotList = cannotList
		for number := 10; number < 22; number++ {
			r.addPreview(number, number >= 14)
		}
		r.mustRun()
		queried, left := r.hub.queriedOthers(), len(r.platform.claims)
		if len(queried) != maxQueried || !cannotList && left != 12-maxQueried {
			t.Errorf("listing fails: %t: the job has queried %q, and left %d previews", cannotList, queried, left)
		}
		for jobs := 0; len(r.platform.claims) > 4 && jobs < 100; jobs++ {
			r.mustRun()
		}
		r.wantLeft("shop-pr-10 shop-pr-11 shop-pr-12 shop-pr-13")
	}
}

func TestAPullRequestThatIsReopenedDuringTheRemovalIsToldWhatToDo(t *testing.T) {
	r := newRepository(t)
	r.closeOwn()
	r.addPreview(1, true)
	r.platform.onDelete = func() { r.hub.locked(func() { r.hub.pulls[1].closed = false }) }
	r.mustRun()
	r.wantComment(1, "run its job again, or push a commit.")
}

func TestTheBuildersOfClosedPullRequestsAreDeleted(t *testing.T) {
	for _, name := range []string{"", "a-name-that-is-long-enough-to-be-hashed-for-a-preview"} {
		r := newRepository(t)
		r.closeOwn()
		named := &Options{Name: name, Job: forge.Job{PullRequest: &forge.PullRequest{Repository: "acme/shop"}}}
		preview := func(number int) string { return path.Base(named.nameOf(number)) }
		for _, number := range []int{1, 2, 3, 12} {
			r.hub.pulls[number] = &fakePull{closed: number != 2}
		}
		r.platform.add(preview(3), "ci")
		r.platform.addBuilder("0-closed", "ci", preview(1))
		r.platform.addBuilder("0-closed-and-newer", "ci", preview(12))
		r.platform.addBuilder("0-first-build", "ci", preview(2))
		r.platform.addBuilder("0-with-preview", "ci", preview(3))
		r.platform.addBuilder("0-own", "ci", preview(7))
		r.platform.addBuilder("0-other-user", "ada", preview(1))
		r.platform.addBuilder("0-other-repository", "ci", "blog-pr-1")
		r.platform.addBuilder("0-no-scope", "ci", "")

		r.mustRun(func(o *Options) { o.Name = name })
		r.wantLeft("0-first-build 0-no-scope 0-other-repository 0-other-user 0-with-preview " + preview(3))
	}
}

func TestRemoveDeletesThePreviewOfAnOpenPullRequest(t *testing.T) {
	r := newRepository(t)
	remove := func(o *Options) { o.Job.Stops = true }
	r.mustRun(remove)
	if comment := r.hub.pulls[7].comment; comment != "" {
		t.Errorf("a pull request without a preview has got the comment %q", comment)
	}
	r.mustRun()
	r.platform.addBuilder("builder", "ci", "shop-pr-7")
	r.wantLeft("builder shop-pr-7 " + ownSecret)

	// A new commit does not turn the removal into a deployment.
	r.platform.onDelete = func() { r.hub.locked(func() { r.hub.head = strings.Repeat("a", 40) }) }
	r.mustRun(remove)
	r.wantLeft("")
	r.wantComment(7, "was removed, with its data.")
}

func TestOnlyANewPreviewThatIsRefusedIsWithdrawn(t *testing.T) {
	for name, tc := range map[string]struct {
		status    string
		withdrawn bool
	}{
		"a new preview": {overLimit, true},
		"a change":      {strings.Replace(overLimit, "{", `{"context": {"name": "platform"}, `, 1), false},
		"a refused backup": {`{"phase": "Pending", "context": {"name": "platform"},
			"conditions": [{"type": "Restored", "status": "False", "reason": "BundleRefused", "message": "no room"}]}`, true},
		"another refusal": {strings.Replace(overLimit, string(steading.ReasonEnvironmentLimit), string(steading.ReasonBelowFloor), 1), false},
	} {
		r := newRepository(t)
		r.platform.status = tc.status
		_, err := r.run()
		comment, left := r.hub.pulls[7].comment, r.platform.names()
		if err == nil || !strings.Contains(comment, "no room") || strings.Contains(comment, "was withdrawn") != tc.withdrawn || (left == "") != tc.withdrawn {
			t.Errorf("%s: the job returned %v, and left %q, with the comment:\n%s", name, err, left, comment)
		}
	}
}

func TestAPreviewWithoutItsDataFails(t *testing.T) {
	r := newRepository(t)
	r.mustRun()
	r.platform.setStatus(strings.Replace(running, `"conditions": [`, `"conditions": [{"type": "Restored", "status": "True", "reason": "DataCheckFailed",
		"message": "restored; `+datagaps.FailedCheckNote(errors.New("marker; marker"))+`"}, `, 1))
	out, err := r.run(func(o *Options) { o.DataFrom = "seed" })
	pull := r.hub.pulls[7]
	if err == nil || !strings.Contains(pull.comment, "does not have all of its data") || strings.Contains(out+pull.comment+err.Error(), "marker") {
		t.Errorf("the job returned %v, with the comment:\n%s", err, pull.comment)
	}
	if r.hub.state != "failure" {
		t.Errorf("the commit status is %q", r.hub.state)
	}
}

func TestAServicesOutputIsNeverInTheCommentAndOnlyInAPrivateJob(t *testing.T) {
	const crashed = `{"phase": "Failed", "power": "Running", "context": {"name": "platform"}, "message": "marker",
		"services": [{"name": "web", "state": "Failed", "message": "exit code 3: marker"}],
		"conditions": [{"type": "Deployed", "status": "False", "reason": "ContainerCrashing", "message": "service web: exit code 3: marker"}]}`
	for name, tc := range map[string]struct {
		repository           string
		privateLogs, printed bool
	}{
		"private":        {repository: `{"private": true}`, printed: true},
		"--private-logs": {repository: `{"private": true}`, privateLogs: true},
		"public":         {repository: `{"private": false}`},
		"unknown":        {},
	} {
		r := newRepository(t)
		r.hub.repository = tc.repository
		r.platform.status = crashed
		out, err := r.run(func(o *Options) { o.PrivateLogs = tc.privateLogs })
		if err == nil || strings.Contains(out+err.Error(), "marker") != tc.printed || !strings.Contains(out, "exit code 3") {
			t.Errorf("%s: the job returned %v, and printed:\n%s", name, err, out)
		}
		comment := r.hub.pulls[7].comment
		if strings.Contains(comment, "marker") || !strings.Contains(comment, "Service web") || !strings.Contains(comment, "(https://login.example.com/environments/acme/shop-pr-7)") {
			t.Errorf("%s: the comment is:\n%s", name, comment)
		}
		t.Log(comment)
	}
}

func TestTheOutputOfAFailedDataCheckIsNotPublished(t *testing.T) {
	r := newRepository(t)
	r.mustRun()
	failed := fmt.Sprintf(`{"type": "Restored", "status": "True", "reason": "DataCheckFailed", "message": "restored; %s"}, `, datagaps.FailedCheckNote(errors.New("a; marker")))
	r.platform.setStatus(strings.Replace(running, `"conditions": [`, `"conditions": [`+failed, 1))
	out, err := r.run(func(o *Options) { o.DataFrom = "seed" })
	for _, text := range []string{out + fmt.Sprint(err), r.hub.pulls[7].comment} {
		if strings.Contains(text, "marker") || !strings.Contains(text, "the server does not work") {
			t.Errorf("got:\n%s", text)
		}
	}
}

func TestAnotherRepositorysPreviewWithTheSameNameIsNamedAndKept(t *testing.T) {
	r := newRepository(t)
	const other = "https://git.example.com/other/shop/pulls/7"
	r.platform.add("shop-pr-7", "ci").Annotations = map[string]string{names.AnnotationPullRequest: other}
	if _, err := r.run(); err == nil || !strings.Contains(err.Error(), other) || strings.Contains(err.Error(), "delete it") {
		t.Errorf("got %v", err)
	}
	r.closeOwn()
	r.mustRun()
	r.wantLeft("shop-pr-7")
	r.wantComment(7, "does not exist.")
}

func TestAFetchIsRetriedWhileTheRateLimitRefusesIt(t *testing.T) {
	original := fetchDelays
	fetchDelays = []time.Duration{0, 0}
	t.Cleanup(func() { fetchDelays = original })
	r := newRepository(t)
	r.refusedFetches.Store(3)
	if _, err := r.run(); err == nil || !strings.Contains(err.Error(), "run the job again later") {
		t.Errorf("got %v", err)
	}
	r.refusedFetches.Store(2)
	if out := r.mustRun(); strings.Count(out, "Trying again") != 2 {
		t.Errorf("want a line for each of the two pauses in:\n%s", out)
	}
}

func TestATenMinuteJobUsesAtMostTwentyRequestsOfTheRateLimit(t *testing.T) {
	polls, original := int(10*time.Minute/pollInterval), pollInterval
	pollInterval = time.Millisecond
	t.Cleanup(func() { pollInterval = original })
	r := newRepository(t)
	for number := 10; number < 30; number++ {
		r.addPreview(number, false)
	}
	var pending string
	r.platform.onTrial = func() { // Hold the job until it has polled as often as in ten minutes.
		_ = client.Poll(t.Context(), timeout.Call, func() (done bool, _ error) {
			r.hub.locked(func() {
				pending = r.hub.pulls[7].comment
				done = r.hub.unchanged+len(r.hub.counted) >= polls+20
			})
			return done, nil
		})
	}
	r.mustRun()
	r.hub.locked(func() {
		t.Logf("%d requests count, and %d do not: %q", len(r.hub.counted), r.hub.unchanged, r.hub.counted)
		if len(r.hub.counted) > 20 || r.hub.unchanged < polls {
			t.Errorf("want at most 20 requests that count, and at least %d others", polls)
		}
	})
	if !strings.Contains(pending, "building") || !strings.Contains(pending, "If the job was canceled") {
		t.Errorf("the pending comment does not say what to do after a cancellation:\n%s", pending)
	}
}

func TestAJobWithoutACredentialNamesTheSecret(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "missing"))
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	if _, err := (&Options{Caller: client.New(pflag.NewFlagSet("", pflag.ContinueOnError))}).connect(t.Context()); err == nil || !strings.Contains(err.Error(), "STEADING_LOGIN is empty") {
		t.Errorf("got %v", err)
	}
}
