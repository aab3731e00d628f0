package helm

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/providers/runtime/render"
)

func TestAChartCannotBypassSignIn(t *testing.T) {
	const (
		policy  = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: "
		own     = "{from: [{podSelector: {}}]}"
		scraper = "{ports: [{port: metrics}], from: [{namespaceSelector: {}}]}"
		chart   = policy + "web}, spec: {ingress: [{ports: [{port: 80}]}, " + own + ", " + scraper + ", {from: [{ipBlock: {cidr: 10.0.0.0/8}}]}]}}\n---\n" +
			"{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}}\n---\n" +
			"{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: web}}\n---\n" +
			policy + "acme-devops}, spec: {ingress: [{ports: [{port: mcp}]}, " + scraper + "]}}"
		closed = policy + "web}, spec: {ingress: [" + own + "]}}\n---\n" + policy + "acme-devops}, spec: {ingress: [" + scraper + "]}}"
	)
	for login, text := range map[bool]string{false: chart, true: closed} {
		objs, err := render.Objects([]byte("---\n" + chart))
		must(t, err)
		want, err := render.Objects([]byte("---\n" + text))
		must(t, err)
		got, closed := stamp{identity: id, behindLogin: login}.removeBypasses(objs)
		if diff := cmp.Diff(want, got); diff != "" || (len(closed) == 2) != login {
			t.Errorf("behind a login: %t: closed %v, -want +got:\n%s", login, closed, diff)
		}
	}
}
