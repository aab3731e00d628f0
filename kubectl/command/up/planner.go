package up

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// A planner computes what an up changes. It has no client and no streams, and it does not modify the stored claim, so planning has no side
// effects.
type planner struct {
	Flags
	mode    mode
	project *project.Project
	// stored is the claim on the cluster. It has no UID if the environment does not exist, or if the cluster was not queried.
	stored *steading.Environment
	// images holds the images that replace builds, by service. It does not contain the images that are not built yet.
	images map[string]string
	// bystanders holds the running services that an up of the whole project leaves unchanged. It is nil if there are none.
	bystanders *unchangedServices
	// largest caps the default amounts that up chooses for spec.size when the flags omit them. It is nil if the tenant's limit is unknown.
	largest *steading.Resources
	// inspect reads an image's configuration from its registry. It is nil if registries must not be queried.
	inspect compose.Inspect
	// amend is [Options.Amend].
	amend func(*steading.Environment)
	// recordsSources is false for a client dry run and for a preview, since no command changes them from a checkout. It is also false
	// for a rebuild, which keeps the existing records.
	recordsSources bool
	// recordsSecretUse is false for a preview, and for a client dry run, whose manifest must not depend on the user's variables.
	recordsSecretUse bool
	// keepsServices is true if the translation is only compared with the stored claim, and is not deployed.
	keepsServices bool
	// groupsVariables is false for a claim that is deployed from git, because users supply the keys of its Secret one by one.
	groupsVariables bool
	// plugin is the version of this plugin.
	plugin string
	// storedSecret is the data of the services' Secret on the cluster. It is nil if the Secret was not read.
	storedSecret map[string][]byte
}

// A translation is the project in the terms of a claim.
type translation struct {
	// stack contains only the selected services.
	stack *compose.Stack
	// selection is nil if up changes the whole project.
	selection *selection
}

// translate converts the project to a stack of the selected services.
func (pl *planner) translate() (translation, error) {
	p, e := pl.project, pl.stored
	stack := compose.NewStack(e.Name)
	switch {
	case p.Compose != nil:
		stack = compose.Translate(p.Compose, compose.Options{
			Tenant: client.TenantOf(e), Name: e.Name, Images: pl.images, Runtime: p.Runtime(), Expose: pl.Expose, Forwarded: pl.Watch || pl.InCI, Inspect: pl.inspect,
			NoOutbound: pl.keepsServices || pl.SecretOnly || pl.blocksOutbound(),
			OwnImages:  pl.Build.OwnImages, Built: slices.DeleteFunc(slices.Collect(maps.Keys(pl.images)), pl.isImageGiven), GroupsVariables: pl.groupsVariables,
		})
	case len(pl.Expose) > 0:
		return translation{}, errors.New("--expose names a service, but there is no compose file")
	}
	if p.DevContainer != nil {
		p.DevContainer.Apply(stack, pl.images[p.Runtime()])
	}
	selected, err := pl.narrow(stack)
	return translation{stack: stack, selection: selected}, err
}

// claim returns a copy of the stored claim with the stack and the command-line flags applied. The other fields are unchanged.
func (pl *planner) claim(t translation) (*steading.Environment, error) {
	e := pl.stored.DeepCopy()
	spec, from := &e.Spec, t.stack.Spec.DeepCopy()
	t.selection.complete(from, *spec)
	if e.Annotations == nil {
		e.Annotations = map[string]string{}
	}
	e.Annotations[names.AnnotationProject] = pl.project.Name
	// Remove the URLs and routes of services that are removed.
	leaves := func(text string) bool {
		name, _, _ := strings.Cut(text, ":")
		called := func(s steading.Service) bool { return s.Name == name }
		return slices.ContainsFunc(spec.Services, called) && !slices.ContainsFunc(from.Services, called)
	}
	spec.Expose.Services = slices.DeleteFunc(spec.Expose.Services, leaves)
	spec.Expose.Routes = slices.DeleteFunc(spec.Expose.Routes, func(r steading.Route) bool { return leaves(r.Service) })
	annotateForRun(e, t.stack)
	spec.Services = from.Services
	spec.Volumes = from.Volumes
	if from.Runtime != nil {
		spec.Runtime = from.Runtime
		spec.Repository = from.Repository
	}
	if len(from.Expose.Services) > 0 {
		spec.Expose.Services = from.Expose.Services
		spec.Expose.Enabled = nil
	}
	spec.Expose.Routes = slices.DeleteFunc(spec.Expose.Routes, func(r steading.Route) bool { return !slices.Contains(spec.Expose.Hosts(), r.Host) })
	if from.Expose.Enabled != nil && e.UID == "" {
		spec.Expose.Enabled = from.Expose.Enabled
	}
	spec.Docker.Enabled = spec.Docker.Enabled || from.Docker.Enabled
	if files := t.stack.BackupFiles; files != nil {
		spec.Backup = withFiles(spec.Backup, *files)
	}
	if from.Size != nil {
		spec.Size = from.Size
	}
	if pl.guessesSize(e) {
		spec.Size = sizeFor(t.selection.sized(spec), pl.largest)
	}
	if err := pl.Settings.Apply(e); err != nil || pl.SecretOnly {
		return e, err
	}
	if pl.amend != nil {
		pl.amend(e)
	}
	return e, checkAddresses(spec, t.stack)
}

// groupedClaim is like [planner.claim], but first groups the variables of the stack's services. A service that would otherwise be unchanged
// keeps its single entries, so that grouping alone never causes a deployment.
func (pl *planner) groupedClaim(t translation) (*steading.Environment, error) {
	e, err := pl.claim(t)
	if err != nil || len(t.stack.Groups) == 0 {
		return e, err
	}
	t.stack.GroupVariables(changedContainers(pl.stored, e), pl.storedSecret)
	return pl.claim(t)
}

// withFiles returns the backup settings with the given value of files, or nil if they are then empty.
func withFiles(stored *steading.EnvironmentBackup, files bool) *steading.EnvironmentBackup {
	if !files && stored.GetSchedule() == "" {
		return nil
	}
	return &steading.EnvironmentBackup{Schedule: stored.GetSchedule(), Files: files}
}

// builds returns the builds of the selected services that have no image yet.
func (pl *planner) builds(t translation) []compose.Build {
	return slices.DeleteFunc(slices.Clone(pl.project.Builds()), func(b compose.Build) bool {
		return pl.images[b.Service]+pl.images[b.Builder] != "" || pl.SecretOnly || !t.selection.needs(b, t.stack)
	})
}

// keepBuiltImages implements --no-build. For each service that would be built, it copies the image from the stored claim into pl.images.
func (pl *planner) keepBuiltImages() error {
	if !pl.Build.Never {
		return nil
	}
	t, err := pl.translate()
	if err != nil {
		return err
	}
	for _, b := range pl.project.Builds() {
		for _, c := range pl.stored.Spec.Containers() {
			if c.Name == t.stack.Names[b.Service] || c.IsRuntime() && b.Service == pl.project.Runtime() {
				pl.images[b.Service] = cmp.Or(pl.images[b.Service], c.Image)
			}
		}
		if pl.images[b.Service] == "" && t.selection.needs(b, t.stack) {
			return fmt.Errorf("%s has no image yet: leave out --no-build, or pass --image %[1]s=IMAGE", b.Service)
		}
	}
	return nil
}

// keepStoredImages keeps each image of the stored claim that does not come from the compose files, unless --image replaces it.
func (pl *planner) keepStoredImages() {
	sources := sourcesOf(pl.stored)
	for service, image := range storedImages(pl.project, pl.stored) {
		if pl.images[service] != "" {
			continue
		}
		pl.images[service] = image
		if stored, err := client.ServiceOf(pl.stored, service); err == nil && sources[stored.Name].ImageGiven {
			pl.Images = append(slices.Clip(pl.Images), service+"="+image)
		}
	}
}
