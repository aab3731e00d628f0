package up

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/distribution/reference"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/build"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// Build configures where built images are pushed, and which platforms they are built for.
type Build struct {
	// Registry is a prefix such as ghcr.io/acme. Default: the Tenant's.
	Registry string
	// Platforms lists the platforms to build for. Default: the platforms of the nodes.
	Platforms []string
	// Afresh rebuilds images even if they are unchanged, and even in a dry run.
	Afresh bool
	// NoCache rebuilds images even if they are unchanged, without the build cache.
	NoCache bool
	// Never skips all builds, and keeps the environment's current images.
	Never bool
	// Builder is [InCluster] or [ByDocker]. Default: the cluster, if the Tenant allows that and no registry is named.
	Builder string
	// Scope selects a separate builder of the caller, with its own cache and repositories.
	Scope string
	// Untrusted is true if the builds must get no secrets and no SSH agents, and must never run on the local machine.
	Untrusted bool
	// OwnImages is true if the images are used only by this environment, so that their build arguments may use its URLs.
	OwnImages bool

	// publicPrefix is the Tenant's registry prefix if the Tenant marks it as public.
	publicPrefix string
}

// The values of --builder.
const (
	InCluster = "cluster"
	ByDocker  = "docker"
)

// An imageBuilder builds a project's images, in the cluster or with docker.
type imageBuilder struct {
	applyenv.Writer
	Flags
}

// build returns the image of each build, by service.
func (ib *imageBuilder) build(ctx context.Context, p *project.Project, e *steading.Environment, builds []compose.Build) (map[string]string, error) {
	b := ib.Build
	if err := ib.applyTenantDefaults(ctx, &b, e); err != nil {
		purpose := ""
		if len(builds[0].Copies) > 0 {
			purpose = " that copies this directory's files into its image"
		}
		return nil, fmt.Errorf("%s needs a build%s, but %w. To skip the build, pass --image %[1]s=IMAGE", builds[0].Service, purpose, err)
	}
	if err := ib.resolveAddresses(ctx, p, e, builds, b.Registry); err != nil {
		return nil, err
	}
	builder := &build.Builder{Platforms: b.Platforms, Afresh: b.Afresh, Watched: ib.Watch, PublicPrefix: b.publicPrefix, Log: ib.Err}
	if b.Builder == InCluster {
		var err error
		builder.Cluster, err = ib.cluster(ctx, e)
		if err != nil {
			return nil, err
		}
		builder.Cluster.Registry = b.Registry
	}
	complete := func(r *build.Recipe) error {
		r.Repository = names.BuiltImage(b.Registry, p.Name, r.Name)
		if b.NoCache {
			r.Always = true
			r.Aids = append(r.Aids, "--no-cache")
		}
		return ib.assign(builder.Cluster, b.Registry, p.Name, r)
	}
	var recipes []build.Recipe
	for _, one := range builds {
		r := build.RecipeOf(one, p.Compose)
		if p.DevContainer != nil && p.DevContainer.HasFeatures() && one.Service == p.Runtime() {
			r.DevContainer = p.DevContainer.Path
			r.Workspace = p.DevContainer.Workspace
		}
		if err := complete(&r); err != nil {
			return nil, err
		}
		if err := r.AddBases(p.Compose, cmp.Or(one.Builder, one.Service), complete); err != nil {
			return nil, err
		}
		if r.DevContainer != "" && len(r.Bases) > 0 {
			terminal.Sayf(ib.Err, "Warning: %s has dev container features, so the devcontainer CLI builds it, and does not use the image that \"up\" builds for %s", r.Name, r.Bases[0].Name)
			r.Bases = nil
		}
		recipes = append(recipes, r)
	}
	if !ib.IsDryRun() || b.Afresh {
		return builder.Build(ctx, recipes)
	}
	terminal.Say(ib.Err, "A dry run builds nothing, so the images may not exist yet: pass --build to build and push them")
	return builder.Tags(ctx, recipes)
}

var linuxPlatform = regexp.MustCompile(`^linux/[a-z0-9]+(/v[0-9]+)?$`)

// applyTenantDefaults fills in the unset build options from the Tenant, and validates them.
func (ib *imageBuilder) applyTenantDefaults(ctx context.Context, b *Build, e *steading.Environment) error {
	tenant, err := client.Get[steading.Tenant](ctx, ib.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace, Name: client.TenantOf(e)})
	if err != nil && (b.Registry == "" || len(b.Platforms) == 0) {
		return fmt.Errorf("the Tenant cannot be read (%w): pass --registry and --platform", err)
	}
	if err != nil {
		tenant = &steading.Tenant{}
	}
	if err := b.chooseBuilder(tenant); err != nil {
		return err
	}
	if own := tenant.Spec.Registry; own != nil && own.Public {
		b.publicPrefix = own.Prefix
	}
	b.Registry = strings.TrimSuffix(cmp.Or(b.Registry, cmp.Or(tenant.Spec.Registry, &steading.Registry{}).Prefix), "/")
	if b.Registry == "" {
		return fmt.Errorf("tenant %s has no registry: ask an operator to set spec.registry of the Tenant, or choose an allowed registry with --registry", client.TenantOf(e))
	}
	if _, err := reference.ParseNormalizedNamed(b.Registry + "/image"); err != nil {
		return fmt.Errorf("%q is not a valid registry: write --registry as host/path in lower case and without https://", b.Registry)
	}
	if len(b.Platforms) == 0 {
		b.Platforms = platformsOf(tenant.Status.Architectures, contextOf(e, ib.Settings.Context))
	}
	if len(b.Platforms) == 0 {
		b.Platforms = []string{"linux/amd64"}
		terminal.Say(ib.Err, "The platform does not report the nodes' architecture, so the images are built for linux/amd64: pass --platform to override")
	}
	if i := slices.IndexFunc(b.Platforms, func(p string) bool { return !linuxPlatform.MatchString(p) }); i >= 0 {
		return fmt.Errorf("%q is not a valid platform: write --platform linux/amd64 or linux/arm64", b.Platforms[i])
	}
	b.Platforms = slices.Compact(slices.Sorted(slices.Values(b.Platforms)))
	return nil
}

// contextOf returns the context on which an environment runs or is requested to run, or "".
func contextOf(e *steading.Environment, flag string) string {
	return cmp.Or(cmp.Or(e.Status.Context, &steading.PlacedContext{}).Name, flag, cmp.Or(e.Spec.ContextRef, &steading.ContextReference{}).Name)
}

// platformsOf returns the image platforms, such as linux/amd64, of the named context. If the name is empty, it returns the image platforms
// of all contexts on which a new environment may be placed.
func platformsOf(known []steading.ContextArchitectures, on string) []string {
	var all []string
	for _, c := range known {
		if c.Context == on || on == "" && (c.Context != steading.PlatformContext || len(known) == 1) {
			for _, name := range c.Names {
				all = append(all, "linux/"+name)
			}
		}
	}
	return all
}
