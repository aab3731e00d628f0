package contexts

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/yaml"
)

type object = map[string]any

// A store is an API server that keeps objects by their paths, ignores selectors, and issues ServiceAccount tokens.
type store struct {
	t          *testing.T
	kubeconfig string
	ca         []byte

	mu      sync.Mutex
	objects map[string]object
	version int
	// onWrite is called with the path of each stored change, while the store is locked. It may be nil.
	onWrite func(path string)
}

// newStore starts a store with the given objects, which are written in YAML. $CA stands for the CA of all test servers.
func newStore(t *testing.T, objects map[string]string) *store {
	t.Helper()
	s := &store{t: t, objects: map[string]object{}, kubeconfig: filepath.Join(t.TempDir(), "kubeconfig")}
	server := httptest.NewTLSServer(s)
	t.Cleanup(server.Close)
	s.ca = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	s.must(clientcmd.WriteToFile(api.Config{
		CurrentContext: "c", Contexts: map[string]*api.Context{"c": {Cluster: "c"}},
		Clusters: map[string]*api.Cluster{"c": {Server: server.URL, CertificateAuthorityData: s.ca}},
	}, s.kubeconfig))
	for at, text := range objects {
		o := object{}
		s.must(yaml.Unmarshal([]byte(strings.ReplaceAll(text, "$CA", base64.StdEncoding.EncodeToString(s.ca))), &o))
		s.put(at, o)
	}
	return s
}

func (s *store) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Error(err)
	}
}

func (s *store) put(at string, o object) {
	s.version++
	u := unstructured.Unstructured{Object: o}
	u.SetName(path.Base(at))
	u.SetResourceVersion(strconv.Itoa(s.version))
	s.objects[at] = o
	if s.onWrite != nil {
		s.onWrite(at)
	}
}

// paths returns the sorted paths of the objects that begin with a prefix.
func (s *store) paths(prefix string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.objects)), func(at string) bool { return !strings.HasPrefix(at, prefix) })
}

func (s *store) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Has("watch") {
		<-r.Context().Done()
		return
	}
	body, _ := io.ReadAll(r.Body)
	s.mu.Lock()
	defer s.mu.Unlock()
	code, response := s.respond(r, body)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	s.must(json.NewEncoder(w).Encode(response))
}

func (s *store) respond(r *http.Request, body []byte) (int, object) {
	at := r.URL.Path
	switch stored := s.objects[at]; {
	case strings.HasSuffix(at, "/selfsubjectaccessreviews"):
		return http.StatusOK, object{"status": object{"allowed": true}}
	case r.URL.Query().Has("dryRun"):
		return http.StatusOK, object{}
	case r.Method == http.MethodPost:
		return s.create(at, body)
	case stored == nil && strings.HasSuffix(at, "s") && r.Method == http.MethodGet && !strings.HasSuffix(at, "/steading-egress"):
		return http.StatusOK, s.list(at, strings.TrimPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name="))
	case stored == nil:
		return http.StatusNotFound, object{"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": http.StatusNotFound}
	case r.Method == http.MethodDelete:
		delete(s.objects, at)
	case r.Method == http.MethodPatch:
		before, err := json.Marshal(stored)
		s.must(err)
		after, err := jsonpatch.MergePatch(before, body)
		s.must(err)
		patched := object{}
		s.must(json.Unmarshal(after, &patched))
		s.put(at, patched)
	}
	return http.StatusOK, s.objects[at]
}

// list returns the objects of a collection. It selects by name unless the selector has another field.
func (s *store) list(collection, selector string) object {
	items := []object{}
	for _, at := range slices.Sorted(maps.Keys(s.objects)) {
		if path.Dir(at) == collection && (selector == "" || strings.Contains(selector, "=") || path.Base(at) == selector) {
			items = append(items, s.objects[at])
		}
	}
	return object{"metadata": object{"resourceVersion": strconv.Itoa(s.version)}, "items": items}
}

func (s *store) create(collection string, body []byte) (int, object) {
	o := object{}
	s.must(json.Unmarshal(body, &o))
	u := unstructured.Unstructured{Object: o}
	at := collection + "/" + u.GetName()
	if u.GetName() == "" {
		at += u.GetGenerateName() + strconv.Itoa(s.version)
	}
	if s.objects[at] != nil {
		return http.StatusConflict, object{"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "AlreadyExists", "code": http.StatusConflict}
	}
	if o["type"] == "kubernetes.io/service-account-token" {
		o["data"] = object{"token": base64.StdEncoding.EncodeToString([]byte("token of " + path.Base(at)))}
	}
	s.put(at, o)
	return http.StatusCreated, o
}
