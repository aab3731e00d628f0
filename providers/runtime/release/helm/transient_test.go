package helm

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"k8s.io/client-go/rest"
)

// A transient request failure must be recognized as such, although Helm flattens request errors to text.
func TestTransientFailuresAreRecognizedInHelmsErrors(t *testing.T) {
	cases := map[string]struct {
		reason string
		serve  http.HandlerFunc
		want   bool
	}{
		"CutOff": {"The connection broke before the answer.", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, true},
		"BrokenOff": {"It broke within the answer.", func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Length", "100")
			_, _ = w.Write([]byte("{"))
		}, true},
		"Busy":    {"The API server is overloaded.", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) }, true},
		"Refused": {"The API server refuses.", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }, false},
		"Fine":    {"Something else went wrong.", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("{}")) }, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			srv := httptest.NewServer(tc.serve)
			defer srv.Close()
			w := &failureRecorder{}
			c, err := rest.HTTPClientFor(w.of(&rest.Config{Host: srv.URL}))
			if err != nil {
				t.Fatal(err)
			}
			if rsp, err := c.Get(srv.URL); err == nil {
				_, _ = io.ReadAll(rsp.Body)
				_ = rsp.Body.Close()
			}
			if have := IsTransient(fmt.Errorf("cannot upgrade: %w", w.classify(errors.New("text")))); have != tc.want {
				t.Errorf("%s have %t", tc.reason, have)
			}
		})
	}
}
