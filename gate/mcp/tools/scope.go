package tools

import (
	"context"
	"fmt"
	"slices"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/agentgrant"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/display"
)

// An accessScope defines which environments the agent may access. It is fixed when the server starts.
type accessScope struct {
	// mark is the value of the label names.LabelAgent on the environments that the coding agent created.
	mark      string
	ownership agentgrant.Ownership
	// scope contains the tenants in which the coding agent can create environments.
	scope client.Scope
	named []client.Ref
}

func newAccessScope(o Options) accessScope {
	r := accessScope{mark: agentgrant.Label(o.User, o.Agent), ownership: o.Ownership, scope: o.Scope, named: o.Lent}
	if o.Single {
		r.scope = client.Scope{}
		return r
	}
	for _, ref := range o.Lent {
		// Add the environment's namespace to the scope, because a copy is created in its source's namespace.
		if !r.scope.All && !slices.Contains(r.scope.Namespaces, ref.Namespace) {
			r.scope.Namespaces = append(slices.Clip(r.scope.Namespaces), ref.Namespace)
		}
	}
	return r
}

func (r accessScope) isOwn(e *steading.Environment) bool {
	return e.Labels[names.LabelAgent] == r.mark && r.ownership.Includes(e)
}

// isLent reports whether the user has selected an environment for the coding agent, which may have created it under an earlier grant.
func (r accessScope) isLent(e *steading.Environment) bool {
	return slices.Contains(r.ownership.Kept, string(e.UID)) || r.isNamed(e)
}

func (r accessScope) isNamed(e *steading.Environment) bool {
	return slices.ContainsFunc(r.named, func(ref client.Ref) bool { return ref.Namespace == e.Namespace && ref.Name == e.Name })
}

// markAsOwn labels a new environment, so that isOwn is true for it.
func (r accessScope) markAsOwn(e *steading.Environment) {
	metav1.SetMetaDataLabel(&e.ObjectMeta, names.LabelAgent, r.mark)
	if r.ownership.Grant != "" {
		metav1.SetMetaDataLabel(&e.ObjectMeta, names.LabelAgentGrant, r.ownership.Grant)
	}
}

// own lists the environments that the coding agent created, and that belong to its grant.
func (s *Server) own(ctx context.Context) ([]*steading.Environment, error) {
	var all []*steading.Environment
	for _, ref := range s.reach.scope.Refs(client.Environments) {
		ref.Labels = names.LabelAgent + "=" + s.reach.mark
		found, err := client.List[*steading.Environment](ctx, s.caller, ref)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return slices.DeleteFunc(all, func(e *steading.Environment) bool { return !s.reach.isOwn(e) }), nil
}

// reachable lists the environments that the coding agent created, and those in Options.Lent that still exist.
func (s *Server) reachable(ctx context.Context) ([]*steading.Environment, error) {
	all, err := s.own(ctx)
	if err != nil {
		return nil, err
	}
	for _, ref := range s.reach.named {
		switch e, err := client.Get[steading.Environment](ctx, s.caller, ref); {
		case kerrors.IsNotFound(err):
		case err != nil:
			return nil, err
		case !slices.ContainsFunc(all, func(other *steading.Environment) bool { return other.UID == e.UID }):
			all = append(all, e)
		}
	}
	return all, nil
}

// find is like [Server.lookUp], and adds a warning to the call's result if the environment expires soon.
func (s *Server) find(ctx context.Context, name string) (*steading.Environment, error) {
	e, err := s.lookUp(ctx, name)
	if err == nil {
		e = s.caller.Settled(ctx, e)
		s.caller.WarnOfExpiry(ctx, e)
	}
	return e, err
}

// lookUp returns an environment that the coding agent may use. It compares name only with the reachable environments and never queries the
// API server for it, so errors reveal nothing about other environments.
func (s *Server) lookUp(ctx context.Context, name string) (*steading.Environment, error) {
	all, err := s.reachable(ctx)
	if err != nil {
		return nil, err
	}
	var (
		found []*steading.Environment
		known []string
	)
	for _, e := range all {
		known = append(known, client.NameOf(e))
		if name == client.NameOf(e) || name == e.Name {
			found = append(found, e)
		}
	}
	switch {
	case len(found) == 1:
		return found[0], nil
	case len(found) > 1:
		return nil, fmt.Errorf("several environments are called %s: write %s or %s", name, client.NameOf(found[0]), client.NameOf(found[1]))
	}
	when := "starting kubectl steading mcp"
	if s.Hosted != nil {
		when = "authorizing you"
	}
	return nil, fmt.Errorf("you have no environment %.100q; you have %s. To use another environment, your user has to name it when %s",
		name, display.List(known), when)
}

// namespaceFor returns the namespace for a new environment of a tenant. The tenant may be empty if there is only one.
func (r accessScope) namespaceFor(tenant string) (string, error) {
	switch namespace := names.TenantNamespace(tenant); {
	case tenant == "" && len(r.scope.Namespaces) == 1:
		return r.scope.Namespaces[0], nil
	case tenant != "" && (r.scope.All || slices.Contains(r.scope.Namespaces, namespace)):
		return namespace, nil
	}
	tenants := []string{"the tenant that your user chooses"}
	if !r.scope.All {
		tenants = nil
	}
	for _, namespace := range r.scope.Namespaces {
		name, _ := names.TenantOf(namespace)
		tenants = append(tenants, name)
	}
	return "", fmt.Errorf("write the name as TENANT/NAME, where TENANT is %s", strings.Join(tenants, " or "))
}
