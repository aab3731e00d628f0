package trace

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

func TestRoutesAreListedAfterTheirURL(t *testing.T) {
	var e steading.Environment
	e.Spec.Expose.Routes = []steading.Route{{Host: "web", Path: "/api", Service: "api:8080"}, {Host: "admin", Access: steading.AccessOwners}}
	e.Status.Addresses = []steading.Address{
		{Name: "web", URL: "https://web.example.com", Access: steading.AccessPublic},
		{Name: "admin", URL: "https://admin.example.com", Access: steading.AccessOwners},
	}
	var c Chain
	c.environmentFacts(&e, nil)
	want := []Fact{
		{Name: "Address", Value: "https://web.example.com (public)"},
		{Name: "Routes", Value: "/api to api:8080"},
		{Name: "Address", Value: "https://admin.example.com (login for owners)"},
	}
	if diff := cmp.Diff(want, c.Facts); diff != "" {
		t.Errorf("facts (-want +got):\n%s", diff)
	}
}

func TestFactsShowGitNetworkRulesAndRestoredImages(t *testing.T) {
	const tenant = `{"metadata": {"labels": {"kustomize.toolkit.fluxcd.io/name": "tenants"}}, "spec": {"network": {"required": true,
		"default": {"isolated": true, "egress": {"presets": ["npm"]}}, "limit": {"presets": ["go"], "allow": [{"namespace": "forge"}]}}}}`
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, tenant) }))
	defer server.Close()
	for _, tc := range []struct {
		claim client.Claim
		text  string
		want  []string
	}{
		{&steading.Tenant{}, tenant, []string{"Managed by git, through Flux", "isolation is required", "Allowed hosts npm", "limit the default, go, namespace forge"}},
		{&steading.Environment{}, `{"metadata": {"name": "shop", "namespace": "tenant-acme"}, "spec": {"services": [{"name": "web", "image": "web:2"}]},
			"status": {"services": [{"name": "web", "image": "web:1"}], "egress": {"refusals": [{"host": "pypi.org", "reason": "NotListed"}]}}}`,
			[]string{"web: web:1", "limit does not cover pypi.org"}},
	} {
		if err := json.Unmarshal([]byte(tc.text), tc.claim); err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprint(read(t.Context(), client.For(&rest.Config{Host: server.URL}, ""), tc.claim, fullChain).Facts)
		for _, want := range tc.want {
			if !strings.Contains(got, want) {
				t.Errorf("%q is missing from %s", want, got)
			}
		}
	}
}
