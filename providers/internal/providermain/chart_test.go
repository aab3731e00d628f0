package providermain

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"testing"

	"k8s.io/client-go/rest"
)

func TestAPackageInstalledWithoutTheChartReportsIt(t *testing.T) {
	const review = "selfsubjectaccessreviews"
	for name, tc := range map[string]struct {
		env      map[string]string
		allowed  bool
		requests []string
		refused  bool
	}{
		"OutsideCrossplane": {},
		"ByTheChart":        {env: map[string]string{"REVISION_NAME": "r", "LEADER_ELECT_NAMESPACE": "steading-system"}},
		"OwnRuntimeConfig":  {env: map[string]string{"REVISION_NAME": "r"}, allowed: true, requests: []string{review}},
		"WithoutTheChart":   {env: map[string]string{"REVISION_NAME": "r"}, requests: []string{review, "events"}, refused: true},
	} {
		t.Run(name, func(t *testing.T) {
			var requests []string
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				requests = append(requests, path.Base(r.URL.Path))
				w.Header().Set("Content-Type", "application/json")
				_, _ = fmt.Fprintf(w, `{"status": {"allowed": %t}}`, tc.allowed)
			}))
			err := Provider{Name: "provider-runtime"}.checkChart(t.Context(), &rest.Config{Host: server.URL}, func(key string) string { return tc.env[key] })
			server.Close()
			if refused := err != nil && strings.Contains(err.Error(), "chart is missing"); refused != tc.refused || (err != nil) != tc.refused {
				t.Errorf("got %v, want a refusal: %t", err, tc.refused)
			}
			if !slices.Equal(requests, tc.requests) {
				t.Errorf("got the requests %q, want %q", requests, tc.requests)
			}
		})
	}
}
