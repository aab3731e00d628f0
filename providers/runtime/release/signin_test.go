package release

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestRequiringSignInKeepsTheRandomValuesOfAChart(t *testing.T) {
	const (
		random = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {random: x{{ randAlphaNum 20 }} } }"
		policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {ingress: [{ports: [{port: 80}]}]}}"
	)
	w := newWorld(t)
	w.template = random + "\n---\n" + policy
	deploy := func(login bool, note string) (value string) {
		p := fixture.Component("1")
		p.BehindLogin = login
		w.helm = helm.New(p, fixture.Renderer(), fixture.Mapper(), w.helmConfig)
		w.want(p)
		w.wantNote(note)
		last, err := w.releases.Last(p.ReleaseName)
		if err != nil || strings.Contains(last.Manifest, "port: 80") == login {
			t.Fatalf("with sign-in %t: %+v, %v", login, last, err)
		}
		_, value, _ = strings.Cut(last.Manifest, "random: ")
		return value[:21]
	}
	if public, private := deploy(false, ""), deploy(true, "network policies are omitted"); public != private {
		t.Errorf("the value has changed from %s to %s", public, private)
	}
}
