package forge

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestFindJob(t *testing.T) {
	event := func(text string) string {
		file := filepath.Join(t.TempDir(), "event.json")
		must(t, os.WriteFile(file, []byte(text), 0o600))
		return " GITHUB_REPOSITORY=acme/shop GITHUB_RUN_ID=900 GITHUB_RUN_NUMBER=3 GITHUB_EVENT_NAME=push GITHUB_EVENT_PATH=" + file
	}
	opened := event(`{"pull_request": {"number": 7, "head": {"sha": "abc"}}}`)
	const lab = `GITLAB_CI=true CI_SERVER_URL=https://lab CI_API_V4_URL=https://lab/api/v4 CI_MERGE_REQUEST_PROJECT_PATH=acme/web/shop
		CI_JOB_URL=https://lab/job CI_COMMIT_SHA=abc GITLAB_TOKEN=t `
	for name, c := range map[string]struct{ address, variables, want string }{
		"GitHub": {
			variables: "GITHUB_TOKEN=t GITHUB_SERVER_URL=https://github.com GITHUB_API_URL=https://api.github.com" + opened,
			want:      "https://github.com/acme/shop/pull/7 https://api.github.com/repos/acme/shop abc https://github.com/acme/shop/actions/runs/900 false",
		},
		"Forgejo below a path": {
			variables: "FORGEJO_TOKEN=t GITHUB_SERVER_URL=https://code/git/ GITHUB_API_URL=https://code/git//api/v1" + opened,
			want:      "https://code/git/acme/shop/pulls/7 https://code/git/api/v1/repos/acme/shop abc https://code/git/acme/shop/actions/runs/3?by_index=1 false",
		},
		"GitLab": {
			variables: lab + "CI_MERGE_REQUEST_IID=7",
			want:      "https://lab/acme/web/shop/-/merge_requests/7 https://lab/api/v4/projects/acme%2Fweb%2Fshop abc https://lab/job false",
		},
		"GitLab's merged results": {variables: lab + "CI_MERGE_REQUEST_IID=7 CI_MERGE_REQUEST_SOURCE_BRANCH_SHA=def", want: " def "},
		"GitLab's stop":           {variables: lab + "CI_MERGE_REQUEST_IID=7 CI_ENVIRONMENT_ACTION=stop", want: "job true"},
		"a URL of GitHub":         {"https://github.com/acme/shop/pull/7/files", "GH_TOKEN=t", "/pull/7 https://api.github.com/repos/acme/shop "},
		"a URL of a company's":    {"https://hub/acme/shop/pull/7", "GH_TOKEN=t", " https://hub/api/v3/repos/acme/shop "},
		"a URL of Gitea":          {"http://code:3000/git/acme/shop/pulls/7#top", "GITEA_TOKEN=t", " http://code:3000/git/api/v1/repos/acme/shop "},
		"a URL of GitLab":         {"https://lab/a/b/c/-/merge_requests/7", "GITLAB_TOKEN=t", " https://lab/api/v4/projects/a%2Fb%2Fc "},
		"a number":                {"7", "", "as your browser shows it"},
		"no CI":                   {want: "give the pull request's URL"},
		"a push":                  {variables: event(`{}`), want: `"push" has no pull request`},
		"a branch's pipeline":     {variables: lab, want: "has no merge request"},
		"no token":                {variables: opened, want: "GITHUB_TOKEN is not set: give the job a token that has the permissions"},
	} {
		j, err := FindJob(c.address, variables(c.variables))
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintf("%s %s %s %s %t", j.URL(), j.api+j.path(""), j.Commit, j.Log, j.Stops)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

func FuzzPullRequestURLsRoundTrip(f *testing.F) {
	for _, seed := range []string{"https://github.com/a/b/pull/7", "http://c/x/a/b/pulls/1/files", "https://lab/a/b/c/-/merge_requests/2", "https://u:p@c/a/b/pull/1"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, address string) {
		p, err := parsePullRequestURL(address)
		if err != nil || strings.Contains(p.server, "%") { // Skip a host with "%": parsing has unescaped it.
			return
		}
		if again, err := parsePullRequestURL(p.URL()); err != nil || !reflect.DeepEqual(again, p) {
			t.Errorf("%q is %+v, but %q is %+v: %v", address, p, p.URL(), again, err)
		}
	})
}

// useAll sends each kind of API request. It simulates another user who has already posted the comment's marker, and another CI job that
// adds its comment concurrently.
func useAll(t *testing.T, f *fakeForge, p *PullRequest) {
	t.Helper()
	if s, err := p.State(t.Context()); err != nil || s != (State{Head: head, Branch: "b", Closed: true, Fork: true}) {
		t.Errorf("the state is %+v: %v", s, err)
	}
	if got, err := p.Unlisted(t.Context(), []int{7, 101, 201, 999}); err != nil || !slices.Equal(got, []int{7, 999}) {
		t.Errorf("the unlisted pull requests are %v: %v", got, err)
	}
	if private, err := p.IsPrivate(t.Context()); !private {
		t.Errorf("the repository is not private: %v", err)
	}
	c := Comment{Key: "key", Text: "first", OnlyEdit: true}
	stranger := f.store(me+1, c.marker()+"a stranger's")
	for range 150 {
		f.store(me, "another of the token's")
	}
	f.beforeComment = func() { f.store(me, c.marker()+"another job's") }
	marked := func() (all []string) {
		for id, stored := range f.comments {
			if text, found := strings.CutPrefix(stored.body, c.marker()); found && id != stranger {
				all = append(all, text)
			}
		}
		return all
	}
	for _, want := range [][]string{nil, {"second"}, {"third"}} {
		if want != nil {
			c = Comment{Key: c.Key, Text: want[0]}
		}
		must(t, p.SetComment(t.Context(), c))
		if got := marked(); !slices.Equal(got, want) || !strings.HasSuffix(f.comments[stranger].body, "a stranger's") {
			t.Errorf("the comments are %q, want %q; the stranger's is %q", got, want, f.comments[stranger].body)
		}
	}
	for _, outcome := range []Outcome{Pending, Success, Failure, Canceled} {
		must(t, p.SetStatus(t.Context(), head, Status{Name: "Preview", Description: "Ready", URL: "https://example.com", Outcome: outcome}))
	}
}

func TestCommentAndCommitStatusesAreWritten(t *testing.T) {
	for lab, want := range map[bool]string{false: "pending success failure error", true: "running success failed canceled"} {
		f, p := newFakeForge(t, lab)
		useAll(t, f, p)
		if got := strings.Join(f.statuses, " "); got != want {
			t.Errorf("the statuses are %s, want %s", got, want)
		}
	}
}

func TestAJobOfGitLabSetsNoStatus(t *testing.T) {
	f, p := newFakeForge(t, true)
	inCI := "GITLAB_CI=true CI_MERGE_REQUEST_IID=7 CI_MERGE_REQUEST_PROJECT_PATH=acme/shop CI_API_V4_URL=" + p.api + " GITLAB_TOKEN=" + fakeToken
	for _, address := range []string{"", p.URL()} {
		job, err := FindJob(address, variables(inCI))
		must(t, err)
		must(t, job.SetStatus(t.Context(), head, Status{Name: "Preview", Outcome: Failure}))
		must(t, job.SetComment(t.Context(), Comment{Key: "key", Text: "failed"}))
	}
	if len(f.statuses) > 0 || len(f.comments) != 1 {
		t.Errorf("got the statuses %q and the comments %v, want only a comment", f.statuses, f.comments)
	}
}

func TestRefusalNamesTheMissingPermissions(t *testing.T) {
	_, p := newFakeForge(t, true)
	p.token = "expired"
	if _, err := p.State(t.Context()); err == nil || !strings.Contains(err.Error(), "401 Unauthorized (Bad credentials): give the job a token that has the role") {
		t.Errorf("got %v", err)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
