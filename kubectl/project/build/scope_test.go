package build

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestABuilderIsOnlyInTheScopeOfItsOwnPreview(t *testing.T) {
	long := strings.Repeat("a", 36)
	scopes := []string{"shop-pr-1", "shop-pr-12", "shop-pr-1-in-store-pr-2", long + "-pr-1", long + "-pr-12", names.ComposeEnvironment(long + "b-pr-123")}
	contexts := []*steading.ContextReference{nil, {Name: "edge"}, {Name: "eu--west"}, {Name: strings.Repeat("c", 40)}}
	withRegistry := &steading.Network{Isolated: true, Allow: []steading.Destination{{CIDR: "10.0.0.7/32", Port: 5000}}}
	for _, own := range append([]string{""}, scopes...) {
		for _, on := range contexts {
			for _, network := range []*steading.Network{nil, {Isolated: true}} {
				builder := &steading.Environment{Spec: steading.EnvironmentSpec{Builder: &steading.Builder{Scope: ScopeFor(own, on, network)}, ContextRef: on}}
				if network != nil {
					builder.Spec.Network = withRegistry
				}
				for _, scope := range scopes {
					if got := InScope(builder, scope); got != (scope == own) {
						t.Errorf("InScope(%q, %q) = %t", builder.Spec.Builder.Scope, scope, got)
					}
				}
			}
		}
	}
}
