package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/build"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// chooseBuilder defaults and validates --builder. tenant is an empty object if --registry and --platform were both given, because the
// Tenant is not read in that case.
func (b *Build) chooseBuilder(tenant *steading.Tenant) error {
	if b.Untrusted || b.Builder == "" && b.Registry == "" && tenant.Spec.Builds != nil {
		b.Builder = InCluster
	}
	switch {
	case b.Builder != InCluster:
		return nil
	case b.Registry != "":
		return errors.New("a build in the cluster pushes only to the Tenant's registry: leave out --registry")
	case tenant.Spec.Builds == nil:
		return fmt.Errorf("tenant %s may not build in the cluster: ask an operator to set spec.builds of the Tenant", tenant.Name)
	default:
		return nil
	}
}

// cluster returns the caller's in-cluster builder for an environment. e is the claim as it is about to be written.
func (o *Options) cluster(ctx context.Context, e *steading.Environment) (*build.Cluster, error) {
	c := &build.Cluster{
		Caller: o.Caller, Namespace: e.Namespace, Person: o.Caller.UserName(ctx), Untrusted: o.Build.Untrusted, Timeout: o.Timeout, Log: o.Err,
		WithoutGit: o.InCI, WithoutDocker: o.InCI,
	}
	if c.Person == "" {
		remedy := "pass --builder docker"
		if c.WithoutDocker {
			remedy = "check the job's credential with kubectl auth whoami"
		}
		return nil, errors.New("the API server does not report your user name, and each builder belongs to one user: " + remedy)
	}
	if n := e.Spec.Network; n != nil && n.Isolated {
		c.Network = n
	}
	if e.Spec.ContextRef != nil && !o.onMachine(ctx, e) {
		c.Context = e.Spec.ContextRef
	}
	c.Scope = build.ScopeFor(o.Build.Scope, c.Context, c.Network)
	return c, nil
}

// assign assigns a recipe to the in-cluster builder, if there is one and it can build the recipe.
func (o *Options) assign(to *build.Cluster, registry, project string, r *build.Recipe) error {
	switch {
	case to == nil:
	case r.DevContainer == "":
		r.Image = names.BuilderScope(cmp.Or(names.ServiceImage(project, r.Name), "image")) // Image names have the same format as scopes.
		r.Repository = to.Repository(registry, r.Image)
	case to.Untrusted || o.Build.Builder == InCluster:
		return fmt.Errorf("%s has dev container features, which only docker can build: install them in a Dockerfile, or pass --image %[1]s=IMAGE", r.Name)
	default:
		terminal.Sayf(o.Err, "%s has dev container features, so your local docker builds it", r.Name)
	}
	return nil
}
