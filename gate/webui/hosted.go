package webui

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"

	gate "github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/internal/client"
)

// sessionInterval is how often the session of an open page is checked. A page therefore stops updating at most this long after its session
// expires.
const sessionInterval = 5 * time.Second

// Hosted serves the web UI to all users who have signed in at the platform's login service.
type Hosted struct {
	// URL is the URL of the login service, without a path.
	URL string
	// PluginURL is the optional download URL of the plugin. If its last element is a version, it is a directory with the archives of that
	// release.
	PluginURL string
	// SessionOf returns the session of a request, or [ErrSignedOut]. Any other error means that the session cannot be checked now.
	SessionOf func(*http.Request) (Session, error)
}

// ErrSignedOut means that a request has no valid session.
var ErrSignedOut = errors.New("you are not signed in")

// A Session is the session of a signed-in user.
type Session struct {
	ID, User string
	// Connect returns the credential that the web UI uses for this user. It may fail with [client.ErrNoTenant].
	Connect func(context.Context) (*rest.Config, error)
	// IsListed reports whether a Tenant lists the user or one of the user's groups. It may be nil.
	IsListed func() bool
}

// Handler returns the handler of the web UI. It stops watching claims when ctx is done.
func (h Hosted) Handler(ctx context.Context) http.Handler {
	s := newSite("", frame{Changes: true, Hosted: true})
	page := &hosted{Hosted: h, site: s, visitors: newVisitors(ctx, s), join: newJoin(h.URL, h.PluginURL)}
	mux := http.NewServeMux()
	mux.Handle("GET /static/{file}", http.FileServerFS(static))
	mux.HandleFunc("GET /join", page.serveJoin)
	mux.HandleFunc("/", page.serve)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		setSecurityHeaders(w.Header())
		if isCrossOrigin(r, strings.TrimSuffix(h.URL, ":443")) {
			forbid(w, r, refusedForeign)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

type hosted struct {
	Hosted
	*site
	visitors *visitors
	join     *join
}

// serve forwards a request to the per-session server that renders the user's pages.
func (h *hosted) serve(w http.ResponseWriter, r *http.Request) {
	session, err := h.SessionOf(r)
	if errors.Is(err, ErrSignedOut) {
		h.welcome(w, r)
		return
	}
	if err != nil {
		w.Header().Set("Retry-After", "5")
		h.notify(w, http.StatusServiceUnavailable, notice{
			Title: "Cannot reach the platform", Text: "your session cannot be checked now, but you are not signed out", Link: r.URL.RequestURI(), Next: "Try again",
		})
		return
	}
	pages, leave, err := h.visitors.enter(r.Context(), session)
	if err != nil {
		h.refuse(w, r, session.User, err)
		return
	}
	defer leave()
	ctx, end := context.WithCancel(r.Context())
	defer end()
	go wait.UntilWithContext(ctx, func(context.Context) {
		if _, err := h.SessionOf(r); errors.Is(err, ErrSignedOut) {
			end()
		}
	}, sessionInterval)
	pages.ServeHTTP(w, r.WithContext(ctx))
}

// welcome shows the sign-in page to a user who is not signed in. After signing in, the user returns to the requested page.
func (h *hosted) welcome(w http.ResponseWriter, r *http.Request) {
	status := http.StatusUnauthorized
	if r.URL.Path == "/" && r.Header.Get("Accept") != eventStream {
		status = http.StatusOK
	}
	h.notify(w, status, notice{
		Title: "Welcome to Steading", Text: "Sign in to see your team's environments and their URLs",
		Link: gate.LoginSignInPath + "?" + url.Values{gate.ParamReturn: {r.URL.RequestURI()}}.Encode(), Next: "Sign in", Join: h.join,
	})
}

func (h *hosted) serveJoin(w http.ResponseWriter, r *http.Request) {
	session, _ := h.SessionOf(r)
	h.notify(w, http.StatusOK, notice{Title: "Get started", User: session.User, Join: h.join})
}

func (h *hosted) refuse(w http.ResponseWriter, r *http.Request, user string, err error) {
	n := notice{Title: "Cannot reach the platform", Text: err.Error(), Link: r.URL.RequestURI(), Next: "Try again", User: user}
	status := http.StatusBadGateway
	switch {
	case errors.Is(err, client.ErrNoTenant):
		status, n.Title = http.StatusForbidden, "You have no role yet"
		n.Text = "ask the platform's operator to add " + user + " to a tenant"
	case errors.Is(err, errFull):
		status, n.Title = http.StatusServiceUnavailable, "The web UI is at capacity"
		w.Header().Set("Retry-After", "60")
	case errors.Is(err, errTabs):
		status, n.Title = http.StatusTooManyRequests, "You have too many pages open"
	}
	h.notify(w, status, n)
}

// A join holds the instructions for a new user to download the plugin and sign in with it.
type join struct {
	// Downloads may be empty.
	Downloads []download
	// Archives is true if the downloads are the archives of a release.
	Archives bool
	Login    string
}

type download struct{ Label, URL string }

var releaseFolder = regexp.MustCompile(`^v[0-9]+\.[0-9]+\.[0-9]+`)

func newJoin(login, pluginURL string) *join {
	j := &join{Login: "kubectl steading login " + strings.TrimPrefix(login, "https://")}
	folder := strings.TrimSuffix(pluginURL, "/")
	version := path.Base(folder)
	j.Archives = releaseFolder.MatchString(version)
	switch {
	case j.Archives:
		for _, system := range [][2]string{
			{"macOS, Apple silicon", "darwin_arm64.tar.gz"}, {"macOS, Intel", "darwin_amd64.tar.gz"}, {"Linux, x86-64", "linux_amd64.tar.gz"},
			{"Linux, ARM", "linux_arm64.tar.gz"}, {"Windows", "windows_amd64.zip"},
		} {
			j.Downloads = append(j.Downloads, download{system[0], fmt.Sprintf("%s/kubectl-steading_%s_%s", folder, version, system[1])})
		}
	case pluginURL != "":
		j.Downloads = []download{{"Download", pluginURL}}
	}
	return j
}
