package up

import (
	"context"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/project"
)

// An inputReader reads the inputs of a [planner] from the project's files and from the cluster. It writes to neither.
type inputReader struct {
	*Options
	mode mode
	role *role
}

// read returns the planner for a project. It may enable more profiles of p, and it binds p to the environment's volumes.
func (r *inputReader) read(ctx context.Context, p *project.Project) (*planner, error) {
	images, err := r.givenImages(p)
	if err != nil {
		return nil, err
	}
	stored, err := r.target(ctx, p)
	if err != nil {
		return nil, err
	}
	return r.readFor(ctx, p, stored, images)
}

// readFor is like [inputReader.read], for a caller that already has the claim to change and the images of --image.
func (r *inputReader) readFor(ctx context.Context, p *project.Project, stored *steading.Environment, images map[string]string) (*planner, error) {
	if err := enableProfiles(ctx, r.Files, r.Services, p, stored); err != nil {
		return nil, err
	}
	machine := machineOf(ctx, r.Caller, stored, r.Settings.Context)
	if err := r.checkMachine(machine, p); err != nil {
		return nil, err
	}
	bystanders, err := r.findUnchangedServices(ctx, p, stored)
	if err != nil {
		return nil, err
	}
	largest := withinMachine(r.readLargestSize(ctx, stored), machine)
	if err := r.copyData(ctx, stored); err != nil {
		return nil, err
	}
	flags := r.Flags
	flags.Settings, err = r.readNetwork(ctx, stored)
	if err != nil {
		return nil, err
	}
	inspect := r.inspector(ctx)
	if p.DevContainer != nil {
		p.DevContainer.Inspect = inspect
		p.DevContainer.OnMachine = machine != nil
	}
	r.bind(ctx, p, stored)
	return &planner{
		Flags: flags, mode: r.mode, project: p, stored: stored, images: images, bystanders: bystanders, largest: largest, inspect: inspect, amend: r.Amend,
		plugin:           r.Caller.PluginVersion,
		groupsVariables:  !r.forGit() && !r.SecretOnly,
		recordsSources:   r.DryRun != client.DryRunClient && r.Project == nil && !r.mode.inWatch(),
		recordsSecretUse: r.DryRun != client.DryRunClient && r.Project == nil,
	}, nil
}

// target returns the stored environment. If there is none, it returns an empty environment without a UID.
func (r *inputReader) target(ctx context.Context, p *project.Project) (*steading.Environment, error) {
	target := project.Target{Project: p.Name, Folder: p.Folder, Name: r.Name, Force: r.Force, GetsSecrets: true, IsMember: r.role.isMember}
	switch {
	case r.DryRun == client.DryRunClient, r.SecretOnly && (r.IsDryRun() || r.Format != ""):
		return target.Empty(ctx, r.Caller)
	case r.SecretOnly:
		return target.ForSecrets(ctx, r.Caller, r.Err)
	}
	e, err := target.ToChange(ctx, r.Caller)
	if err != nil {
		return e, err
	}
	r.Caller.AnnouncePerson(ctx, r.Err, e)
	if !r.setsExpiry(e) {
		r.Caller.WarnOfExpiry(ctx, e)
	}
	return e, nil
}

// setsExpiry reports whether this run changes when the environment expires, as every job of a preview does.
func (f *Flags) setsExpiry(stored *steading.Environment) bool {
	after := steading.Period(f.Settings.ExpireAfter)
	return f.InCI || after != "" && after.Duration() != stored.Spec.ExpireAfter.Duration()
}

// bind configures how the project's bind mounts are translated for this environment.
func (r *inputReader) bind(ctx context.Context, p *project.Project, e *steading.Environment) {
	if p.Compose == nil {
		return
	}
	binding := bindingOf(e, r.syncs(p, e))
	if from := e.Spec.From; e.UID == "" && from != nil && r.DryRun != client.DryRunClient { // Restored data uses the volume names of the source environment.
		if source, err := client.Get[steading.Environment](ctx, r.Caller, client.Ref{Resource: client.Environments, Namespace: e.Namespace, Name: from.Environment}); err == nil {
			binding.Volumes, binding.Unsynced = volumesOf(source), unsyncedPathsOf(source)
		}
	}
	p.Compose.Bind(binding)
}
