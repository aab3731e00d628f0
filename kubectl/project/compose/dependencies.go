package compose

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
)

// loadProject is like [cli.ProjectOptions.LoadProject], but checks depends_on itself. compose-go searches for cycles along every path,
// which takes minutes for 40 services that each depend on the previous two.
func loadProject(options *cli.ProjectOptions, ctx context.Context) (*types.Project, error) { //nolint:revive // The signature is that of the method.
	var (
		explicit map[string]types.DependsOnConfig
		failure  error
		checks   bool
	)
	// This is compose-go's only hook between merging the files and checking the project.
	merged := loader.WithUnsupportedAttributesCheck([]loader.UnsupportedAttributePattern{{Path: "services"}}, func(found []loader.UnsupportedAttribute) {
		for _, attribute := range found {
			services, _ := attribute.Value.(map[string]any)
			explicit, failure = takeDependencies(services)
		}
	})
	if err := cli.WithLoadOptions(merged, func(o *loader.Options) { checks = !o.SkipConsistencyCheck })(options); err != nil {
		return nil, err
	}
	p, err := options.LoadProject(ctx)
	if failure != nil {
		return nil, failure
	}
	if err != nil {
		return nil, err
	}
	restoreDependencies(p.Services, explicit)
	restoreDependencies(p.DisabledServices, explicit)
	if checks {
		err = checkDependencies(p)
	}
	return p, err
}

// takeDependencies removes depends_on from the merged services, and returns it by service. If there are too many services, it removes them
// all, so that compose-go does no further work.
func takeDependencies(services map[string]any) (map[string]types.DependsOnConfig, error) {
	if err := checkServiceCount(len(services)); err != nil {
		clear(services)
		return nil, err
	}
	all := map[string]types.DependsOnConfig{}
	for name, value := range services {
		service, _ := value.(map[string]any)
		var dependencies types.DependsOnConfig
		if err := loader.Transform(service["depends_on"], &dependencies); err != nil {
			return nil, fmt.Errorf("services.%s.depends_on: %w", name, err)
		}
		all[name] = dependencies
		delete(service, "depends_on")
	}
	return all, nil
}

// restoreDependencies adds the explicit dependencies, which override those that compose-go has derived from keys such as links.
func restoreDependencies(services types.Services, explicit map[string]types.DependsOnConfig) {
	for name, s := range services {
		if len(explicit[name]) > 0 {
			all := types.DependsOnConfig{}
			maps.Copy(all, s.DependsOn)
			maps.Copy(all, explicit[name])
			s.DependsOn = all
			services[name] = s
		}
	}
}

// checkDependencies returns an error for a dependency that is missing, or for a cycle. It visits each service once.
func checkDependencies(p *types.Project) error {
	checked := map[string]bool{}
	var visit func(path []string, name string) error
	visit = func(path []string, name string) error {
		if i := slices.Index(path, name); i >= 0 {
			return fmt.Errorf("dependency cycle detected: %s -> %s", strings.Join(path[i:], " -> "), name)
		}
		if checked[name] {
			return nil
		}
		checked[name] = true
		dependencies := p.Services[name].DependsOn
		for _, other := range slices.Sorted(maps.Keys(dependencies)) {
			_, enabled := p.Services[other]
			_, disabled := p.DisabledServices[other]
			switch {
			case enabled:
				if err := visit(append(path, name), other); err != nil {
					return err
				}
			case !disabled:
				return fmt.Errorf("service %q depends on undefined service %q: define it, or remove the dependency", name, other)
			case dependencies[other].Required:
				return fmt.Errorf("service %q depends on service %q, which a profile disables: enable the profile, or mark the dependency with \"required: false\"", name, other)
			}
		}
		return nil
	}
	for _, name := range p.ServiceNames() {
		if err := visit(nil, name); err != nil {
			return err
		}
	}
	return nil
}
