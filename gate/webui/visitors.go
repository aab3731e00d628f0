package webui

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/steading-dev/steading/internal/client"
)

// These limits bound the memory use of one replica. An open page counts as one request, and a hidden browser tab does not count.
const (
	// MaxSessions is the number of sessions that the hosted web UI serves at once.
	MaxSessions = 200
	// maxRequests limits the concurrent requests of all users, and maxOwnRequests those of one user.
	maxRequests, maxOwnRequests = 300, 12
	// linger is how long a session's claims are still watched after its last request.
	linger = 2 * time.Minute
)

var (
	errFull = fmt.Errorf("the web UI serves at most %d users and %d open pages at once. Try again in a minute, or run this on your computer: kubectl steading ui",
		MaxSessions, maxRequests)
	errTabs = fmt.Errorf("each user can have at most %d pages open at once. Close some of them", maxOwnRequests)
)

// visitors holds a server for each session that has recently requested a page.
type visitors struct {
	// follow starts a user's server, which runs until stop is called.
	follow func(Session, *client.Client) (pages http.Handler, stop func())

	mu       sync.Mutex
	sessions map[string]*visitor
}

type visitor struct {
	user  string
	pages http.Handler
	stop  func()
	// requests is the number of requests in progress, and left is when the last request finished.
	requests int
	left     time.Time
}

func newVisitors(ctx context.Context, s *site) *visitors {
	return &visitors{sessions: map[string]*visitor{}, follow: func(session Session, c *client.Client) (http.Handler, func()) {
		ctx, stop := context.WithCancel(ctx)
		pages := s.open(ctx, c)
		pages.isListed = session.IsListed
		return pages.routes(), stop
	}}
}

// enter returns the handler for a session's pages, and counts a request until leave is called.
func (vs *visitors) enter(ctx context.Context, s Session) (pages http.Handler, leave func(), _ error) {
	v, err := vs.admit(s, nil)
	if v == nil && err == nil {
		config, failure := s.Connect(ctx)
		if failure != nil {
			return nil, nil, failure
		}
		v, err = vs.admit(s, client.For(config, ""))
	}
	if err != nil {
		return nil, nil, err
	}
	return v.pages, func() { vs.leave(s.ID, v) }, nil
}

// admit counts a request against the limits, and returns the session's visitor. Creating the visitor of a new session requires a client, so
// admit returns nil if the session is new and c is nil.
func (vs *visitors) admit(s Session, c *client.Client) (*visitor, error) {
	vs.mu.Lock()
	defer vs.mu.Unlock()
	all, own, idlest := vs.count(s.User)
	v := vs.sessions[s.ID]
	full := v == nil && len(vs.sessions) >= MaxSessions
	switch {
	case own >= maxOwnRequests:
		return nil, errTabs
	case all >= maxRequests, full && idlest == "":
		return nil, errFull
	case v == nil && c == nil:
		return nil, nil //nolint:nilnil // The caller has to connect first.
	case full:
		vs.drop(idlest)
	}
	if v == nil {
		v = &visitor{user: s.User}
		v.pages, v.stop = vs.follow(s, c)
		vs.sessions[s.ID] = v
	}
	v.requests++
	return v, nil
}

// count returns the number of requests of all users and of the given user, and the session that has been idle longest.
func (vs *visitors) count(user string) (all, own int, idlest string) {
	for id, v := range vs.sessions {
		all += v.requests
		if v.user == user {
			own += v.requests
		}
		if v.requests == 0 && (idlest == "" || v.left.Before(vs.sessions[idlest].left)) {
			idlest = id
		}
	}
	return all, own, idlest
}

func (vs *visitors) leave(id string, v *visitor) {
	vs.mu.Lock()
	defer vs.mu.Unlock()
	v.requests--
	v.left = time.Now()
	time.AfterFunc(linger, func() {
		vs.mu.Lock()
		defer vs.mu.Unlock()
		if v := vs.sessions[id]; v != nil && v.requests == 0 && time.Since(v.left) >= linger {
			vs.drop(id)
		}
	})
}

func (vs *visitors) drop(id string) {
	vs.sessions[id].stop()
	delete(vs.sessions, id)
}
