package install

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/apirequest"
)

// An attempt is a dry-run request, which still passes through admission.
type attempt struct {
	reason string
	as     user
	do     apirequest.Deed
	// want is the expected rejection message. If it is empty, the attempt must be accepted.
	want string
}

// Short names for the actions in attempts.
var (
	create, apply, remove, token = apirequest.Create, apirequest.Apply, apirequest.Remove, apirequest.Token
	change, changeStatus         = apirequest.Change, apirequest.ChangeStatus
	replace                      = apirequest.Replace
)

// TestInstalled applies base to a cluster and tests what each user may do.
func TestInstalled(t *testing.T) {
	c := startCluster(t)
	c.waitEnforced(t, allAttempts())
	t.Run("policies", c.testPolicies)
	t.Run("keys", c.testKeys)
	t.Run("no other policy refuses", c.testOnlyOneRefuses)
	t.Run("power", c.testPower)
	t.Run("grants", c.testGrants)
	t.Run("charts hand on", c.testChartsHandOn)
	t.Run("more operators", c.testMoreOperators)
	t.Run("no expression is ill-typed", c.checkTypes)
	t.Run("tenants after an uninstall and another installation", c.testInstalledAgain)
}

// testInstalledAgain tests a reinstall on an API server that has stopped watching the policies' ConfigMaps.
func (c *cluster) testInstalledAgain(t *testing.T) {
	paths := []string{"base/40-reserved-names.yaml", "base/50-refuse-reserved-tenant-names.yaml", "base/50-refuse-platform-tenant-names.yaml"}
	remove := func(paths ...string) {
		for _, path := range paths {
			for _, o := range read(t, path) {
				if err := c.plane.Client().Delete(t.Context(), o); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	accepted := func(name string) {
		harness.Eventually(t, "the tenant "+name+" is accepted", func(ctx context.Context) error {
			return create(tenant(name, "steading-system"))(ctx, c.as(t, operator))
		})
	}
	remove(paths[0])
	accepted("www")
	remove(paths[1:]...)
	accepted("kube")

	if err := c.plane.ApplyFiles(t.Context(), paths...); err != nil {
		t.Fatal(err)
	}
	const platform = "refuse-platform-tenant-names"
	c.waitEnforced(t, map[string]map[string]attempt{platform: allAttempts()[platform]})
	accepted("globex")
}

// testPolicies checks that each policy rejects the requests that it targets with an explanation, and accepts similar valid requests.
func (c *cluster) testPolicies(t *testing.T) {
	cases := allAttempts()
	if missing := slices.DeleteFunc(slices.Sorted(maps.Keys(policies(t))), func(p string) bool { return len(cases[p]) > 0 }); len(missing) > 0 {
		t.Errorf("policies without a test: %v", missing)
	}
	for _, policy := range slices.Sorted(maps.Keys(cases)) {
		t.Run(policy, func(t *testing.T) {
			for name, a := range cases[policy] {
				t.Run(name, func(t *testing.T) { c.try(t, policy, a) })
			}
		})
	}
}

// try runs an attempt and checks the response.
func (c *cluster) try(t *testing.T, policy string, a attempt) {
	t.Helper()
	err := a.do(t.Context(), c.as(t, a.as))
	if a.want == "" {
		if err != nil {
			t.Errorf("%s\n%s: got refused: %v", a.reason, a.as.name, err)
		}
		return
	}
	switch {
	case err == nil:
		t.Errorf("%s\n%s: got accepted, want refused: %s", a.reason, a.as.name, a.want)
	case !strings.Contains(err.Error(), "'"+policy+".steading.dev'"):
		t.Errorf("%s\n%s: got refused by another: %v", a.reason, a.as.name, err)
	case !strings.Contains(err.Error(), a.want):
		t.Errorf("%s\n%s: got refused with %v, want %q", a.reason, a.as.name, err, a.want)
	}
}

// waitEnforced waits until each policy rejects a request, because policies take effect shortly after they are stored.
func (c *cluster) waitEnforced(t *testing.T, cases map[string]map[string]attempt) {
	t.Helper()
	for policy, attempts := range cases {
		for _, a := range attempts {
			if a.want == "" {
				continue
			}
			harness.Eventually(t, policy+" is enforced", func(context.Context) error {
				if err := a.do(t.Context(), c.as(t, a.as)); err == nil || !strings.Contains(err.Error(), policy) {
					return errors.Join(fmt.Errorf("%s by %s was not refused by it", a.reason, a.as.name), err)
				}
				return nil
			})
			break
		}
	}
}

// testOnlyOneRefuses sets all policies to warn only. Each attempt must then be accepted, with warnings from its own policy only.
func (c *cluster) testOnlyOneRefuses(t *testing.T) {
	cases := allAttempts()
	c.setActions(t, admissionv1.Warn)
	for policy, attempts := range cases {
		for name, a := range attempts {
			if a.want == "" {
				continue
			}
			var warners warningPolicies
			harness.Eventually(t, policy+" lets "+name+" through", func(ctx context.Context) error {
				warners = warningPolicies{}
				return a.do(ctx, c.warnedAs(t, a.as, warners))
			})
			if len(warners) != 1 || !warners[policy] {
				t.Errorf("%s: %s: got warnings of %v", policy, name, warners)
			}
		}
	}
	c.setActions(t, admissionv1.Deny)
	c.waitEnforced(t, cases)
}

// warningPolicies collects the policies that warnings name.
type warningPolicies map[string]bool

func (w warningPolicies) HandleWarningHeaderWithContext(_ context.Context, _ int, _, text string) {
	if _, after, ok := strings.Cut(text, "ValidatingAdmissionPolicy '"); ok {
		policy, _, _ := strings.Cut(after, ".steading.dev'")
		w[policy] = true
	}
}

// setActions sets the validation action of the bindings of all policies.
func (c *cluster) setActions(t *testing.T, action admissionv1.ValidationAction) {
	t.Helper()
	bindings := &admissionv1.ValidatingAdmissionPolicyBindingList{}
	if err := c.plane.Client().List(t.Context(), bindings); err != nil {
		t.Fatal(err)
	}
	for _, b := range bindings.Items {
		b.Spec.ValidationActions = []admissionv1.ValidationAction{action}
		if err := c.plane.Client().Update(t.Context(), &b); err != nil {
			t.Fatal(err)
		}
	}
}

// checkTypes checks the results of the API server's type checker.
func (c *cluster) checkTypes(t *testing.T) {
	for name := range policies(t) {
		p := &admissionv1.ValidatingAdmissionPolicy{}
		harness.Eventually(t, name+" is checked", func(context.Context) error {
			if err := c.plane.Client().Get(t.Context(), client.ObjectKey{Name: name + ".steading.dev"}, p); err != nil {
				return err
			}
			if p.Status.ObservedGeneration != p.Generation {
				return fmt.Errorf("observed generation is %d, generation %d", p.Status.ObservedGeneration, p.Generation)
			}
			return nil
		})
		if p.Status.TypeChecking == nil {
			continue
		}
		for _, w := range p.Status.TypeChecking.ExpressionWarnings {
			t.Errorf("%s: %s: %s", name, w.FieldRef, w.Warning)
		}
	}
}
