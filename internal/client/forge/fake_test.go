package forge

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

const (
	fakeToken = "the-token"
	head      = "0123456789abcdef0123456789abcdef01234567"
)

// A fakeForge is a fake GitHub or GitLab server with pull request 7 of acme/shop, modeled on the vendors' API descriptions. The long test
// validates its exchanges against those descriptions. A real Gitea is tested in test/suites/forge.
type fakeForge struct {
	*httptest.Server
	lab bool
	// repository is the description of the repository.
	repository string

	mu        sync.Mutex
	comments  map[int]fakeComment
	statuses  []string
	exchanges []exchange
	// beforeComment is an optional hook that runs before a comment is added.
	beforeComment func()
}

type fakeComment struct {
	author int
	body   string
}

// An exchange is a request and its response. route is the request's path, with {} for each parameter.
type exchange struct {
	method, route string
	query         []string
	body, answer  []byte
}

// me is the user ID of the token's user.
const me = 41

func newFakeForge(t *testing.T, lab bool) (*fakeForge, *PullRequest) {
	t.Helper()
	f := &fakeForge{lab: lab, repository: `{"visibility": "private"}`, comments: map[int]fakeComment{}}
	mux := http.NewServeMux()
	api, page := "/api/v3", "/acme/shop/pull/7"
	pull, comments, comment, edit := "/repos/{}/{}/pulls/{}", "/repos/{}/{}/issues/{}/comments", "/repos/{}/{}/issues/comments/{}", http.MethodPatch
	statuses := "/repos/{}/{}/statuses/{}"
	if lab {
		api, page = "/api/v4", "/acme/shop/-/merge_requests/7"
		pull, comments, comment, edit = "/projects/{}/merge_requests/{}", "/projects/{}/merge_requests/{}/notes", "/projects/{}/merge_requests/{}/notes/{}", http.MethodPut
		statuses = "/projects/{}/statuses/{}"
	}
	f.handle(mux, http.MethodGet, api, "/user", f.user)
	f.handle(mux, http.MethodGet, api, strings.TrimSuffix(statuses, "/statuses/{}"), func(request) string { return f.repository })
	f.handle(mux, http.MethodGet, api, pull, f.pull)
	f.handle(mux, http.MethodGet, api, strings.TrimSuffix(pull, "/{}"), f.open)
	f.handle(mux, http.MethodGet, api, comments, f.list)
	f.handle(mux, http.MethodPost, api, comments, f.add)
	f.handle(mux, edit, api, comment, f.edit)
	f.handle(mux, http.MethodDelete, api, comment, f.remove)
	f.handle(mux, http.MethodPost, api, statuses, f.status)
	f.Server = httptest.NewServer(mux)
	t.Cleanup(f.Close)
	job, err := FindJob(f.URL+page, variables("GITHUB_TOKEN="+fakeToken+" GITLAB_TOKEN="+fakeToken))
	if err != nil {
		t.Fatal(err)
	}
	return f, job.PullRequest
}

type request struct {
	http.ResponseWriter
	*http.Request
	// last is the path's last parameter, as a number.
	last   int
	fields map[string]any
}

func (f *fakeForge) handle(mux *http.ServeMux, method, api, route string, answer func(request) string) {
	pattern := route
	for i := range strings.Count(route, "{}") {
		pattern = strings.Replace(pattern, "{}", fmt.Sprintf("{p%d}", i), 1)
	}
	mux.HandleFunc(method+" "+api+pattern, func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer "+fakeToken {
			http.Error(w, `{"message": "Bad credentials"}`, http.StatusUnauthorized)
			return
		}
		f.mu.Lock()
		defer f.mu.Unlock()
		body, _ := io.ReadAll(r.Body)
		q := request{ResponseWriter: w, Request: r}
		q.last, _ = strconv.Atoi(r.PathValue(fmt.Sprintf("p%d", strings.Count(route, "{}")-1)))
		_ = json.Unmarshal(body, &q.fields)
		text := answer(q)
		f.exchanges = append(f.exchanges, exchange{method, route, slices.Collect(maps.Keys(r.URL.Query())), body, []byte(text)})
		_, _ = io.WriteString(w, text)
	})
}

func (f *fakeForge) user(r request) string {
	if !f.lab { // Simulate a CI job's built-in token, which may not query /user.
		r.WriteHeader(http.StatusForbidden)
		return ""
	}
	return fmt.Sprintf(`{"id": %d}`, me)
}

func (f *fakeForge) pull(request) string {
	if f.lab {
		return `{"state": "merged", "sha": "` + head + `", "source_branch": "b", "source_project_id": 2, "target_project_id": 1}`
	}
	return `{"number": 7, "state": "closed", "head": {"sha": "` + head + `", "ref": "b", "repo": {"id": 2}}, "base": {"repo": {"id": 1}}}`
}

// open lists the open pull requests, which have the numbers 101 to 201.
func (f *fakeForge) open(r request) string {
	field, state := "number", "open"
	if f.lab {
		field, state = "iid", "opened"
	}
	if r.FormValue("state") != state {
		return "[]"
	}
	var all []string
	for number := 101; number <= 201; number++ {
		all = append(all, fmt.Sprintf(`{%q: %d}`, field, number))
	}
	return r.page(all)
}

// page returns the requested page of a list.
func (r request) page(all []string) string {
	size, _ := strconv.Atoi(r.FormValue("per_page"))
	page, _ := strconv.Atoi(r.FormValue("page"))
	if len(all) > page*size {
		r.ResponseWriter.Header().Set("Link", `<further>; rel="next"`)
	}
	return "[" + strings.Join(all[min(len(all), (page-1)*size):min(len(all), page*size)], ",") + "]"
}

func (f *fakeForge) encode(id int) string {
	c := f.comments[id]
	body, _ := json.Marshal(c.body) //nolint:errchkjson // Encoding a string cannot fail.
	switch {
	case f.lab:
		return fmt.Sprintf(`{"id": %d, "body": %s, "author": {"id": %d}}`, id, body, c.author)
	case c.author == me:
		return fmt.Sprintf(`{"id": %d, "body": %s, "user": {"id": %d, "type": "Bot"}}`, id, body, c.author)
	default:
		return fmt.Sprintf(`{"id": %d, "body": %s, "user": {"id": %d, "type": "User"}}`, id, body, c.author)
	}
}

func (f *fakeForge) list(r request) string {
	ids := slices.Sorted(maps.Keys(f.comments))
	if f.lab {
		slices.Reverse(ids)
	}
	var all []string
	for _, id := range ids {
		all = append(all, f.encode(id))
	}
	return r.page(all)
}

func (f *fakeForge) store(author int, body string) int {
	id := slices.Max(append(slices.Collect(maps.Keys(f.comments)), 0)) + 1
	f.comments[id] = fakeComment{author, body}
	return id
}

func (f *fakeForge) add(r request) string {
	if f.beforeComment != nil {
		f.beforeComment()
	}
	return f.encode(f.store(me, fmt.Sprint(r.fields["body"])))
}

func (f *fakeForge) edit(r request) string {
	f.comments[r.last] = fakeComment{f.comments[r.last].author, fmt.Sprint(r.fields["body"])}
	return f.encode(r.last)
}

func (f *fakeForge) remove(r request) string {
	delete(f.comments, r.last)
	return ""
}

func (f *fakeForge) status(r request) string {
	f.statuses = append(f.statuses, fmt.Sprint(r.fields["state"]))
	return "{}"
}

// variables returns a getenv function for NAME=VALUE pairs that are separated by white space.
func variables(text string) func(string) string {
	all := map[string]string{}
	for entry := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(entry, "=")
		all[name] = value
	}
	return func(name string) string { return all[name] }
}
