// Package up runs the project of a folder as an environment, sends its files, and stops or deletes it again: the commands up,
// sync and down.
package up

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/change"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/settings"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Options are those of the command up.
type Options struct {
	change.Writer
	Files project.Files
	// Project is used in place of Files, by a caller that has read them. Its folder remembers no name.
	Project *project.Project
	// Arguments are [NAME] [SERVICE...], and set Name and Services once the project is read.
	Arguments []string
	// Name of the environment. Default: that of the project.
	Name string
	// Services are brought up with those that they depend on, and the others stay as they are. Default: all.
	Services []string
	// NoDeps leaves out the services that Services depend on.
	NoDeps bool
	// RemoveOrphans also removes the services of compose files that are not read this time.
	RemoveOrphans bool
	Recreate      Recreate
	Abort         Abort
	Settings      settings.Settings
	Build         Build
	// Images are SERVICE=IMAGE, and Expose SERVICE[:PORT].
	Images, Expose []string
	// Pull is [PullAlways] to run the newest image of each tag. Any other word overrides the services' pull_policy. Default: that holds.
	Pull string
	// DataFrom is the environment whose newest backup a new environment starts with.
	DataFrom string
	// SecretOnly writes only the Secrets, for a claim that is in git.
	SecretOnly bool
	// Force changes the environment even if it comes from git or from another project.
	Force bool
	// Watch goes on to send each edit, to follow the logs and to forward the ports.
	Watch bool
	// NoSync sends no folder: bind mounts become what they are in a manifest for git.
	NoSync bool
	// SendIgnored says whether what git ignores is sent. Default: as the environment remembers, or after a question.
	SendIgnored *bool
	// Verbose prints the full report, as a dry run does.
	Verbose bool
	// InCI is true if a push has started this, and nobody sits at this computer.
	InCI bool
	// Amend changes the claim after the project and the settings have. Optional.
	Amend func(*steading.Environment)
	// Guard calls the function that writes the Secrets and the claim, or refuses to. Optional.
	Guard func(ctx context.Context, write func() error) error

	// role is set with the target.
	role *role
	// largest bounds the amounts of a size that the settings leave open. It is nil if it is not known.
	largest *steading.Resources
	// folder is nil unless files are sent, and connection until it is needed.
	folder     *projectFolder
	connection *connection
	// serviceNames has each service's name in the claim.
	serviceNames map[string]string
	// written is the claim, once it has been.
	written *steading.Environment
	// watching is true after a watch's first deployment, and simulated if the cluster has no real pods.
	watching, simulated bool
	// leavesFiles is for a rebuild, beside which the watch goes on sending.
	leavesFiles bool
	// selection is nil unless services are named. ForRun adds them without starting them.
	selection *selection
	forRun    bool
	// bystanders is nil if there are none.
	bystanders *bystanders
	// restarts are those that this up requests although the services are unchanged.
	restarts restarts
	// inspect is nil if no registry may be asked.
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
	if err := o.findBystanders(ctx, p, e); err != nil {
		return err
	}
	o.largest = o.askLargestSize(ctx, e)
	if err := o.copyData(ctx, e); err != nil {
		return err
	}
	o.allowInspection(ctx, p, e)
	o.bind(ctx, p, e)
	o.warnOfUnsentFiles(p, images)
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
	if err := o.apply(applied, p, stack); err != nil { // A wrong flag should not cost a build.
		return err
	}
	builds := slices.DeleteFunc(slices.Clone(p.Builds()), func(b compose.Build) bool {
		return images[b.Service]+images[b.Builder] != "" || o.SecretOnly || !o.selection.needs(b, stack)
	})
	if len(builds)+len(stack.Report.With(compose.Refused)) > 0 {
		o.askAboutImages(ctx, e, stack)
	}
	if err := showReport(o.reportTo(stack.Report), p, stack.Report, o.Verbose || o.IsDryRun()); err != nil {
		return err
	}
	if err := o.sayHowUpDiffers(p, e); err != nil {
		return err
	}
	if err := o.survey(ctx, e, stack); err != nil {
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
		sayFindings(o.reportTo(nil), stack.Report, "environment", shown) // These depend on the registry of a built image.
	}
	o.keepUpdates(e, stack)
	if err := o.pinImages(ctx, e, stack); err != nil {
		return err
	}
	return o.deploy(ctx, p, e, stack)
}

// target returns the environment as it is stored, or an empty one without a UID.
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
			return nil, terminal.UsageError(fmt.Sprintf("--image %q: write SERVICE=IMAGE, for one of %s", text, strings.Join(slices.Compact(known), ", ")))
		}
		images[service] = image
	}
	return images, nil
}
