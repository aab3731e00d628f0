package cluster

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

func guardAs(t *testing.T, s *apiServer, context, user string) guard {
	t.Helper()
	c, err := newGuardClient(s.endpoint().Config())
	if err != nil {
		t.Fatal(err)
	}
	return guard{client: c, context: context, user: user}
}

// installed installs the stale objects and expects none to remain.
func installed(t *testing.T, g guard) {
	t.Helper()
	stale, f := g.stale(t.Context())
	if g.install(t.Context(), stale, &f) || f != (faults{}) {
		t.Fatal(f)
	}
	if stale, f = g.stale(t.Context()); f != (faults{}) || len(stale) > 0 {
		t.Fatalf("stale after it was installed: %v, %v", stale, f)
	}
}

// passes returns the CEL expression by which an admission policy recognizes the provider.
func passes(t *testing.T, s *apiServer) string {
	t.Helper()
	u := s.objects.named("refuse-changing-namespaces.steading.dev")
	if u == nil {
		t.Fatal("there is no such policy")
	}
	variables, _, _ := unstructured.NestedSlice(u.Object, "spec", "variables")
	for _, v := range variables {
		if m := v.(map[string]any); m["name"] == "provider" { //nolint:forcetypeassert // A test.
			return m["expression"].(string) //nolint:forcetypeassert // A test.
		}
	}
	return ""
}

// guardObjects is the number of installed objects: two roles, and eight policies with their bindings.
const guardObjects = 18

func TestTheGuardIsSharedAndRemovedWithTheLastContext(t *testing.T) {
	s := newAPIServer(t, nil)
	acme, globex := guardAs(t, s, "acme-edge", "edge-admin"), guardAs(t, s, "globex-edge", `quo"ted`)
	installed(t, acme)
	if n := s.objects.count(); n != guardObjects {
		t.Errorf("%d objects", n)
	}
	if want := `request.userInfo.username in ["edge-admin"]`; passes(t, s) != want {
		t.Errorf("want %s, have %s", want, passes(t, s))
	}
	installed(t, globex)
	if want := `request.userInfo.username in ["edge-admin", "quo\"ted"]`; passes(t, s) != want {
		t.Errorf("want %s, have %s", want, passes(t, s))
	}
	if err := acme.remove(t.Context()); err != nil {
		t.Fatal(err)
	}
	if want := `request.userInfo.username in ["quo\"ted"]`; passes(t, s) != want || s.objects.count() != guardObjects {
		t.Errorf("want %s, have %s", want, passes(t, s))
	}
	if err := acme.remove(t.Context()); err != nil {
		t.Errorf("a second time: %v", err)
	}
	if err := globex.remove(t.Context()); err != nil || s.objects.count() != 0 {
		t.Errorf("%d objects are left: %v", s.objects.count(), err)
	}
}

func TestGuardIsRepaired(t *testing.T) {
	s := newAPIServer(t, nil)
	g := guardAs(t, s, "acme-edge", "edge-admin")
	installed(t, g)
	for name, edit := range map[string]func(*unstructured.Unstructured){
		"refuse-foreign-hosts.steading.dev": func(u *unstructured.Unstructured) {
			_ = unstructured.SetNestedField(u.Object, "Ignore", "spec", "failurePolicy")
		},
		"steading:environment-deployer": func(u *unstructured.Unstructured) {
			u.Object["rules"] = append(u.Object["rules"].([]any), map[string]any{"apiGroups": []any{"*"}, "resources": []any{"*"}, "verbs": []any{"*"}}) //nolint:forcetypeassert // A test.
		},
		"steading:environment-owner": func(u *unstructured.Unstructured) { u.SetAnnotations(nil) },
	} {
		s.objects.change(name, edit)
		stale, f := g.stale(t.Context())
		if f != (faults{}) || len(stale) != 1 || stale[0].GetName() != name {
			t.Errorf("%s: stale %v, %v", name, stale, f)
		}
		installed(t, g)
	}
}

func TestAForeignGuardIsAcceptedOnlyIfItIsIdentical(t *testing.T) {
	s := newAPIServer(t, nil)
	g := guardAs(t, s, "acme-edge", "edge-admin")
	installed(t, g)
	s.objects.change("steading:environment-owner", func(u *unstructured.Unstructured) { u.SetLabels(nil) })
	if stale, f := g.stale(t.Context()); f != (faults{}) || len(stale) > 0 {
		t.Errorf("the same by somebody else does as well: %v, %v", stale, f)
	}
	s.objects.change("steading:environment-owner", func(u *unstructured.Unstructured) { u.Object["rules"] = []any{} })
	_, f := g.stale(t.Context())
	if f.roles == nil || !strings.Contains(f.roles.Error(), "ClusterRole steading:environment-owner already exists on the cluster with different content, and was not created by Steading") {
		t.Errorf("have %v", f)
	}
	if err := g.remove(t.Context()); err != nil || s.objects.named("steading:environment-owner") == nil || s.objects.count() != 1 {
		t.Errorf("%d objects are left: %v", s.objects.count(), err)
	}
}

func TestOnlyTheRulesOfAPolicyAreCompared(t *testing.T) {
	for name, tc := range map[string]struct {
		field                string
		foreign, wantCurrent bool
	}{
		"another message":                     {field: "messageExpression", wantCurrent: true},
		"another message in a foreign policy": {field: "messageExpression", foreign: true, wantCurrent: true},
		"another rule":                        {field: "expression"},
		"another rule in a foreign policy":    {field: "expression", foreign: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newAPIServer(t, nil)
			g := guardAs(t, s, "acme-edge", "edge-admin")
			installed(t, g)
			s.objects.change("refuse-unlisted-images.steading.dev", func(u *unstructured.Unstructured) {
				validations, _, _ := unstructured.NestedFieldNoCopy(u.Object, "spec", "validations")
				validations.([]any)[0].(map[string]any)[tc.field] = "changed" //nolint:forcetypeassert // A test.
				if tc.foreign {
					u.SetLabels(nil)
				}
			})
			stale, f := g.stale(t.Context())
			if current := len(stale) == 0 && f == (faults{}); current != tc.wantCurrent {
				t.Errorf("the policy is current: %t, want %t (%d stale objects, errors %v)", current, tc.wantCurrent, len(stale), f)
			}
		})
	}
}

func TestGuardAnnotationKeysStayWithinTheLengthLimit(t *testing.T) {
	key := names.AnnotationGuards + names.Context(strings.Repeat("t", 20), strings.Repeat("c", 42))
	if _, name, _ := strings.Cut(key, "/"); len(name) > 63 {
		t.Errorf("%s has a name of %d characters", key, len(name))
	}
}

// The memory limits for responses from a tenant's API server also apply to reading roles and policies.
func TestTheGuardIsReadWithinBounds(t *testing.T) {
	s := newAPIServer(t, nil)
	s.answerWith(func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Type", "application/yaml") })
	c, err := (&monitor{endpoint: s.endpoint()}).client()
	if err != nil {
		t.Fatal(err)
	}
	if _, f := (guard{client: c}).stale(t.Context()); !errors.As(f.roles, new(*clusterclient.ExcessError)) {
		t.Errorf("got %v", f)
	}
}
