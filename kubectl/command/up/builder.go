package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/build"
)

// chooseBuilder defaults and validates --builder. tenant is an empty object if the Tenant cannot be read.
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
func (ib *imageBuilder) cluster(ctx context.Context, e *steading.Environment) (*build.Cluster, error) {
	c := &build.Cluster{
		Caller: ib.Caller, Namespace: e.Namespace, Person: ib.Caller.UserName(ctx), Untrusted: ib.Build.Untrusted, Timeout: ib.Timeout, Log: ib.Err,
		WithoutGit: ib.InCI, WithoutDocker: ib.InCI,
	}
	if c.Person == "" {
		remedy := "pass --builder docker"
		if c.WithoutDocker {
			remedy = "check the job's credential with kubectl auth whoami"
		}
		return nil, errors.New("the API server does not report your user name, and each builder belongs to one user: " + remedy)
	}
	c.Network = build.NetworkFor(e.Spec.Network)
	if e.Spec.ContextRef != nil && machineOf(ctx, ib.Caller, e, ib.Settings.Context) == nil {
		c.Context = e.Spec.ContextRef
	}
	c.Scope = build.ScopeFor(ib.Build.Scope, c.Context, c.Network)
	return c, nil
}

// assign assigns a recipe to the in-cluster builder, if there is one and it can build the recipe.
func (ib *imageBuilder) assign(to *build.Cluster, registry, project string, r *build.Recipe) error {
	switch {
	case to == nil:
	case r.DevContainer == "":
		r.Image = names.BuilderScope(cmp.Or(names.ServiceImage(project, r.Name), "image")) // Image names have the same format as scopes.
		r.Repository = to.Repository(registry, r.Image)
	case to.Untrusted || ib.Build.Builder == InCluster:
		return fmt.Errorf("%s has dev container features, which only docker can build: install them in a Dockerfile, or pass --image %[1]s=IMAGE", r.Name)
	default:
		terminal.Sayf(ib.Err, "%s has dev container features, so your local docker builds it", r.Name)
	}
	return nil
}
