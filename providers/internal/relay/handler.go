package relay

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/signinproto"
)

const (
	// maxStreams limits one tenant's concurrent streams on one replica.
	maxStreams = 64
	// maxDuration is the maximum duration of a stream, and so limits how long a stream can outlive its user's sign-in.
	maxDuration = 12 * time.Hour
)

type handler struct {
	API
	guard *guard

	mu      sync.Mutex
	streams map[string]int // by tenant
}

func (a API) handler(g *guard) http.Handler {
	h, mux := &handler{API: a, guard: g, streams: map[string]int{}}, http.NewServeMux()
	root := "GET " + names.RelayPath(a.Group)
	mux.HandleFunc(root, h.discover)
	for key := range a.Subresources {
		resource, subresource, _ := strings.Cut(key, "/")
		mux.HandleFunc(root+"/namespaces/{namespace}/"+resource+"/{name}/"+subresource, func(w http.ResponseWriter, r *http.Request) {
			if err := h.serve(w, r, resource, subresource); err != nil {
				status := statusOf(err)
				writeJSON(w, int(status.Code), status)
			}
		})
	}
	return mux
}

// discover serves API discovery. It lists only subresources, so that kubectl and the garbage collector find no resource to list. It reveals
// nothing secret, and depends on nothing that could fail and make the APIService unavailable.
func (h *handler) discover(w http.ResponseWriter, _ *http.Request) {
	list := metav1.APIResourceList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "APIResourceList"}, GroupVersion: h.Group + "/" + names.RelayVersion}
	for _, name := range slices.Sorted(maps.Keys(h.Subresources)) {
		list.APIResources = append(list.APIResources, metav1.APIResource{Name: name, Namespaced: true, Kind: "Stream", Verbs: []string{"get"}})
	}
	writeJSON(w, http.StatusOK, list)
}

func (h *handler) serve(w http.ResponseWriter, r *http.Request, resource, subresource string) error {
	namespace, name, s := r.PathValue("namespace"), r.PathValue("name"), h.Subresources[resource+"/"+subresource]
	who, err := h.guard.authenticate(r)
	if err != nil {
		return err
	}
	asked := attributes{
		Verb: s.Verb, Group: h.Group, Version: names.RelayVersion, Resource: resource, Subresource: subresource, Namespace: namespace, Name: name,
	}
	if err := h.guard.authorize(r.Context(), who, asked); err != nil {
		return err
	}
	from, err := h.guard.originOf(r.Context(), who, asked, r.Header.Get(signinproto.HeaderSession))
	if err != nil {
		return err
	}
	tenant, served := names.TenantOf(namespace)
	whose := "tenant " + tenant
	if s.OfOperators {
		tenant, whose, served = "", "the platform", namespace == names.SystemNamespace
	}
	if !served {
		return kerrors.NewNotFound(schema.GroupResource{Resource: resource}, name)
	}
	defer h.count(tenant, -1)
	if h.count(tenant, 1) > maxStreams {
		return kerrors.NewTooManyRequests(fmt.Sprintf("%s has %d relayed connections already: close some", whose, maxStreams), 0)
	}
	ctx, cancel := context.WithTimeout(r.Context(), maxDuration)
	defer cancel()
	go func() {
		defer cancel()
		h.guard.awaitRefusal(ctx, who, asked, from)
	}()
	return s.Serve(w, r.WithContext(ctx), tenant, name)
}

func (h *handler) count(tenant string, change int) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.streams[tenant] += change; h.streams[tenant] == 0 {
		delete(h.streams, tenant)
	}
	return h.streams[tenant]
}

// statusOf converts an error to a Status. An error without a status of its own becomes 502 Bad Gateway.
func statusOf(err error) metav1.Status {
	status := metav1.Status{Status: metav1.StatusSuccess}
	if known, ok := errors.AsType[*kerrors.StatusError](err); ok {
		status = known.Status()
	} else if err != nil {
		status = metav1.Status{Status: metav1.StatusFailure, Code: http.StatusBadGateway, Message: fmt.Sprintf("%.1000s", err)}
	}
	status.APIVersion, status.Kind = "v1", "Status"
	return status
}

func writeJSON(w http.ResponseWriter, code int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(body) //nolint:errchkjson // Encode fails only if the caller has disconnected.
}
