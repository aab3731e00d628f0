package webui

import (
	"bytes"
	"context"
	"embed"
	"errors"
	"net/http"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

//go:embed static
var static embed.FS

// timeout is how long a request waits for the API server. After that, the page is shown as loading, and its event stream delivers the
// content later.
const timeout = 3 * time.Second

// A server serves the pages of one user.
type server struct {
	*site
	caller *client.Client
	store  *store
	// isListed is [Session.IsListed]. It is nil unless the web UI is hosted.
	isListed func() bool
	deleted  deletedCache
}

// routes returns the handler for all pages. It expects paths without the site's root prefix.
func (s *server) routes() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /static/{file}", http.FileServerFS(static))
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) { s.serve(w, r, request{}) })
	mux.HandleFunc("/", s.notFound)
	for _, k := range kinds {
		mux.HandleFunc("GET "+k.Path(), func(w http.ResponseWriter, r *http.Request) {
			s.serve(w, r, request{kind: k, filter: parseFilter(r.URL.Query())})
		})
		pattern := k.Path() + "/{tenant}/{name}"
		if k == tenants {
			pattern = k.Path() + "/{name}"
		}
		mux.HandleFunc("GET "+pattern, s.withClaim(k, func(w http.ResponseWriter, r *http.Request, ref client.Ref) {
			query := r.URL.Query()
			s.serve(w, r, request{kind: k, claim: &ref, log: query.Get(paramLog), rolledBack: query.Has(paramRolledBack)})
		}))
		if k == environments && s.frame.Changes {
			mux.HandleFunc("POST "+pattern, s.withClaim(k, s.act))
			s.addFormRoutes(mux)
		}
	}
	return mux
}

// A request identifies the page to render: the overview, the list of a kind, a single claim, or a form.
type request struct {
	kind   *kind
	filter filter
	claim  *client.Ref
	form   *form
	// log names the service whose log is requested.
	log string
	// rolledBack requests the stored log of the last version that was rolled back, instead of a service's current log.
	rolledBack bool
}

// withClaim returns a handler that parses a claim reference from the URL path and passes it to serve.
func (s *server) withClaim(k *kind, serve func(http.ResponseWriter, *http.Request, client.Ref)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		ref := client.Ref{Resource: k.resource, Namespace: names.TenantNamespace(r.PathValue("tenant")), Name: r.PathValue("name")}
		if k == tenants {
			ref.Namespace = names.SystemNamespace
		}
		// Validate the namespace and the name, because they become part of a request path on the API server.
		if len(validation.IsDNS1123Label(ref.Namespace))+len(validation.IsDNS1123Subdomain(ref.Name)) > 0 {
			s.notFound(w, r)
			return
		}
		serve(w, r, ref)
	}
}

func (s *server) serve(w http.ResponseWriter, r *http.Request, req request) {
	if r.Header.Get("Accept") == eventStream {
		s.stream(r.Context(), w, req)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), timeout)
	defer cancel()
	var read claimResult
	if req.claim != nil {
		err := trace.Follow(ctx, s.caller, *req.claim, func(c *trace.Chain) bool { read.Chain = c; return true })
		if ctx.Err() == nil {
			read.Err = err
		}
		read.Refusal = s.mayChange(r.Context(), read.Chain)
		read.Restorable = s.isRestorable(ctx, *req.claim, read.Err)
		read.Usage = s.readUsage(ctx, req)
		read.Log = s.readLog(r.Context(), req, logWait)
	}
	if read.Chain == nil { // Reading a chain checks the caller's current permissions. Without a chain, the page shows only cached claims, so check the permissions here.
		s.store.recheck(ctx)
	}
	read.Deleted = s.listDeleted(ctx, req)
	status := http.StatusOK
	switch {
	case kerrors.IsNotFound(read.Err):
		status = http.StatusNotFound
	case kerrors.IsForbidden(read.Err):
		status = http.StatusForbidden
	}
	s.writePage(w, status, req, s.store.loaded(ctx), read)
}

func (s *server) writePage(w http.ResponseWriter, status int, req request, now snapshot, read claimResult) {
	html, err := s.render(req, now, read)
	if err != nil {
		s.fail(w, http.StatusInternalServerError, "Cannot render the page", err.Error())
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = w.Write(html)
}

func (s *server) render(req request, now snapshot, read claimResult) ([]byte, error) {
	var b bytes.Buffer
	v := newView(s.frame, req, now, read)
	v.AwaitsRole = v.Outsider && errors.Is(now.problem, client.ErrNoTenant) && s.isListed != nil && s.isListed()
	err := s.templates.ExecuteTemplate(&b, "layout.html", v)
	return b.Bytes(), err
}

// A notice is a static page: an error or the welcome page.
type notice struct {
	frame
	Title, Text string
	// Link is the URL of the page's link, and Next is its label.
	Link, Next string
	// User is empty if the user is not signed in.
	User string
	Join *join
}

func (s *server) notFound(w http.ResponseWriter, _ *http.Request) {
	s.fail(w, http.StatusNotFound, "Page not found", "the web UI has no page at this URL")
}

// fail shows an error page that links to the overview.
func (s *server) fail(w http.ResponseWriter, status int, title, text string) {
	s.notify(w, status, notice{Title: title, Text: text, Link: s.root + "/", Next: "Go to the overview", User: s.store.snapshot().user})
}

func (s *site) notify(w http.ResponseWriter, status int, n notice) {
	n.frame = s.frame
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_ = s.templates.ExecuteTemplate(w, "notice.html", n) // It fails only if the browser has disconnected.
}
