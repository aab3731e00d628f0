//go:build unix

package preview

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project/build"
)

const (
	running = `{"phase": "Running", "power": "Running", "context": {"name": "platform"}, "services": [{"name": "web", "state": "Running"}],
	"addresses": [{"name": "web", "url": "https://web.example.com", "access": "Team"}],
	"conditions": [{"type": "Ready", "status": "True", "reason": "Available"}, {"type": "Exposed", "status": "True", "reason": "Available"}]}`
	// wrongUID is the answer to a request for an earlier claim of the same name.
	wrongUID  = "wrong UID"
	overLimit = `{"phase": "Pending", "conditions": [{"type": "Admitted", "status": "False", "reason": "EnvironmentLimitReached", "message": "no room"}]}`
)

// A fakePlatform is an API server with the environments and the Secrets of the tenant acme. Its only user is ci, an owner.
type fakePlatform struct {
	mu      sync.Mutex
	claims  map[string]*steading.Environment
	secrets map[string][]byte
	// status is the status that a written claim gets.
	status string
	// onTrial is called for each dry run of a creation, and onDelete for each deleted claim. Both may be nil.
	onTrial, onDelete func()
	// onRead is called with the name of each claim that is about to be read. It may be nil.
	onRead func(name string)
}

func (p *fakePlatform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Has("watch") {
		<-r.Context().Done()
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	body, _ := io.ReadAll(r.Body)
	var answer any = json.RawMessage(`{}`)
	switch name := path.Base(r.URL.Path); {
	case strings.HasPrefix(name, "selfsubject"):
		answer = json.RawMessage(`{"status": {"allowed": true, "userInfo": {"username": "ci"}}}`)
	case strings.Contains(r.URL.Path, "/clusterproviderconfigs"):
		answer = json.RawMessage(`{"spec": {"gate": {"loginURL": "https://login.example.com"}}}`)
	case strings.Contains(r.URL.Path, "/secrets"):
		answer = p.serveSecret(r, name, body)
	case strings.Contains(r.URL.Path, "/environments"):
		answer = p.serveClaim(r, name, body)
	}
	if answer == wrongUID {
		w.WriteHeader(http.StatusConflict)
		return
	}
	if answer == nil {
		w.WriteHeader(http.StatusNotFound)
		return
	}
	_ = json.NewEncoder(w).Encode(answer) //nolint:errchkjson // The client detects a failed write.
}

func (p *fakePlatform) serveSecret(r *http.Request, name string, body []byte) any {
	if r.Method == http.MethodPost {
		var created metav1.PartialObjectMetadata
		_ = json.Unmarshal(body, &created)
		name = created.Name
		p.secrets[name] = body
	}
	stored, found := p.secrets[name]
	if !found {
		return nil
	}
	if r.Method == http.MethodDelete {
		delete(p.secrets, name)
	}
	return json.RawMessage(stored)
}

func (p *fakePlatform) serveClaim(r *http.Request, name string, body []byte) any {
	dryRun := r.URL.Query().Has("dryRun") || r.Method == http.MethodDelete && strings.Contains(string(body), "dryRun")
	if r.Method == http.MethodGet && p.onRead != nil {
		p.onRead(name)
	}
	switch e := p.claims[name]; {
	case r.Method == http.MethodPost:
		if dryRun && p.onTrial != nil {
			p.onTrial()
		}
		return p.store(body, dryRun)
	case name == "environments":
		selector, _ := fields.ParseSelector(r.URL.Query().Get("fieldSelector"))
		items := slices.DeleteFunc(slices.Collect(maps.Values(p.claims)), func(e *steading.Environment) bool {
			return !selector.Matches(fields.Set{"metadata.name": e.Name})
		})
		return map[string]any{"items": items}
	case e == nil:
		return nil
	case bytes.Contains(body, []byte(`"uid":`)) && !bytes.Contains(body, fmt.Appendf(nil, `"uid":%q`, e.UID)):
		return wrongUID
	case r.Method == http.MethodPatch:
		before, _ := json.Marshal(e) //nolint:errchkjson // The value was decoded from JSON.
		after, _ := jsonpatch.MergePatch(before, body)
		return p.store(after, dryRun)
	case r.Method == http.MethodDelete && !dryRun:
		delete(p.claims, name)
		if p.onDelete != nil {
			p.onDelete()
		}
		return e
	default:
		return e
	}
}

func (p *fakePlatform) store(text []byte, dryRun bool) *steading.Environment {
	e := &steading.Environment{}
	_ = json.Unmarshal(text, e)
	_ = json.Unmarshal([]byte(p.status), &e.Status)
	e.UID = types.UID(e.Name)
	if !dryRun {
		p.claims[e.Name] = e
	}
	return e
}

// setStatus also changes the stored claims, because a job that repeats within a second has nothing to write.
func (p *fakePlatform) setStatus(status string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.status = status
	for _, e := range p.claims {
		_ = json.Unmarshal([]byte(status), &e.Status)
	}
}

func (p *fakePlatform) add(name, person string) *steading.Environment {
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: name, UID: types.UID(name)}}
	e.Spec.Person = person
	p.claims[name] = e
	return e
}

// addBuilder adds a builder as a build leaves it: isolated, with access to a registry at a private IP address.
func (p *fakePlatform) addBuilder(name, person, scope string) {
	e := p.add(name, person)
	e.Spec.Builder = &steading.Builder{Scope: build.ScopeFor(scope, nil, &steading.Network{Isolated: true})}
	e.Spec.Network = &steading.Network{Isolated: true, Allow: []steading.Destination{{CIDR: "10.0.0.7/32", Port: 5000}}}
}

// names returns the names of the environments, followed by those of the Secrets.
func (p *fakePlatform) names() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return strings.Join(slices.Concat(slices.Sorted(maps.Keys(p.claims)), slices.Sorted(maps.Keys(p.secrets))), " ")
}
