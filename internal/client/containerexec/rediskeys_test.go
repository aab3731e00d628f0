package containerexec

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/coder/websocket"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// A redisCluster is a fake API server with the pod of the service queue. If output is empty, it refuses to exec.
type redisCluster struct {
	output   string
	requests atomic.Int32
}

func (c *redisCluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c.requests.Add(1)
	w.Header().Set("Content-Type", "application/json")
	switch last := path.Base(r.URL.Path); {
	case last == "pods":
		_, _ = io.WriteString(w, `{"items": [{"metadata": {"namespace": "acme-shop", "name": "queue", "labels": {"steading.dev/service": "queue"}}}]}`)
	case last != "exec":
		_, _ = io.WriteString(w, `{"status": {"allowed": true}}`)
	case c.output == "":
		w.WriteHeader(http.StatusForbidden)
	default:
		conn, err := websocket.Accept(w, r, &websocket.AcceptOptions{Subprotocols: []string{"v5.channel.k8s.io"}})
		if err == nil {
			_ = conn.Write(r.Context(), websocket.MessageBinary, []byte("\x01"+c.output))
			_ = conn.Close(websocket.StatusNormalClosure, "")
		}
	}
}

func TestSaveKeysRefusesOnlyAStopThatWouldLoseKeys(t *testing.T) {
	const unsaved = `{"unsaved": true, "dir": "/data", "volume": "is full"}`
	for name, tc := range map[string]struct {
		output            string
		services          []string
		refused, requests bool
	}{
		"CannotSave":     {output: unsaved, refused: true, requests: true},
		"NamedService":   {output: unsaved, services: []string{"queue"}, refused: true, requests: true},
		"AnotherService": {output: unsaved, services: []string{"web"}},
		"Saves":          {output: `{}`, requests: true},
		"Unreachable":    {requests: true},
	} {
		cluster := &redisCluster{output: tc.output}
		api := httptest.NewServer(cluster)
		t.Cleanup(api.Close)
		e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "shop"}}
		e.Spec.State = steading.StateRunning
		e.Spec.Services = []steading.Service{{Name: "queue", Image: "redis:7"}, {Name: "web", Image: "node:22"}}
		e.Status.Context = &steading.PlacedContext{Name: steading.PlatformContext}

		err := SaveKeys(t.Context(), client.For(&rest.Config{Host: api.URL}, e.Namespace), e, tc.services)
		refused := errors.As(err, new(*UnsavedError)) && strings.HasSuffix(err.Error(), "run kubectl steading down -t 0 acme/shop")
		if refused != tc.refused || (err != nil) != tc.refused || cluster.requests.Load() > 0 != tc.requests {
			t.Errorf("%s: got %v after %d requests", name, err, cluster.requests.Load())
		}
	}
}
