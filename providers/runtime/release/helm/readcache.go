package helm

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
)

// maxCachedBytes is the maximum total size in bytes of the responses that one upgrade caches. Further responses are not cached.
const maxCachedBytes = 4 << 20

// readCache caches the responses to an upgrade's repeated reads. Helm reads each object three times in a row.
type readCache struct {
	mu sync.Mutex
	// answers is nil outside of an upgrade.
	answers map[read]cachedResponse
	// written holds the URL paths of the objects that the upgrade has changed. Responses for these paths are never cached, because the
	// upgrade may be polling for an object's deletion.
	written map[string]bool
	size    int
}

// A read identifies a GET request.
type read struct{ path, query, format string }

type cachedResponse struct {
	header http.Header
	body   []byte
}

// of returns a config whose requests pass through r.
func (r *readCache) of(cfg *rest.Config) *rest.Config {
	cfg = rest.CopyConfig(cfg)
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper { return cachingTransport{next: next, rereads: r} })
	return cfg
}

// enable turns caching on, and returns a function that turns it off again.
func (r *readCache) enable() (forget func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.answers = map[read]cachedResponse{}
	r.written = map[string]bool{}
	r.size = 0
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.answers = nil
	}
}

// invalidate clears the cache.
func (r *readCache) invalidate() {
	r.mu.Lock()
	defer r.mu.Unlock()
	clear(r.answers)
}

// lookup returns the cached response, or nil. It also reports whether a new response should be cached.
func (r *readCache) lookup(key read) (_ *cachedResponse, keeps bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if earlier, ok := r.answers[key]; ok {
		return &earlier, false
	}
	return nil, r.answers != nil && r.size < maxCachedBytes && !r.written[key.path]
}

func (r *readCache) keep(key read, a cachedResponse) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.answers != nil {
		r.answers[key] = a
		r.size += len(a.body)
	}
}

// keepItems caches each item of a list as the response to a read of that object. It ignores a list that it cannot decode, so that the
// objects are read one by one.
func (r *readCache) keepItems(list read, query url.Values, body []byte) {
	var objects unstructured.UnstructuredList
	if objects.UnmarshalJSON(body) != nil {
		return
	}
	query.Del("labelSelector")
	header := http.Header{"Content-Type": {runtime.ContentTypeJSON}}
	for _, item := range objects.Items {
		key := read{path: list.path + "/" + item.GetName(), query: query.Encode(), format: list.format}
		if _, keeps := r.lookup(key); keeps {
			encoded, err := item.MarshalJSON()
			if err == nil {
				r.keep(key, cachedResponse{header: header, body: encoded})
			}
		}
	}
}

// acceptsLists reports whether an upgrade is running and has not written anything yet, so that the items of a list would be cached.
func (r *readCache) acceptsLists() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.answers != nil && len(r.written) == 0
}

// wrote invalidates the responses for an object that was written.
func (r *readCache) wrote(path string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.answers != nil {
		r.written[path] = true
		maps.DeleteFunc(r.answers, func(key read, _ cachedResponse) bool { return key.path == path })
	}
}

type cachingTransport struct {
	next    http.RoundTripper
	rereads *readCache
}

// RoundTrip sends a request, unless its response is cached.
func (t cachingTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Method != http.MethodGet {
		t.rereads.wrote(req.URL.Path)
		return t.next.RoundTrip(req)
	}
	format, _, _ := strings.Cut(req.Header.Get("Accept"), ",")
	key := read{path: req.URL.Path, query: req.URL.RawQuery, format: format}
	selector := req.URL.Query().Get("labelSelector")
	if selector != "" && selector != runtimeObjects {
		return t.next.RoundTrip(req)
	}
	earlier, keeps := t.rereads.lookup(key)
	if earlier != nil {
		return &http.Response{StatusCode: http.StatusOK, Header: earlier.header.Clone(), Body: io.NopCloser(bytes.NewReader(earlier.body)), Request: req}, nil
	}
	res, err := t.next.RoundTrip(req)
	if err != nil || !keeps || res.StatusCode != http.StatusOK {
		return res, err
	}
	body, err := io.ReadAll(res.Body)
	_ = res.Body.Close() // Ignore the error: the body has been read.
	if err != nil {
		return nil, err
	}
	if selector == runtimeObjects {
		t.rereads.keepItems(key, req.URL.Query(), body)
	} else {
		t.rereads.keep(key, cachedResponse{header: res.Header.Clone(), body: body})
	}
	res.Body = io.NopCloser(bytes.NewReader(body))
	return res, nil
}
