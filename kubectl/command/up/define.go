package up

import (
	"context"
	"fmt"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/build"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// Define translates the project's files for the run command, and compares the result with the environment. It implements
// [containercmd.Define].
func Define(ctx context.Context, w applyenv.Writer, need containercmd.Need, s project.Subject) (*containercmd.Definition, error) {
	p, e := s.Project, s.Environment
	if p == nil {
		var err error
		p, err = need.Files.Read(ctx)
		if err != nil && need.Files.Given() {
			return nil, err
		}
	}
	written := writtenName(p, e, need.Service)
	if written == "" || !s.InFolder && !need.Files.Given() {
		return nil, useStoredSettings(w, need, p, e)
	}
	stack, err := translateAsStored(ctx, need, written, p, e)
	if err != nil {
		return nil, err
	}
	c := &comparison{caller: w.Caller, stored: e, stack: stack, objects: map[steading.VariablesFrom]map[string][]byte{}}
	if err := c.check(ctx, need); err != nil {
		return nil, err
	}
	if len(c.unverified) > 0 {
		terminal.Sayf(w.Err, "Note: the command uses the %s from the last \"up\", since you cannot read the Secret to compare them.", strings.Join(c.unverified, ", "))
	}
	return c.definition(ctx, need.Service)
}

// writtenName returns the name that a service of the claim has in the compose files, or "" if it has none. It also returns "" for a dev
// container's runtime, because most of the runtime's settings come from other files.
func writtenName(p *project.Project, e *steading.Environment, service string) string {
	if p == nil || service == names.RuntimeContainer {
		return ""
	}
	for _, name := range p.Services() {
		if found, err := client.ServiceOf(e, name); err == nil && found.Name == service {
			return name
		}
	}
	return ""
}

// useStoredSettings handles a command that runs with the settings of the last up. It rejects -f and --env-file, which would have no effect.
// If the current directory contains the environment's project, it prints a note that the directory's files are not used.
func useStoredSettings(w applyenv.Writer, need containercmd.Need, p *project.Project, e *steading.Environment) error {
	selectsSettings := len(need.Files.Compose.Files)+len(need.Files.Compose.EnvFiles) > 0
	if selectsSettings {
		return fmt.Errorf("the command has not run, since -f and --env-file apply only to a service of the compose files, and %s is not such a service: "+
			"omit these flags, and pass variables with -e", shown(need.Service))
	}
	if p != nil && p.Name == e.Annotations[names.AnnotationProject] {
		terminal.Sayf(w.Err, "Note: the command gets the settings of the last \"up\" of %s, not those of this directory's files and the shell.", client.NameOf(e))
	}
	return nil
}

// translateAsStored translates a service of the compose files and its dependencies like an up that builds nothing, and that syncs files
// only if the last up did.
func translateAsStored(ctx context.Context, need containercmd.Need, service string, p *project.Project, e *steading.Environment) (*compose.Stack, error) {
	flags := Flags{Services: []string{service}, NoDeps: need.NoDeps}
	if err := enableProfiles(ctx, need.Files, flags.Services, p, e); err != nil {
		return nil, err
	}
	p.Compose.Bind(bindingOf(e, p.DevContainer == nil && steading.SyncedVolume(e.Spec.Volumes) != nil))
	inspect := func(image string) (compose.Image, bool) {
		if !compose.InCloudRegistry(image) { // Skip the lookup: the platform can read this image's command itself.
			return compose.Image{}, false
		}
		found, err := build.Inspect(ctx, image)
		return found, err == nil
	}
	pl := &planner{Flags: flags, project: p, stored: e, images: storedImages(p, e), inspect: inspect, keepsServices: true, groupsVariables: true}
	t, err := pl.translate()
	if err != nil {
		return nil, err
	}
	for _, f := range t.stack.Report.With(compose.Refused) {
		if f.Service != "" && f.Service != p.Runtime() {
			return nil, fmt.Errorf("the command has not run, since the key %s of service %s is refused: %s", f.Key, f.Service, f.Text)
		}
	}
	return t.stack, nil
}

// storedImages returns the images of a claim that do not come from the compose files, by service.
func storedImages(p *project.Project, e *steading.Environment) map[string]string {
	images, sources := map[string]string{}, sourcesOf(e)
	for _, name := range p.Compose.ServiceNames() {
		if stored, err := client.ServiceOf(e, name); err == nil && stored.Image != "" && keepsImage(p, name, stored.Image, sources[stored.Name]) {
			images[name] = stored.Image
		}
	}
	return images
}

// keepsImage reports whether to use the image in the stored claim instead of the image in the compose files. That is the case if up:
//   - built the image,
//   - received the image from --image, or
//   - added the service's bind mounts to the image that the compose files name.
func keepsImage(p *project.Project, service, stored string, s source) bool {
	if p.Compose.BuildOf(service) != nil || s.ImageGiven {
		return true
	}
	base := baseImageOf(p, service)
	if len(s.Files) == 0 { // Without a source record, only check whether up replaced the image.
		return base != "" && stored != base && !strings.HasPrefix(stored, base+"@")
	}
	return base != "" && base == s.BaseImage
}
