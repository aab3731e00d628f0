package ui

import (
	"bytes"
	"context"
	"embed"
	"html/template"
	"net/http"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

//go:embed static
var static embed.FS

// timeout is how long a request waits for the API server. After that the page says that it is loading, and its stream fills it.
const timeout = 3 * time.Second

type server struct {
	caller    *caller.Caller
	store     *store
	cluster   string
	templates *template.Template
}

// newServer returns the handler of all pages, below /secret/.
func newServer(c *caller.Caller, claims *store, cluster, secret string) http.Handler {
	s := &server{caller: c, store: claims, cluster: cluster, templates: parseTemplates("/" + secret)}
	mux := http.NewServeMux()
	mux.Handle("/static/{file}", http.FileServerFS(static))
	mux.HandleFunc("/{$}", func(w http.ResponseWriter, r *http.Request) { s.serve(w, r, request{}) })
	for _, k := range kinds {
		mux.HandleFunc(k.Path(), func(w http.ResponseWriter, r *http.Request) {
			s.serve(w, r, request{kind: k, filter: parseFilter(r.URL.Query())})
		})
		pattern := k.Path() + "/{tenant}/{name}"
		if k == tenants {
			pattern = k.Path() + "/{name}"
		}
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) { s.serveClaim(w, r, k) })
	}
	return guard(secret, mux)
}

// A request is for the overview, for the list of a kind, or for one claim of it.
type request struct {
	kind   *kind
	filter filter
	claim  *caller.Ref
	// log names the service of an environment whose log is asked for.
	log string
}

func (s *server) serveClaim(w http.ResponseWriter, r *http.Request, k *kind) {
	ref := caller.Ref{Resource: k.resource, Namespace: names.TenantNamespace(r.PathValue("tenant")), Name: r.PathValue("name")}
	if k == tenants {
		ref.Namespace = names.SystemNamespace
	}
	// Both become part of a path on the API server.
	if len(validation.IsDNS1123Label(ref.Namespace))+len(validation.IsDNS1123Subdomain(ref.Name)) > 0 {
		http.NotFound(w, r)
		return
	}
	s.serve(w, r, request{kind: k, claim: &ref, log: r.URL.Query().Get(paramLog)})
}

func (s *server) serve(w http.ResponseWriter, r *http.Request, req request) {
	if r.Header.Get("Accept") == eventStream {
		s.stream(r.Context(), w, req)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), timeout)
	defer cancel()
	var read reading
	if req.claim != nil {
		err := chain.Follow(ctx, s.caller, *req.claim, func(c *chain.Chain) bool { read.Chain = c; return true })
		if ctx.Err() == nil {
			read.Err = err
		}
		read.Usage = s.readUsage(ctx, req)
		read.Log = s.readLog(r.Context(), req)
	}
	html, err := s.render(req, s.store.loaded(ctx), read)
	if err != nil {
		http.Error(w, "Cannot render the page: "+err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	if kerrors.IsNotFound(read.Err) {
		w.WriteHeader(http.StatusNotFound)
	}
	_, _ = w.Write(html)
}

func (s *server) render(req request, now snapshot, read reading) ([]byte, error) {
	var b bytes.Buffer
	err := s.templates.ExecuteTemplate(&b, "layout.html", newView(s.cluster, req, now, read))
	return b.Bytes(), err
}
