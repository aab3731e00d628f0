package build

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"golang.org/x/sync/errgroup"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/internal/textfile"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

const imageContextPrefix = "docker-image://"

// A Base is another service's image that a build uses. Exactly one of Context and Reference is set.
type Base struct {
	Recipe

	// Context is the name of the additional build context that refers to the image.
	Context string
	// Reference is the image's name in the Dockerfile.
	Reference string
}

// AddBases recursively adds the images of other services that the recipe is built on. The recipe must come from the build key of the named
// service. The function complete is called with each new recipe, to set its repository.
func (r *Recipe) AddBases(p *compose.Project, service string, complete func(*Recipe) error) error {
	if p == nil || r.Context == "" {
		return nil
	}
	return r.addBases(p, []string{service}, complete)
}

// addBases implements AddBases. chain lists the services that led to the recipe, and ends with the recipe's own service.
func (r *Recipe) addBases(p *compose.Project, chain []string, complete func(*Recipe) error) error {
	for _, base := range r.findBases(p, chain[len(chain)-1]) {
		next := append(slices.Clone(chain), base.Name)
		if slices.Contains(chain, base.Name) {
			return fmt.Errorf("these services are built on each other's images: %s. To break the cycle, change the FROM line, the image name or an additional context of one service",
				strings.Join(next, ", "))
		}
		// Check the base's build arguments here: the compose translation checks only enabled services, and the base's service may be
		// disabled by a profile.
		if variables := names.AddressesIn(strings.Join(base.Settings, " ")); len(variables) > 0 {
			return fmt.Errorf("%s is the base of %s, so its build arguments cannot use %s: move that argument to the build of %[2]s", base.Name, r.Name, variables[0])
		}
		if variables := generatedsecrets.In(base.Settings...); len(variables) > 0 {
			return fmt.Errorf("a build argument of %s uses %s, which is generated only after the build: set the variable under \"environment\"", base.Name, variables[0])
		}
		if err := complete(&base.Recipe); err != nil {
			return err
		}
		if err := base.addBases(p, next, complete); err != nil {
			return err
		}
		r.Bases = append(r.Bases, base)
	}
	return nil
}

func (r *Recipe) findBases(p *compose.Project, service string) (bases []Base) {
	// A base image is used without its service's bind mounts, so the recipe gets no Views and every file of its context affects the tag.
	recipeOf := func(s types.ServiceConfig) Recipe {
		return RecipeOf(compose.Build{Service: s.Name, Config: s.Build}, p)
	}
	// builderOf returns the service that builds an image. As with docker, it finds none if this build sets pull or refers to its own image,
	// so the image comes from the registry.
	builderOf := func(image string) (types.ServiceConfig, bool) {
		all := p.BuildersOf(image)
		if len(all) == 0 || slices.Contains(r.Aids, "--pull") || slices.ContainsFunc(all, func(s types.ServiceConfig) bool { return s.Name == service }) {
			return types.ServiceConfig{}, false
		}
		return all[0], true
	}
	for _, name := range slices.Sorted(maps.Keys(r.Contexts)) {
		if other, ok := strings.CutPrefix(r.Contexts[name], types.ServicePrefix); ok { // compose-go has checked that the other service has a build key.
			bases = append(bases, Base{Recipe: recipeOf(p.AllServices()[other]), Context: name})
		} else if image, ok := strings.CutPrefix(r.Contexts[name], imageContextPrefix); ok {
			if other, found := builderOf(image); found {
				bases = append(bases, Base{Recipe: recipeOf(other), Context: name})
			}
		}
	}
	for _, ref := range referencesIn(r.dockerfileText(), r.arguments()) {
		known := r.Contexts[strings.TrimSuffix(ref.image, ":latest")]+r.Contexts[ref.image] != "" ||
			slices.ContainsFunc(bases, func(b Base) bool { return b.Reference == ref.image })
		if other, found := builderOf(ref.image); found && !known {
			bases = append(bases, Base{Recipe: recipeOf(other), Reference: ref.image})
		}
	}
	return bases
}

// dockerfileText returns the content of the Dockerfile. It returns "" if the context is remote or the file cannot be read. [Recipe.Tag]
// reports the read error.
func (r Recipe) dockerfileText() string {
	if r.Inline != "" || !filepath.IsAbs(r.dockerfile()) {
		return r.Inline
	}
	content, _ := textfile.Read(r.dockerfile())
	return string(content)
}

func (r Recipe) arguments() map[string]string {
	all := map[string]string{}
	for _, setting := range r.Settings {
		if argument, ok := strings.CutPrefix(setting, "--build-arg="); ok {
			name, value, _ := strings.Cut(argument, "=")
			all[name] = value
		}
	}
	return all
}

// onBases builds the recipe's base images, and returns a copy of the recipe that refers to those images in the registry.
func (b *Builder) onBases(ctx context.Context, r Recipe, log io.Writer) (Recipe, error) {
	images := make([]string, len(r.Bases))
	// The group does not cancel on failure, because another build may be waiting for the same base.
	var all errgroup.Group
	for i, base := range r.Bases {
		all.Go(func() (err error) {
			images[i], err = b.image(ctx, base.Recipe)
			return err
		})
	}
	if err := all.Wait(); err != nil {
		return r, err
	}
	for _, base := range r.Bases {
		_, _ = fmt.Fprintf(log, "using the image of service %s for %s\n", base.Name, cmp.Or(base.Reference, base.Context))
	}
	return r.withImages(images), nil
}

// withImages returns a recipe that uses the given image for each base. It rewrites the references in the Dockerfile's text instead of
// adding named contexts. Docker's classic builder does not support named contexts, and BuildKit would also apply a named context to a stage
// of the same name.
func (r Recipe) withImages(images []string) Recipe {
	r.Contexts = maps.Clone(r.Contexts)
	byReference := map[string]string{}
	for i, base := range r.Bases {
		if base.Context != "" {
			r.Contexts[base.Context] = imageContextPrefix + images[i]
		} else {
			byReference[base.Reference] = images[i]
		}
	}
	if len(byReference) == 0 {
		return r
	}
	r.rewritten = r.dockerfileText()
	for _, ref := range slices.Backward(referencesIn(r.rewritten, r.arguments())) {
		if image, found := byReference[ref.image]; found {
			r.rewritten = r.rewritten[:ref.start] + image + r.rewritten[ref.end:]
		}
	}
	return r
}

// writeRewritten puts the rewritten Dockerfile into a directory, with a copy of the ignore file that belongs to the original.
func (r Recipe) writeRewritten(dir string) (path string, _ error) {
	path = filepath.Join(dir, "Dockerfile")
	if ignores, err := os.ReadFile(r.dockerfile() + ".dockerignore"); err == nil {
		if err := os.WriteFile(path+".dockerignore", ignores, 0o600); err != nil { //nolint:gosec // The directory is temporary.
			return "", err
		}
	}
	return path, os.WriteFile(path, []byte(r.rewritten), 0o600)
}
