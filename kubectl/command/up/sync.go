package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// Sync holds the options of the sync command.
type Sync struct {
	applyenv.Writer
	Files project.Files
	// Name is the name of the environment. Default: the project's environment.
	Name string
	// SendIgnored controls whether the files that git ignores are sent. The default is the choice stored on the environment.
	SendIgnored *bool
	// Overwrite also sends the files that have changed only in the environment.
	Overwrite bool
	// Back fetches files instead of sending them. If Paths is set, only files at or below those paths are fetched. Yes confirms the changes
	// to Paths without a prompt, but never confirms a deletion.
	Back, Yes bool
	Paths     []string
	// Force acts on the environment even if it comes from git or from another project.
	Force bool
}

// Run sends the local changes once, or with Back fetches the changes from the environment.
func (o *Sync) Run(ctx context.Context) error {
	if !o.Back && (len(o.Paths) > 0 || o.Yes) {
		return terminal.UsageError("paths and --yes require --back: without it, sync sends all changed files")
	}
	p, err := o.Files.Read(ctx)
	if err != nil {
		return err
	}
	e, err := project.Target{Project: p.Name, Folder: p.Folder, Name: o.Name, Force: o.Force}.ToChange(ctx, o.Caller)
	if o.Back && o.Name != "" && len(o.Paths) == 0 && (err != nil || e.UID == "") {
		return fmt.Errorf("%w\nIf %s is a path, write: kubectl steading sync --back -- %[2]s", cmp.Or(err, fmt.Errorf("there is no environment %s", o.Name)), o.Name)
	}
	if err != nil {
		return err
	}
	sync, err := syncOf(p, e, o.Err)
	if err != nil {
		return err
	}
	o.Caller.Announce(ctx, o.Err, e)
	c := &connection{Writer: o.Writer, env: e}
	defer c.close()
	if err := c.start(ctx); err != nil {
		return err
	}
	if f := newFolder(sync, e, o.SendIgnored); o.Back {
		err = o.fetch(ctx, c, f)
	} else {
		err = o.send(ctx, c, f)
	}
	if errors.Is(err, errNoReceiver) {
		return fmt.Errorf("%w: run kubectl steading why %s", err, client.NameOf(e))
	}
	return err
}

// syncOf returns the sync configuration of a project for a running environment. It prints the rules of develop.watch that do not work as
// under docker.
func syncOf(p *project.Project, e *steading.Environment, notes io.Writer) (*compose.Sync, error) {
	switch name := client.NameOf(e); {
	case e.UID == "":
		return nil, fmt.Errorf("there is no environment %s: run kubectl steading up", name)
	case p.DevContainer != nil:
		return nil, errors.New("a dev container uses a clone or a copy of the project, and cannot be synced: edit its files with kubectl steading code")
	case steading.SyncedVolume(e.Spec.Volumes) == nil && hasUnsyncedFiles(e):
		return nil, fmt.Errorf("%s was deployed without sync: run kubectl steading up to deploy your edits, or up --watch to start syncing", name)
	case steading.SyncedVolume(e.Spec.Volumes) == nil:
		return nil, fmt.Errorf("%s has no copy of the project directory: give a service a bind mount or develop.watch, and run kubectl steading up", name)
	case e.Spec.State != steading.StateRunning:
		return nil, fmt.Errorf("%s is stopped: run kubectl steading up, which sends the files too", name)
	}
	p.Compose.Bind(bindingOf(e, true))
	stack := compose.Translate(p.Compose, compose.Options{Tenant: client.TenantOf(e), Name: e.Name})
	for _, refused := range stack.Report.With(compose.Refused) {
		if slices.Contains([]string{"x-steading", "develop"}, refused.Key) { // Fail, so that a typo does not silently disable an ignore list.
			return nil, fmt.Errorf("the key %s is refused: %s", refused.Key, refused.Text)
		}
	}
	sayFindings(notes, stack.Report, "develop", nil)
	if stack.Sync == nil {
		return nil, errors.New("no service of the compose file mounts the project directory: check -f and --profile")
	}
	return stack.Sync, nil
}

func (o *Sync) send(ctx context.Context, c *connection, f *projectFolder) error {
	changes, err := f.scanBothSides(ctx, c)
	if err != nil {
		return err
	}
	if err := f.checkFits(c.env); err != nil {
		return err
	}
	if f.answer != c.env.Annotations[names.AnnotationSendIgnored] {
		if err := errors.Join(c.annotate(ctx, map[string]*string{names.AnnotationSendIgnored: &f.answer}), f.showLeftOut(o.Streams)); err != nil {
			return err
		}
	}
	var again []string
	for _, change := range changes {
		if o.Overwrite && !change.New {
			again = append(again, change.Path)
		}
	}
	r, err := f.deliver(ctx, c, again)
	if err != nil {
		return err
	}
	if len(r.Sent)+len(r.Removed)+len(r.Failed) == 0 {
		terminal.Say(o.Err, "Nothing to send")
	}
	err = f.react(ctx, c, r, nil)
	f.printRemoteChanges(c, r.Spared(changes))
	if err == nil && len(r.Failed) > 0 {
		return terminal.Exit(1)
	}
	return err
}

// checkFits returns an error if the files do not fit on the synced volume.
func (f *projectFolder) checkFits(e *steading.Environment) error {
	v := steading.SyncedVolume(e.Spec.Volumes)
	if v == nil {
		return fmt.Errorf("%s no longer has a copy of the project directory: run kubectl steading up", client.NameOf(e))
	}
	if size := cmp.Or(v.Size, steading.DefaultVolumeSize); f.tree.Bytes > size.Quantity().Value() {
		return fmt.Errorf("nothing was sent: the project's files take %s, most of it in %s, but their volume has only %s. "+
			"Exclude some with x-steading.ignore at the top of the compose file, or run \"up\" to get a larger volume", terminal.Bytes(f.tree.Bytes), f.tree.Largest(f.Plan), size)
	}
	return nil
}
