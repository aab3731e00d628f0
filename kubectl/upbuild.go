package kubectl

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/distribution/reference"
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/build"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/compose"
)

// building are the flags of up that say where images go, and for which nodes.
type building struct {
	registry  string
	platforms []string
	afresh    bool
}

func (b *building) flags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.BoolVar(&b.afresh, "build", false, "Build also what has not changed, from the newest base images, and also in a dry run")
	f.StringVar(&b.registry, "registry", "", "`PREFIX` to push built images to, such as ghcr.io/acme (default: the Tenant's)")
	f.StringSliceVar(&b.platforms, "platform", nil, "`PLATFORM` to build for, such as linux/arm64 (default: the nodes'; repeatable)")
}

// build returns the image of each build, by service.
func (o *up) build(cmd *cobra.Command, src *source, e *steading.Environment, builds []compose.Build) (map[string]string, error) {
	b := o.building
	if err := o.askTenant(cmd.Context(), &b, e, cmd.ErrOrStderr()); err != nil {
		return nil, fmt.Errorf("%s needs a build, but %w, or pass --image %[1]s=IMAGE", builds[0].Service, err)
	}
	var recipes []build.Recipe
	for _, one := range builds {
		r := build.RecipeOf(one, src.project)
		r.Repository = names.BuiltImage(b.registry, src.name, one.Service)
		if src.features != nil && one.Service == src.runtime {
			r.DevContainer, r.Workspace = src.features.Path, src.features.Workspace
		}
		recipes = append(recipes, r)
	}
	builder := &build.Builder{Platforms: b.platforms, Afresh: b.afresh, Log: cmd.ErrOrStderr()}
	if o.dryRun == dryRunNone || b.afresh {
		return builder.Build(cmd.Context(), recipes)
	}
	say(cmd.ErrOrStderr(), "A dry run builds nothing, so the images may not exist yet: --build pushes them")
	return builder.Tags(cmd.Context(), recipes)
}

var linuxPlatform = regexp.MustCompile(`^linux/[a-z0-9]+(/v[0-9]+)?$`)

// askTenant completes the flags from the Tenant, and checks them.
func (o *up) askTenant(ctx context.Context, b *building, e *steading.Environment, notes io.Writer) error {
	tenant := &steading.Tenant{}
	if b.registry == "" || len(b.platforms) == 0 {
		var err error
		ref := caller.Ref{Resource: caller.Tenants, Namespace: names.SystemNamespace, Name: caller.TenantOf(e)}
		if tenant, err = caller.Get[steading.Tenant](ctx, o.caller, ref); err != nil {
			return fmt.Errorf("the Tenant cannot be read (%w): pass --registry and --platform", err)
		}
	}
	b.registry = strings.TrimSuffix(cmp.Or(b.registry, cmp.Or(tenant.Spec.Registry, &steading.Registry{}).Prefix), "/")
	if b.registry == "" {
		return fmt.Errorf("tenant %s has no registry: ask an operator to set spec.registry of the Tenant, name an allowed one with --registry", caller.TenantOf(e))
	}
	if _, err := reference.ParseNormalizedNamed(b.registry + "/image"); err != nil {
		return fmt.Errorf("%q is no registry: write --registry as host/path in lower case and without https://", b.registry)
	}
	if len(b.platforms) == 0 {
		b.platforms = platformsOf(tenant.Status.Architectures, contextOf(e, o.settings.context))
	}
	if len(b.platforms) == 0 {
		b.platforms = []string{"linux/amd64"}
		say(notes, "The platform does not tell the nodes' architecture, so the images are for linux/amd64: --platform names another")
	}
	if i := slices.IndexFunc(b.platforms, func(p string) bool { return !linuxPlatform.MatchString(p) }); i >= 0 {
		return fmt.Errorf("%q is no platform: write --platform linux/amd64 or linux/arm64", b.platforms[i])
	}
	b.platforms = slices.Compact(slices.Sorted(slices.Values(b.platforms)))
	return nil
}

// contextOf returns where an environment runs or is asked to, or "".
func contextOf(e *steading.Environment, flag string) string {
	return cmp.Or(cmp.Or(e.Status.Context, &steading.PlacedContext{}).Name, flag, cmp.Or(e.Spec.ContextRef, &steading.ContextReference{}).Name)
}

// platformsOf returns those of a context, or of all on which a new environment may land.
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
