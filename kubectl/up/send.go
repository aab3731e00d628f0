package up

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/client-go/util/retry"

	"github.com/steading-dev/steading/agent/filesync"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/containercmd"
	"github.com/steading-dev/steading/kubectl/power"
	"github.com/steading-dev/steading/kubectl/syncdir"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// send runs one sync round with the result of the last scan, and prints what was sent.
func (f *projectFolder) send(ctx context.Context, c *connection, o syncdir.SendOptions) (syncdir.Result, error) {
	began := time.Now()
	o.Progress = c.Err
	r, err := f.Send(ctx, c.client, f.tree, o)
	f.tree = r.Tree
	if err != nil {
		c.close()
		return r, fmt.Errorf("cannot send the project's files: %w", err)
	}
	var done []string
	if len(r.Sent) > 0 {
		done = append(done, fmt.Sprintf("sent %s (%s)", f.count(r.Sent), terminal.Bytes(r.Bytes)))
	}
	if len(r.Removed) > 0 {
		done = append(done, "removed "+f.count(r.Removed))
	}
	if line := strings.Join(done, ", "); line != "" {
		terminal.Sayf(c.Err, "%s%s in %.1fs", strings.ToUpper(line[:1]), line[1:], time.Since(began).Seconds())
	}
	for _, name := range r.Conflicts {
		terminal.Say(c.Err, "Warning: "+f.explainConflict(name))
	}
	for _, name := range slices.Sorted(maps.Keys(r.Failed)) {
		if !f.failed[name] {
			terminal.Sayf(c.Err, "Warning: %s was not sent: %v", f.Shown(name), r.Failed[name])
		}
	}
	f.delivered = r.Tree
	f.failed = map[string]bool{}
	for name := range r.Failed {
		f.failed[name] = true
	}
	return r, nil
}

// explainConflict returns a warning about a file in the environment that was renamed because of a conflict.
//
// Symbolic links get a longer explanation. Docker writes to the target of a link in a service's container, but the sync pod cannot, because
// it mounts only the synced volume.
func (f *projectFolder) explainConflict(renamed string) string {
	if original, _, _ := strings.Cut(renamed, filesync.ConflictSuffix); f.tree.HasFolder(original) {
		return fmt.Sprintf("%s is a local directory, but was a symbolic link or a file in the environment. That link or file was renamed to %s. "+
			"Files are never synced through a link: to sync them to the link's destination, make the destination the target of its own develop.watch rule or bind mount, "+
			"and ignore the directory in the current rule.", f.Shown(original), f.Shown(renamed))
	}
	return fmt.Sprintf("a file was also changed in the environment. That version is saved in the environment as %s.", f.Shown(renamed))
}

// count returns the display paths of up to three files, or else the number of files.
func (f *projectFolder) count(paths []string) string {
	var shown []string
	for _, name := range paths[:min(len(paths), 4)] {
		shown = append(shown, f.Shown(name))
	}
	if len(paths) > 3 {
		return fmt.Sprintf("%d files", len(paths))
	}
	return strings.Join(slices.Compact(slices.Sorted(slices.Values(shown))), ", ")
}

// deliver waits for a connection to the sync pod, and sends the files. It also sends the given paths, even if they are unchanged locally.
func (f *projectFolder) deliver(ctx context.Context, c *connection, again []string) (r syncdir.Result, err error) {
	err = c.attempt(ctx, func() (err error) {
		r, err = f.send(ctx, c, syncdir.SendOptions{Again: again})
		return err
	})
	return r, err
}

// writeAndSend writes the claim and sends the files. It sends the files first if the synced volume already exists, and otherwise after the
// write.
func (o *Options) writeAndSend(ctx context.Context, stored, e *steading.Environment, secretReplaced bool) error {
	sent, err := o.sendFirst(ctx, stored, e)
	if err != nil {
		return err
	}
	verb, err := o.write(ctx, stored, e, false)
	if err != nil {
		return err
	}
	o.written = e
	if verb == "unchanged" && len(power.StartingAll(stored)) != len(power.StartingAll(e)) { // Starting a stopped service also counts as a change.
		verb = "configured"
	}
	if verb == "unchanged" && len(o.restarts.containers) > 0 {
		verb = "configured"
	}
	if secretReplaced && verb == "unchanged" {
		verb = "configured"
		terminal.Say(o.Err, "A value in the environment's Secret has changed. The services that use it will restart shortly; up does not wait for them.")
	}
	if stored.Status.Power == steading.PowerRunning {
		sayRestarts(o.Err, stored, e)
		power.SayFollowers(o.Err, e, changedContainers(stored, e))
	}
	if err := o.Report(e, verb); err != nil || sent {
		return err
	}
	return o.sendAfter(ctx, e)
}

// sendFirst sends the files before the claim is written, so that a new pod never runs the old files. It does so only if the environment
// already has the synced volume. It updates the mount revisions in e, and reports whether the files are in place.
func (o *Options) sendFirst(ctx context.Context, stored, e *steading.Environment) (bool, error) {
	had, has := steading.SyncedVolume(stored.Spec.Volumes), steading.SyncedVolume(e.Spec.Volumes)
	if o.leavesFiles {
		return true, nil
	}
	if o.folder == nil || had == nil || has == nil || *had != *has || stored.AwaitsRestore() {
		return false, nil
	}
	c := o.connect(stored)
	if err := c.start(ctx); err != nil {
		return false, err
	}
	r, sent, err := o.deliver(ctx, c)
	if sent {
		revise(&e.Spec, r.Revisions)
	}
	return sent, err
}

// sendAfter sends the files after the claim has been written. The services wait for the files.
func (o *Options) sendAfter(ctx context.Context, e *steading.Environment) error {
	if o.folder == nil || steading.SyncedVolume(e.Spec.Volumes) == nil {
		return nil
	}
	c := o.connect(e)
	r, sent, err := o.deliver(ctx, c)
	if !sent {
		if err == nil && !o.Wait && !o.simulated {
			err = fmt.Errorf("%w, so none were sent: run kubectl steading why %s", errNoReceiver, client.NameOf(e))
		}
		return err
	}
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		if err := c.reload(ctx); err != nil || !revise(&c.env.Spec, r.Revisions) {
			return err
		}
		return c.Caller.Patch(ctx, client.RefOf(e), map[string]any{
			"metadata": map[string]any{"resourceVersion": c.env.ResourceVersion}, "spec": map[string]any{"services": c.env.Spec.Services},
		})
	})
}

// deliver scans and sends the files, and reports whether they were sent. An environment that does not start is not an error here, because
// the wait for the services explains the cause.
func (o *Options) deliver(ctx context.Context, c *connection) (r syncdir.Result, sent bool, _ error) {
	if o.simulated {
		return r, false, nil
	}
	err := o.folder.scan(ctx) // Scan again, because a build may have taken minutes.
	if err == nil {
		r, err = o.folder.deliver(ctx, c, nil)
	}
	o.simulated = containercmd.Simulated(err)
	if o.simulated {
		terminal.Say(o.Err, "This cluster only simulates pods, so no files are sent")
	}
	if o.simulated || errors.Is(err, errNoReceiver) {
		return r, false, nil
	}
	return r, err == nil, err
}

// connect returns the command's single, shared connection.
func (o *Options) connect(e *steading.Environment) *connection {
	if o.connection == nil {
		o.connection = &connection{Writer: o.Writer}
	}
	o.connection.env = e
	return o.connection
}
