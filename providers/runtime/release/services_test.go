package release

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

func TestAMissingSecretKeyBlocksAStartButNotAStop(t *testing.T) {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "shop"}, Data: map[string][]byte{"a": []byte("1")}}
	from := func(key string) *steading.KeyReference {
		return &steading.KeyReference{VariablesFrom: steading.VariablesFrom{Kind: "Secret", Name: "shop"}, Key: key}
	}
	p := fixture.Parameters("1")
	p.Claim.Namespace, p.Workspace = secret.Namespace, &v1alpha1.Workspace{Stack: &v1alpha1.Stack{Services: []steading.Service{
		{Name: "db", Env: []steading.ServiceVariable{{Name: "A", From: from("a")}, {Name: "B", From: from("b")}}},
	}}}
	r, s := tenantValues{reader: newWorld(t, secret)}, settings{}
	if err := r.addContainers(t.Context(), p, &s); err == nil || !strings.Contains(err.Error(), "service db: Secret shop has no key b") {
		t.Errorf("at a start: %v", err)
	}
	p.Power = steading.PowerStopped
	if err := r.addContainers(t.Context(), p, &s); err != nil || string(s.containers["db"].Variables["A"]) != "1" {
		t.Errorf("at a stop: %v, %+v", err, s.containers)
	}
}

func TestChangedKeysOfTheRuntimeWaitUntilItIsIdle(t *testing.T) {
	from := steading.VariablesFrom{Kind: "Secret", Name: "shop"}
	containers := steading.Containers(&steading.Runtime{Files: []steading.File{{Path: "/a", From: &steading.KeyReference{VariablesFrom: from, Key: "a"}}}}, nil, false)
	versionWith := func(content string) settingsVersion {
		s := settings{version: "variables.credential"}
		must(t, s.pick(containers, map[steading.VariablesFrom]stackpods.Object{from: {Data: map[string][]byte{"a": []byte(content)}}}))
		return s.version
	}
	if a, b := versionWith("1"), versionWith("2"); a.variables() == b.variables() || a.services() != b.services() {
		t.Errorf("versions %s and %s, want them to differ in the variables alone", a, b)
	}
}
