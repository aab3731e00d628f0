package build

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

const (
	// isolated precedes the hash of the network rules in a builder's scope.
	isolated = "isolated"
	// intactPrefix is how many leading characters of a scope remain when [names.BuilderScope] shortens it. They include the whole name of
	// a preview.
	intactPrefix = 46
)

// ScopeFor returns the scope of the builder for an environment. An environment with spec.contextRef or an isolated network gets a separate
// builder with the same settings, so that a build step has no more network access than the environment's own code.
func ScopeFor(scope string, on *steading.ContextReference, network *steading.Network) string {
	isolation := ""
	if network != nil && network.Isolated {
		rules := fmt.Append(nil, network.Allow)
		if network.Egress != nil {
			hosts, _ := json.Marshal(network.Egress) //nolint:errchkjson // It was decoded from JSON.
			rules = append(rules, hosts...)
		}
		isolation = fmt.Sprintf("%s%.3x", isolated, sha256.Sum256(rules))
	}
	if on == nil && isolation == "" {
		return scope
	}
	return names.BuilderScope(scope, "in", contextName(on), isolation)
}

func contextName(on *steading.ContextReference) string {
	return cmp.Or(on, &steading.ContextReference{}).Name
}

// InScope reports whether [ScopeFor] has derived a builder's scope from the given scope. It ignores the hash of the network rules, which
// cannot be computed from the builder, because the builder's rules also allow the tenant's registry.
func InScope(builder *steading.Environment, scope string) bool {
	has, on := builder.Spec.Builder.Scope, builder.Spec.ContextRef
	if !strings.HasPrefix(has, scope) {
		return false
	}
	prefix := names.ServiceImage(scope, "in-"+contextName(on)+"-"+isolated)
	return has == ScopeFor(scope, on, nil) || strings.HasPrefix(has, prefix[:min(len(prefix), intactPrefix)])
}

// OwnBuilders returns those of the environments that are builders of the caller, and are not being deleted.
func OwnBuilders(ctx context.Context, c *client.Client, all []*steading.Environment) []*steading.Environment {
	return slices.DeleteFunc(slices.Clone(all), func(e *steading.Environment) bool {
		return e.Spec.Builder == nil || e.DeletionTimestamp != nil || e.Spec.Person != c.UserName(ctx)
	})
}

// BuildersOf returns the caller's builders of a scope.
func BuildersOf(ctx context.Context, c *client.Client, namespace, scope string) ([]*steading.Environment, error) {
	all, err := client.List[*steading.Environment](ctx, c, client.Ref{Resource: client.Environments, Namespace: namespace})
	return slices.DeleteFunc(OwnBuilders(ctx, c, all), func(e *steading.Environment) bool { return !InScope(e, scope) }), err
}
