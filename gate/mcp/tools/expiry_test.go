package tools

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/internal/client"
)

// A claimStore is a fake API server with the environments of the tenant acme. It has no other objects.
type claimStore struct {
	mu     sync.Mutex
	claims map[string]*steading.Environment
}

func (c *claimStore) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Has("watch") {
		<-r.Context().Done()
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	name, e := path.Base(r.URL.Path), &steading.Environment{}
	switch {
	case name == "environments" && r.Method == http.MethodPost && json.NewDecoder(r.Body).Decode(e) == nil && c.claims[e.Name] == nil:
		c.claims[e.Name] = e
		httpproto.WriteJSON(w, http.StatusCreated, e)
	case name == "environments" && r.Method == http.MethodGet:
		only := strings.TrimPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name=")
		items := slices.DeleteFunc(slices.Collect(maps.Values(c.claims)), func(e *steading.Environment) bool { return only != "" && e.Name != only })
		httpproto.WriteJSON(w, http.StatusOK, map[string]any{"items": items})
	case c.claims[name] != nil:
		httpproto.WriteJSON(w, http.StatusOK, c.claims[name])
		if r.Method == http.MethodDelete {
			delete(c.claims, name)
		}
	default:
		httpproto.WriteJSON(w, http.StatusNotFound, kerrors.NewNotFound(client.Environments.GroupResource(), name).Status())
	}
}

// serverWith returns the server of an agent that may have one environment, and that has created environments with the given statuses.
// The user has named the environment "named".
func serverWith(t *testing.T, statuses map[string]steading.EnvironmentStatus) (*Server, *claimStore) {
	t.Helper()
	store := &claimStore{claims: map[string]*steading.Environment{}}
	api := httptest.NewServer(store)
	t.Cleanup(api.Close)
	s := New(client.For(&rest.Config{Host: api.URL}, ""), Options{
		User: "login:ada", Agent: "robot", MaxEnvironments: 1, Template: template(), Scope: client.Scope{Namespaces: []string{"tenant-acme"}},
		Lent: []client.Ref{{Resource: client.Environments, Namespace: "tenant-acme", Name: "named"}},
	})
	for name, status := range statuses {
		store.claims[name] = &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: name, UID: types.UID(name)}, Status: status}
		s.reach.markAsOwn(store.claims[name])
	}
	return s, store
}

func TestExpiredEnvironmentsDoNotBlockTheirAgent(t *testing.T) {
	awaitsBackup := steading.EnvironmentStatus{Phase: steading.EnvironmentRunning, Schedule: &steading.ScheduleStatus{State: steading.ScheduleExpired}}
	expired := steading.EnvironmentStatus{Phase: steading.EnvironmentExpired, Schedule: awaitsBackup.Schedule}
	s, store := serverWith(t, map[string]steading.EnvironmentStatus{
		"abandoned": expired, "reused": expired, "source": expired, "named": expired, "foreign": expired, "unsaved": awaitsBackup,
	})
	store.claims["foreign"].Labels = nil

	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "reused"}}
	e.Spec.From = &steading.BackupSource{Environment: "source"}
	if err := s.submit(t.Context(), e); err != nil {
		t.Fatal(err)
	}
	store.mu.Lock()
	if got := slices.Sorted(maps.Keys(store.claims)); strings.Join(got, " ") != "foreign named reused source unsaved" || store.claims["reused"].UID != "" {
		t.Errorf("the claims are %v", got)
	}
	store.mu.Unlock()
	err := s.submit(t.Context(), &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "second"}})
	if err == nil || !strings.Contains(err.Error(), "already have 1:") {
		t.Errorf("a second environment returned %v, want the limit", err)
	}
}

func TestAToolWarnsOfTheExpiryInItsResult(t *testing.T) {
	s, _ := serverWith(t, map[string]steading.EnvironmentStatus{"dev": {
		Phase: steading.EnvironmentRunning, Schedule: &steading.ScheduleStatus{State: steading.ScheduleAwake, ExpiresAt: new(metav1.Now()), Expiring: true},
	}})
	// Every tool that works in an environment calls Server.find first. This tool does nothing else, so it needs no container.
	server := s.MCP()
	add(server, "find", sdk.ToolAnnotations{}, func(ctx context.Context, in target) (struct{}, error) {
		_, err := s.find(ctx, in.Environment)
		return struct{}{}, err
	}, "")
	near, far := sdk.NewInMemoryTransports()
	if _, err := server.Connect(t.Context(), far, nil); err != nil {
		t.Fatal(err)
	}
	session, err := sdk.NewClient(&sdk.Implementation{Name: "test"}, nil).Connect(t.Context(), near, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = session.Close() })
	result, err := session.CallTool(t.Context(), &sdk.CallToolParams{Name: "find", Arguments: target{Environment: "dev"}})
	if err != nil {
		t.Fatal(err)
	}
	last, _ := result.Content[len(result.Content)-1].(*sdk.TextContent)
	if !strings.HasPrefix(last.Text, "Warning: Pass this on to your user, and do not run kubectl yourself: acme/dev expires at ") {
		t.Errorf("the result ends with %q", last.Text)
	}
}
