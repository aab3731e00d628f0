// Package up implements the up, sync and down commands, which run the project in a directory as an environment, sync its files, and stop or
// delete it.
package up

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/specflags"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Options holds the options of the up command.
type Options struct {
	applyenv.Writer
	Files project.Files
	// Project is set instead of Files by a caller that has already read the project. In that case, up does not remember the environment's
	// name for the project's directory.
	Project *project.Project
	// Arguments holds the command-line arguments [NAME] [SERVICE...]. They are split into Name and Services once the project has been read.
	Arguments []string
	// Name is the name of the environment. Default: the project's environment.
	Name string
	// Services lists the services to start, together with their dependencies. Other services are left unchanged. Default: all services.
	Services []string
	// NoDeps leaves out the services that Services depend on.
	NoDeps bool
	// RemoveOrphans also removes the services of compose files that are not read this time.
	RemoveOrphans bool
	Recreate      Recreate
	Abort         Abort
	Settings      specflags.Settings
	Build         Build
	// Images holds the values of --image, as SERVICE=IMAGE. Expose holds the values of --expose, as SERVICE[:PORT].
	Images, Expose []string
	// Pull is the value of --pull. [PullAlways] runs the newest image of each tag. Any non-empty value overrides the services' pull_policy.
	Pull string
	// DataFrom is the environment whose newest backup a new environment starts with.
	DataFrom string
	// SecretOnly writes only the Secrets, for a claim that is in git.
	SecretOnly bool
	// Force changes the environment even if it comes from git or from another project.
	Force bool
	// Watch keeps running after the deployment to send each edit, follow the logs and forward the ports.
	Watch bool
	// NoSync disables file sync. Bind mounts are then translated as in a manifest for git.
	NoSync bool
	// SendIgnored controls whether the files that git ignores are sent. The default is the choice stored on the environment, or else the
	// answer to a prompt.
	SendIgnored *bool
	// Verbose prints the full report, as a dry run does.
	Verbose bool
	// InCI is true if up runs in a CI job that a push triggered, so no user is at the machine.
	InCI bool
	// Amend is an optional hook that modifies the claim after the project and the settings have been applied.
	Amend func(*steading.Environment)
	// Guard is an optional wrapper around the function that writes the Secrets and the claim. It may return an error instead of calling
	// that function.
	Guard func(ctx context.Context, write func() error) error

	// role is set when the target environment is resolved.
	role *role
	// largest caps the default amounts that up chooses for spec.size when the flags omit them. It is nil if the tenant's limit is unknown.
	largest *steading.Resources
	// folder is nil unless files are sent. connection is nil until it is needed.
	folder     *projectFolder
	connection *connection
	// serviceNames maps each service's name in the compose files to its name in the claim.
	serviceNames map[string]string
	// written is the claim that was written, or nil before the write.
	written *steading.Environment
	// watching is true after a watch's first deployment. simulated is true if the cluster has no real pods.
	watching, simulated bool
	// leavesFiles is true for a rebuild that sends no files, because the watch continues to send them concurrently.
	leavesFiles bool
	// keptImages holds the current images of the services that a rebuild does not build, by their names in the compose files.
	keptImages map[string]string
	// selection is nil if up changes the whole project. forRun is true if up was called by the run command, and adds the selected services
	// without starting them.
	selection *selection
	forRun    bool
	// bystanders holds the running services that an up of the whole project leaves unchanged. It is nil if there are none.
	bystanders *unchangedServices
	// restarts are the restarts that this up requests for unchanged services.
	restarts restarts
	// inspect reads an image's configuration from its registry. It is nil if registries must not be queried.
	inspect compose.Inspect
}

// Run reads the project, builds its images, writes its Secrets and its claim, sends its files, and waits until its services run.
func (o *Options) Run(ctx context.Context) error {
	defer func() { o.connection.close() }()
	if o.Project != nil {
		return o.run(ctx, o.Project)
	}
	p, err := o.Files.Read(ctx)
	if err == nil {
		err = o.splitArguments(ctx, p)
	}
	if err == nil {
		err = o.checkAbort(p)
	}
	switch {
	case err != nil:
		return err
	case o.Watch:
		return o.watch(ctx, p)
	default:
		return o.run(ctx, p)
	}
}

func (o *Options) run(ctx context.Context, p *project.Project) error {
	images, err := o.givenImages(p)
	if err != nil {
		return err
	}
	e, err := o.target(ctx, p)
	if err != nil {
		return err
	}
	if err := o.enableProfiles(ctx, p, e); err != nil {
		return err
	}
	if err := o.findUnchangedServices(ctx, p, e); err != nil {
		return err
	}
	o.largest = o.readLargestSize(ctx, e)
	if err := o.copyData(ctx, e); err != nil {
		return err
	}
	o.allowInspection(ctx, p, e)
	o.bind(ctx, p, e)
	o.warnOfUnsentFiles(p, images)
	for service, image := range o.keptImages {
		images[service] = cmp.Or(images[service], image)
	}
	if err := o.keepBuiltImages(p, e, images); err != nil {
		return err
	}
	stack, err := o.translate(p, e, images)
	if err != nil {
		return err
	}
	if err := o.checkShared(p, e, stack); err != nil {
		return err
	}
	applied := e.DeepCopy()
	if err := o.apply(applied, p, stack); err != nil { // Report an invalid flag before building.
		return err
	}
	builds := slices.DeleteFunc(slices.Clone(p.Builds()), func(b compose.Build) bool {
		return images[b.Service]+images[b.Builder] != "" || o.SecretOnly || !o.selection.needs(b, stack)
	})
	if len(builds)+len(stack.Report.With(compose.Refused)) > 0 {
		o.checkImages(ctx, e, stack)
	}
	if err := showReport(o.reportTo(stack.Report), p, stack.Report, o.Verbose || o.IsDryRun()); err != nil {
		return err
	}
	if err := o.sayHowUpDiffers(p, e); err != nil {
		return err
	}
	if err := o.scanFolder(ctx, e, stack); err != nil {
		return err
	}
	if len(builds) > 0 {
		built, err := o.build(ctx, p, applied, builds)
		if err != nil {
			return err
		}
		maps.Copy(images, built)
		shown := stack.Report
		stack, err = o.translate(p, e, images)
		if err != nil {
			return err
		}
		sayFindings(o.reportTo(nil), stack.Report, "environment", shown) // These findings depend on the registry of a built image.
	}
	o.keepUpdates(e, stack)
	if err := o.pinImages(ctx, e, stack); err != nil {
		return err
	}
	return o.deploy(ctx, p, e, stack)
}

// target returns the stored environment. If there is none, it returns an empty environment without a UID.
func (o *Options) target(ctx context.Context, p *project.Project) (*steading.Environment, error) {
	o.role = &role{caller: o.Caller}
	target := project.Target{Project: p.Name, Folder: p.Folder, Name: o.Name, Force: o.Force, GetsSecrets: true, IsMember: o.role.isMember}
	switch {
	case o.DryRun == client.DryRunClient, o.SecretOnly && (o.IsDryRun() || o.Format != ""):
		return target.Empty(ctx, o.Caller)
	case o.SecretOnly:
		return target.ForSecrets(ctx, o.Caller, o.Err)
	}
	e, err := target.ToChange(ctx, o.Caller)
	if err == nil {
		o.Caller.Announce(ctx, o.Err, e)
	}
	return e, err
}

// givenImages returns the images of --image, by service.
func (o *Options) givenImages(p *project.Project) (map[string]string, error) {
	known := p.Services()
	if p.Runtime() != "" {
		known = append(known, p.Runtime())
	}
	slices.Sort(known)
	images := map[string]string{}
	for _, text := range o.Images {
		service, image, _ := strings.Cut(text, "=")
		if image == "" || !slices.Contains(known, service) {
			return nil, terminal.UsageError(fmt.Sprintf("--image %q: write SERVICE=IMAGE, where SERVICE is one of %s", text, strings.Join(slices.Compact(known), ", ")))
		}
		images[service] = image
	}
	return images, nil
}

// isImageGiven reports whether --image names a service.
func (o *Options) isImageGiven(service string) bool {
	return slices.ContainsFunc(o.Images, func(text string) bool { return strings.HasPrefix(text, service+"=") })
}
