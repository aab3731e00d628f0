package doctor

import (
	"maps"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

func TestURLsThatAnUpgradeClosesAreListedWithTheCommandThatKeepsThemPublic(t *testing.T) {
	const (
		environments = "/apis/steading.dev/v1alpha1/environments"
		tenants      = "/apis/steading.dev/v1alpha1/namespaces/steading-system/tenants"
		managed      = "/apis/runtime.steading.dev/v1alpha1/namespaces/steading-system/"
		configs      = "/apis/runtime.steading.dev/v1alpha1/clusterproviderconfigs"
		ingresses    = "/apis/networking.k8s.io/v1/ingresses"
		charts       = "components: [{name: wiki}]"
	)
	blog := func(spec, url, access string) string {
		return "{metadata: {namespace: tenant-acme, name: blog}, spec: {" + spec + "}, status: {url: '" + url + "', addresses: [{name: web, url: '" + url + "', access: " + access + "}]}}"
	}
	public := func(spec string) string { return "items: [" + blog(spec, "https://web.example.com", "Public") + "]" }
	child := func(fields string) string {
		return "items: [{spec: {forProvider: {claim: {namespace: tenant-acme, name: blog}, namespace: acme-blog, exposure: {zone: example.com}, " + fields + "}}}]"
	}
	upgraded := "items: [" + blog(charts, "https://web.example.com", "Team") + "]"
	for name, tc := range map[string]struct {
		with answers
		// want is empty if nothing closes.
		want string
	}{
		"URL":          {nil, "https://web.example.com of blog will require sign-in"},
		"Command":      {nil, "\n" + `kubectl patch tenant acme -n steading-system --type merge -p '{"spec":{"environments":{"expose":{"access":"Public"}}}}'`},
		"PublicClaim":  {answers{environments: public("expose: {access: Public}")}, ""},
		"PublicHost":   {answers{environments: public("expose: {routes: [{host: web, path: /, access: Public}]}")}, ""},
		"PublicTenant": {answers{tenants: "items: [{metadata: {name: acme}, spec: {environments: {expose: {access: Public}}}}]"}, ""},
		"Upgraded":     {answers{environments: upgraded, managed + "boundaries": child("context: edge, behindLogin: true")}, ""},
		"ChartIngress": {
			answers{environments: public(charts), ingresses: "items: [{metadata: {namespace: acme-blog, name: own, labels: {steading.dev/component: wiki}}}]"},
			"Ingress own of component wiki in blog will be removed",
		},
		"ChartOnAContext":    {answers{environments: public(charts), managed + "boundaries": child("context: edge")}, "acme-blog of Context edge was not checked"},
		"NoGate":             {answers{configs: "items: [{spec: {}}]"}, "will not be published"},
		"ContextWithoutGate": {answers{managed + "edges": child("context: edge")}, "Context edge has no auth proxy"},
		"NoHTTPS":            {answers{environments: "items: [" + blog("", "http://web.example.com", "Public") + "]"}, "zone example.com has no HTTPS"},
		"Unreadable":         {answers{ingresses: "forbidden"}, "permission"},
		"OpenCopy": {
			answers{environments: "items: [{metadata: {namespace: tenant-acme, name: seed}, spec: {expose: {access: Owners}}}, " +
				blog("from: {environment: seed}", "https://web.example.com", "Team") + "]"},
			`kubectl patch environment blog -n tenant-acme --type merge -p '{"spec":{"expose":{"access":"Owners"}}}'`,
		},
	} {
		all := answers{
			environments: public(""), tenants: "items: [{metadata: {name: acme}}]", configs: "items: [{spec: {gate: {}}}]",
			managed + "boundaries": child("context: platform"), managed + "edges": child("context: platform"),
		}
		maps.Copy(all, tc.with)
		server := httptest.NewServer(all)
		got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkAccess(t.Context())
		server.Close()
		if (got.state == trace.Good) != (tc.want == "") || !strings.Contains(got.text, tc.want) {
			t.Errorf("%s: got %+v, want %q", name, got, tc.want)
		}
	}
}
