package install

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/test/harness"
)

// moreOperators contains Helm values that add operators. The group's name contains quotes and a backslash, which would break a CEL or YAML
// string if the chart did not escape them.
const moreOperators = `operators: {groups: ['Jane''s "admins" \'], users: [argocd]}`

func TestExtraOperatorGroupsAppearInEveryPolicyAndBinding(t *testing.T) {
	for id, object := range template(t, moreOperators) {
		text := fmt.Sprint(object)
		names := strings.Contains(text, "'steading:operators'") || strings.Contains(text, "kind:Group name:steading:operators")
		if names != strings.Contains(text, "Jane's") {
			t.Errorf("%s names one group of operators without the other: %s", id, text)
		}
	}
	if _, err := render(loadChart(t), "operators: {groups: ['system:authenticated']}"); err == nil {
		t.Error("everybody can be made an operator")
	}
}

// testMoreOperators permanently changes who is an operator, so it runs after the other attempts.
func (c *cluster) testMoreOperators(t *testing.T) {
	before := template(t, "")
	for id, object := range template(t, moreOperators) {
		if fields, ok := object.(map[string]any); ok && !reflect.DeepEqual(object, before[id]) {
			if err := c.plane.Apply(t.Context(), &unstructured.Unstructured{Object: fields}); err != nil {
				t.Fatal(err)
			}
		}
	}
	pause := change("Environment.steading.dev/v1alpha1 tenant-acme/dev", "metadata: {annotations: {crossplane.io/paused: 'true'}}")
	for _, u := range []user{argocd, {name: "jane", groups: []string{`Jane's "admins" \`}}, pureOperator} {
		harness.Eventually(t, u.name+" pauses a claim", func(ctx context.Context) error { return pause(ctx, c.as(t, u)) })
	}
	c.try(t, "refuse-machinery-fields", attempt{reason: "Owners are still no operators.", as: owner, do: pause, want: "operators only"})
}
