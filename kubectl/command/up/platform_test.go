package up_test

import (
	"cmp"
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
	"github.com/steading-dev/steading/test/harness/timeout"
)

// A claimStore is a fake API server that stores the environments of the tenant acme, and immediately reports each as being in its requested
// state. It has no pods. The caller is the owner ada.
type claimStore struct {
	t      *testing.T
	server *httptest.Server
	mu     sync.Mutex
	claims map[string]*steading.Environment
	// stored is an optional hook that receives the annotations of each write.
	stored func(map[string]string)
}

// newClaimStore returns a claimStore, and changes to a directory that contains stackFile.
func newClaimStore(t *testing.T) *claimStore {
	t.Helper()
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": stackFile})
	s := &claimStore{t: t, claims: map[string]*steading.Environment{}}
	s.server = httptest.NewServer(s)
	t.Cleanup(s.server.Close)
	t.Setenv("APP_IMAGE", s.server.Listener.Addr().String()+"/app") // Use the fake server, because up may query the image's registry.
	return s
}

func (s *claimStore) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Has("watch") {
		<-r.Context().Done()
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	body, _ := io.ReadAll(r.Body)
	last, dryRun := path.Base(r.URL.Path), r.URL.Query().Has("dryRun")
	var answer any = json.RawMessage(`{}`)
	switch e := s.claims[last]; {
	case strings.HasPrefix(last, "selfsubject"):
		answer = json.RawMessage(`{"status": {"allowed": true, "userInfo": {"username": "ada"}}}`)
	case last == "environments" && r.Method == http.MethodGet:
		name, _ := strings.CutPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name=")
		items := slices.DeleteFunc(slices.Collect(maps.Values(s.claims)), func(e *steading.Environment) bool { return name != "" && e.Name != name })
		answer = map[string]any{"items": items}
	case last == "environments":
		answer = s.store(body, dryRun)
	case e == nil && strings.Contains(r.URL.Path, "/environments/"), strings.Contains(r.URL.Path, "/secrets/"):
		w.WriteHeader(http.StatusNotFound)
		return
	case e == nil:
	case r.Method == http.MethodPatch:
		before, _ := json.Marshal(e) //nolint:errchkjson // e was decoded from JSON.
		after, _ := jsonpatch.MergePatch(before, body)
		answer = s.store(after, dryRun)
	case r.Method == http.MethodDelete:
		delete(s.claims, last)
	default:
		answer = e
	}
	if err := json.NewEncoder(w).Encode(answer); err != nil {
		s.t.Log(err)
	}
}

func (s *claimStore) store(text []byte, dryRun bool) *steading.Environment {
	e := &steading.Environment{}
	if err := json.Unmarshal(text, e); err != nil {
		s.t.Error(err)
	}
	e.Namespace, e.UID = "tenant-acme", types.UID(e.Name)
	const ready = `{"context": {"name": "platform"}, "conditions": [{"type": "Ready", "status": "True", "reason": "Available"}]}`
	if err := json.Unmarshal([]byte(ready), &e.Status); err != nil {
		s.t.Error(err)
	}
	e.Spec.State = cmp.Or(e.Spec.State, steading.StateRunning)
	e.Status.Phase, e.Status.Power = steading.EnvironmentPhase(e.Spec.State), steading.Power(e.Spec.State)
	e.Status.Services = nil
	for _, service := range e.Spec.Services {
		state := steading.ServiceRunning
		if power.IsStopped(e, service.Name) || e.Spec.State == steading.StateStopped {
			state = steading.ServiceStopped
		}
		e.Status.Services = append(e.Status.Services, steading.ServiceStatus{Name: service.Name, State: state})
	}
	if !dryRun {
		s.claims[e.Name] = e
	}
	if s.stored != nil {
		s.stored(e.Annotations)
	}
	return e
}

// add stores an environment with the service app, created by the given user.
func (s *claimStore) add(name, person string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.store([]byte(`{"metadata": {"name": "`+name+`", "annotations": {"`+names.AnnotationUpBy+`": "`+person+`", "`+names.AnnotationProject+`": "other"}},
		"spec": {"type": "runtime", "state": "Running", "services": [{"name": "app", "image": "app"}]}}`), false)
}

// want runs a command, and checks that its output contains the phrases. It then compares the services of each environment with services, in
// which stopped services are written in brackets.
func (s *claimStore) want(line, services string, phrases ...string) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), timeout.Call)
	defer cancel()
	out, _ := plugintest.Execute(ctx, s.t, "-n tenant-acme --server "+s.server.URL+" "+line)
	for _, phrase := range phrases {
		if !strings.Contains(strings.Join(strings.Fields(out), " "), phrase) {
			s.t.Errorf("%s: want %q in:\n%s", line, phrase, out)
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	var words []string
	for _, name := range slices.Sorted(maps.Keys(s.claims)) {
		words = append(words, name+":")
		for _, seen := range s.claims[name].Status.Services {
			if seen.State == steading.ServiceStopped {
				seen.Name = "(" + seen.Name + ")"
			}
			words = append(words, seen.Name)
		}
	}
	if got := strings.Join(words, " "); got != services {
		s.t.Fatalf("after %s:\n got %s\nwant %s\n%s", line, got, services, out)
	}
}
