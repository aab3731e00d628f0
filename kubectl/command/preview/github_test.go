//go:build unix

package preview

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// A fakeGitHub serves the pull requests of acme/shop, with one comment each. Like GitHub, it answers conditional requests, and does not
// count the response 304 against the rate limit.
type fakeGitHub struct {
	mu    sync.Mutex
	head  string
	pulls map[int]*fakePull
	// counted lists the requests that count against the rate limit. unchanged is the number of the other requests.
	counted   []string
	unchanged int
	// cannotList makes the listing of the pull requests fail.
	cannotList bool
	// repository is the description of the repository. If it is empty, the repository cannot be read.
	repository string
	// state is the state of the last commit status.
	state string
}

type fakePull struct {
	closed bool
	// failure is the status with which reading the pull request fails, or zero.
	failure int
	comment string
	// edits stands for the fields that a comment changes, such as updated_at.
	edits int
}

func (g *fakeGitHub) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	g.mu.Lock()
	defer g.mu.Unlock()
	route := strings.TrimPrefix(strings.TrimPrefix(r.URL.Path, "/api/v3"), "/repos/acme/shop")
	status, body := g.answer(r, route)
	etag := fmt.Sprintf(`"%x"`, sha256.Sum256([]byte(body)))
	w.Header().Set("Etag", etag)
	if r.Header.Get("If-None-Match") == etag {
		g.unchanged++
		w.WriteHeader(http.StatusNotModified)
		return
	}
	g.counted = append(g.counted, r.Method+" "+route)
	w.WriteHeader(status)
	_, _ = io.WriteString(w, body)
}

func (g *fakeGitHub) answer(r *http.Request, route string) (status int, body string) {
	number, _ := strconv.Atoi(strings.Trim(route, "/abcdefghijklmnopqrstuvwxyz"))
	switch pull := g.pulls[number]; {
	case route == "" && g.repository != "":
		return http.StatusOK, g.repository
	case route == "/user":
		return http.StatusForbidden, ""
	case strings.HasPrefix(route, "/statuses/"):
		var sent struct{ State string }
		_ = json.NewDecoder(r.Body).Decode(&sent) // An invalid body leaves the state empty.
		g.state = sent.State
		return http.StatusCreated, "{}"
	case route == "/pulls" && !g.cannotList:
		var open []string
		for _, number := range slices.Sorted(maps.Keys(g.pulls)) {
			if !g.pulls[number].closed {
				open = append(open, fmt.Sprintf(`{"number": %d}`, number))
			}
		}
		return http.StatusOK, "[" + strings.Join(open, ",") + "]"
	case pull == nil:
		return http.StatusNotFound, ""
	case strings.HasPrefix(route, "/pulls/") && pull.failure != 0:
		return pull.failure, ""
	case strings.HasPrefix(route, "/pulls/"):
		state := map[bool]string{false: "open", true: "closed"}[pull.closed]
		return http.StatusOK, fmt.Sprintf(`{"state": %q, "head": {"sha": %q, "ref": "change"}, "updated_at": "%d"}`, state, g.head, pull.edits)
	case r.Method == http.MethodGet && pull.comment == "":
		return http.StatusOK, "[]"
	case r.Method == http.MethodGet:
		return http.StatusOK, "[" + pull.encodeComment(number) + "]"
	default:
		var sent struct{ Body string }
		_ = json.NewDecoder(r.Body).Decode(&sent)
		pull.comment = sent.Body
		pull.edits++
		return http.StatusOK, pull.encodeComment(number)
	}
}

func (p *fakePull) encodeComment(id int) string {
	body, _ := json.Marshal(p.comment) //nolint:errchkjson // Encoding a string cannot fail.
	return fmt.Sprintf(`{"id": %d, "body": %s, "user": {"id": 1, "type": "Bot"}}`, id, body)
}

// locked runs a function while no request is being served.
func (g *fakeGitHub) locked(run func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	run()
}

// queriedOthers returns the requests for the state of pull requests other than 7.
func (g *fakeGitHub) queriedOthers() []string {
	others := slices.DeleteFunc(slices.Clone(g.counted), func(r string) bool { return !strings.HasPrefix(r, "GET /pulls/") || r == "GET /pulls/7" })
	return slices.Compact(slices.Sorted(slices.Values(others)))
}
