package helm

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

// numbering responds to each request with its sequence number. Paths under /missing are not found.
type numbering struct{ sent int }

func (n *numbering) RoundTrip(req *http.Request) (*http.Response, error) {
	n.sent++
	res := httptest.NewRecorder()
	if req.URL.Path == "/missing" {
		res.WriteHeader(http.StatusNotFound)
	}
	_, err := fmt.Fprint(res, n.sent)
	return res.Result(), err
}

func TestAListOfTheRuntimesObjectsAnswersTheirReads(t *testing.T) {
	var sent []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		sent = append(sent, r.Method+" "+path.Base(r.URL.Path))
		w.Header().Set("Content-Type", "application/json")
		if r.URL.Query().Get("labelSelector") == runtimeObjects {
			_, _ = io.WriteString(w, `{"apiVersion": "v1", "kind": "SecretList", "items": [{"metadata": {"name": "a"}}, {"metadata": {"name": "b"}}]}`)
		} else {
			w.WriteHeader(http.StatusNotFound)
		}
	}))
	defer server.Close()
	c, _ := newClient()
	defer c.rereads.enable()()
	objects, err := dynamic.NewForConfig(c.rereads.of(&rest.Config{Host: server.URL + "/behind/a/proxy", Timeout: time.Minute}))
	must(t, err)
	c.live = liveIn(t.Context(), objects, c.mapper)
	c.prefetch = prefetchIn(t.Context(), objects, c.mapper, "shop")
	var objs []*unstructured.Unstructured
	for _, name := range []string{"a", "b", "unlisted"} {
		obj := &unstructured.Unstructured{}
		obj.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(kindSecret))
		obj.SetNamespace("shop")
		obj.SetName(name)
		objs = append(objs, obj)
	}
	found, err := c.readAll(objs)
	must(t, err)
	if got := strings.Join(sent, ", "); got != "GET secrets, GET unlisted" || found[0].GetName() != "a" || found[1].GetName() != "b" || found[2] != nil {
		t.Errorf("got the requests %q, and the objects %v", got, found)
	}
}

func TestAnUpgradeReadsEachObjectOnce(t *testing.T) {
	const list = "GET /secrets?labelSelector=owner"
	for name, tc := range map[string]struct{ steps, want string }{
		"Repeated":     {"GET /a,GET /b,GET /a", "1 2 1"},
		"Written":      {"GET /a,GET /b,DELETE /a,GET /a,GET /a,GET /b", "1 2 3 4 5 2"},
		"Lists":        {list + "," + list, "1 2"},
		"NotFound":     {"GET /missing,GET /missing", "1 2"},
		"Outdated":     {"GET /a,outdated,GET /a,GET /a", "1 2 2"},
		"AfterUpgrade": {"GET /a,forget,GET /a,GET /a", "1 2 3"},
	} {
		memory := &readCache{}
		forget, transport := memory.enable(), cachingTransport{next: &numbering{}, rereads: memory}
		var answers []string
		for step := range strings.SplitSeq(tc.steps, ",") {
			switch method, target, _ := strings.Cut(step, " "); method {
			case "forget":
				forget()
			case "outdated":
				memory.invalidate()
			default:
				res, err := transport.RoundTrip(httptest.NewRequestWithContext(t.Context(), method, target, nil))
				must(t, err)
				body, err := io.ReadAll(res.Body)
				must(t, err)
				must(t, res.Body.Close())
				answers = append(answers, string(body))
			}
		}
		if got := strings.Join(answers, " "); got != tc.want {
			t.Errorf("%s: the answers are %s, want %s", name, got, tc.want)
		}
	}
}
