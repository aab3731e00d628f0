package client

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Name identifies a claim as users write it: [KIND/][TENANT/]NAME. Resource and Tenant may be empty.
type Name struct {
	Resource     schema.GroupVersionResource
	Tenant, Name string
}

var kindWords = map[string]schema.GroupVersionResource{
	"environment": Environments, "env": Environments, "runnerpool": RunnerPools, "pool": RunnerPools, "context": Contexts, "tenant": Tenants,
}

// kindOf returns the resource for a kind. It also accepts plurals, and kinds as kubectl prints them.
func kindOf(word string) (schema.GroupVersionResource, bool) {
	resource, ok := kindWords[strings.TrimSuffix(strings.TrimSuffix(strings.ToLower(word), "."+steading.Group), "s")]
	return resource, ok
}

func isLabel(text string) bool { return len(validation.IsDNS1123Label(text)) == 0 }

// ParseName parses a name. If the first part could be either a kind or a tenant, it is treated as a kind.
func ParseName(text string) (Name, error) {
	var n Name
	parts := strings.Split(text, "/")
	if resource, ok := kindOf(parts[0]); ok && len(parts) > 1 {
		n.Resource, parts = resource, parts[1:]
	}
	if len(parts) > 2 || slices.ContainsFunc(parts, func(p string) bool { return !isLabel(p) }) {
		return Name{}, fmt.Errorf("%q is not a valid name: write NAME or TENANT/NAME in lower-case letters, digits and hyphens", text)
	}
	n.Name = parts[len(parts)-1]
	if len(parts) == 2 || n.Resource == Tenants {
		n.Tenant = parts[0]
	}
	return n, nil
}

// ParseEnvironment is like [ParseName], but rejects kinds other than Environment.
func ParseEnvironment(text string) (Name, error) {
	n, err := ParseName(text)
	if err == nil && !n.Resource.Empty() && n.Resource != Environments {
		err = fmt.Errorf("this command is for environments, and %s is not an environment", text)
	}
	n.Resource = Environments
	return n, err
}

// A NotFoundError means that the caller has no claim with the given name.
type NotFoundError struct{ Name Name }

func (e *NotFoundError) Error() string {
	kind, where := "environment, pool, context or tenant", ""
	if !e.Name.Resource.Empty() {
		kind = strings.TrimSuffix(e.Name.Resource.Resource, "s")
	}
	if e.Name.Tenant != "" && e.Name.Resource != Tenants {
		where = " in tenant " + e.Name.Tenant
	}
	return fmt.Sprintf("%s %q not found%s: kubectl steading status -A lists yours", kind, e.Name.Name, where)
}

// Find returns the claim with the given name. If the name has no kind, it searches environments first, then pools, contexts and tenants.
func (c *Client) Find(ctx context.Context, n Name) (Claim, error) {
	scope, err := c.ScopeOf(ctx, n.Tenant)
	if err != nil {
		return nil, err
	}
	candidates := kinds
	if !n.Resource.Empty() {
		candidates = []schema.GroupVersionResource{n.Resource}
	}
	for i, resource := range candidates {
		switch found, err := c.Claims(ctx, scope, resource, n.Name); {
		case i > 0 && kerrors.IsForbidden(err): // Skip this kind: a custom role may allow only environments.
		case err != nil:
			return nil, err
		case len(found) == 1:
			if e, ok := found[0].(*steading.Environment); ok {
				return c.Settled(ctx, e), nil
			}
			return found[0], nil
		case len(found) > 1:
			return nil, fmt.Errorf("%d tenants have %s called %s: name the tenant, as in %s/%[3]s or %[5]s/%[3]s",
				len(found), resource.Resource, n.Name, TenantOf(found[0]), TenantOf(found[1]))
		}
	}
	return nil, &NotFoundError{n}
}

// Environment finds an environment by NAME or TENANT/NAME.
func (c *Client) Environment(ctx context.Context, name string) (*steading.Environment, error) {
	n, err := ParseEnvironment(name)
	if err != nil {
		return nil, err
	}
	claim, err := c.Find(ctx, n)
	e, _ := claim.(*steading.Environment)
	return e, err
}

// ErrWhichTenant means that a name does not include a tenant, and the caller has several tenants.
var ErrWhichTenant = errors.New("the tenant is ambiguous")

// NewEnvironment returns an empty Environment with the name in text, without creating it. If text names no tenant, the caller's scope must
// contain exactly one tenant, which is then used.
func (c *Client) NewEnvironment(ctx context.Context, text string) (*steading.Environment, error) {
	name, err := ParseEnvironment(text)
	if err != nil {
		return nil, err
	}
	namespace, err := c.NamespaceFor(ctx, name)
	if err != nil {
		return nil, err
	}
	return &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name.Name},
		Spec:       steading.EnvironmentSpec{Type: steading.TypeRuntime},
	}, nil
}

// NamespaceFor returns the namespace for a new claim: that of the named tenant, or else of the only tenant in the caller's scope.
func (c *Client) NamespaceFor(ctx context.Context, name Name) (string, error) {
	scope, err := c.ScopeOf(ctx, name.Tenant)
	if err != nil {
		return "", err
	}
	if len(scope.Namespaces) != 1 {
		return "", fmt.Errorf("%w: write TENANT/%s", ErrWhichTenant, name.Name)
	}
	return scope.Namespaces[0], nil
}

// NameOf returns an environment's name as TENANT/NAME.
func NameOf(e *steading.Environment) string { return TenantOf(e) + "/" + e.Name }

// ArgumentFor returns the name by which [Client.Environment] finds an environment, even if its tenant has the same name as a kind.
func ArgumentFor(e *steading.Environment) string { return "environment/" + NameOf(e) }
