package preview

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/lifecycle"
	"github.com/steading-dev/steading/kubectl/command/up"
	"github.com/steading-dev/steading/kubectl/project/build"
)

// close removes the preview, and updates the comment.
func (o *Options) close(ctx context.Context, t *attempt) error {
	c, err := o.connect(ctx)
	if err != nil {
		return err
	}
	e, err := o.lookUp(ctx, c)
	if taken, ok := errors.AsType[nameTakenError](err); ok {
		terminal.Sayf(o.Err, "This pull request has no preview. %s does not belong to it, and stays.", client.NameOf(taken.by))
		o.sweep(ctx, c, taken.by.Namespace)
		return t.write(ctx, func() error { return o.editComment(ctx, "**"+o.title()+"** does not exist.") })
	}
	if err == nil {
		defer o.sweep(ctx, c, e.Namespace)
		o.warnOfOtherAccount(ctx, c, e)
		err = t.write(ctx, func() error {
			// Announce the removal first, because the URLs stop working immediately. Ignore the error: the final edit of the comment
			// reports errors.
			_ = o.editComment(ctx, "**"+o.title()+"** is being removed.")
			return removeOwn(ctx, o.waiting(c), e)
		})
	}
	if errors.Is(err, lifecycle.ErrReplaced) && !errors.Is(err, errSuperseded) { // Start over, which checks the pull request again.
		return o.close(ctx, t)
	}
	text := "**" + o.title() + "** was removed, with its data."
	if err != nil {
		text = "**" + o.title() + "** could not be removed. To try again, run the job again.\n\n" + asCode(err.Error())
	}
	return errors.Join(err, t.write(ctx, func() error { return o.editComment(ctx, text) }))
}

// warnOfOtherAccount warns if the preview belongs to another account, as it does when an owner of the tenant removes CI's preview.
func (o *Options) warnOfOtherAccount(ctx context.Context, c *client.Client, e *steading.Environment) {
	if account := c.Colleague(ctx, e); account != "" {
		terminal.Sayf(o.Err, "Warning: the preview's Secret and builder belong to %s, and stay until a job of that account removes the preview.", account)
	}
}

// editComment updates the preview's comment. It does not comment on a pull request that has never had a preview.
func (o *Options) editComment(ctx context.Context, text string) error {
	return o.Job.SetComment(ctx, forge.Comment{Key: commentKeyOf(o.name()), Text: text, OnlyEdit: true})
}

// A nameTakenError reports that the environment with the preview's name does not belong to the job's pull request.
type nameTakenError struct{ by *steading.Environment }

func (e nameTakenError) Error() string {
	if other := e.by.Annotations[trace.AnnotationPullRequest]; other != "" {
		return fmt.Sprintf("%s is the preview of %s: give this repository's previews another --name", client.NameOf(e.by), other)
	}
	return fmt.Sprintf("%s exists, but does not belong to this pull request: delete it, or choose another --name", client.NameOf(e.by))
}

// lookUp returns the preview's stored Environment, or an empty one without a UID if it does not exist.
func (o *Options) lookUp(ctx context.Context, c *client.Client) (*steading.Environment, error) {
	empty, err := c.NewEnvironment(ctx, o.nameOf(o.Job.Number))
	if errors.Is(err, client.ErrWhichTenant) {
		return nil, fmt.Errorf("this account has several tenants: pass --name TENANT/%s", names.ComposeEnvironment(path.Base(o.Job.Repository)))
	}
	if err != nil {
		return nil, err
	}
	switch e, err := client.Get[steading.Environment](ctx, c, client.RefOf(empty)); {
	case kerrors.IsNotFound(err):
		return empty, nil
	case err != nil:
		return nil, err
	case e.Annotations[trace.AnnotationPullRequest] != o.Job.URL():
		return nil, nameTakenError{e}
	default:
		return e, nil
	}
}

// removeExpired is like [Options.lookUp], but first removes a preview of the same name that has expired or is being deleted. It also frees
// the room of the siblings that are no longer needed.
func (o *Options) removeExpired(ctx context.Context, c *client.Client) (*steading.Environment, error) {
	e, err := o.lookUp(ctx, c)
	if err != nil {
		return nil, err
	}
	o.warnOfSiblings(awaitDeletion(ctx, c, o.sweep(ctx, c, e.Namespace)))
	if e.DeletionTimestamp == nil && e.Status.Phase != steading.EnvironmentExpired {
		return e, nil
	}
	if err := removeOwn(ctx, o.waiting(c), e); err != nil && !errors.Is(err, lifecycle.ErrReplaced) {
		return nil, err
	}
	return o.lookUp(ctx, c)
}

// removeOwn removes the job's own preview, with the builders that it has now.
func removeOwn(ctx context.Context, w applyenv.Writer, e *steading.Environment) error {
	builders, err := build.BuildersOf(ctx, w.Caller, e.Namespace, names.BuilderScope(e.Name))
	return errors.Join(err, remove(ctx, w, e, builders))
}

// remove deletes a preview with its Secrets and its builders, which may exist even if the claim does not. It deletes only the objects that
// the caller has read. If another job has replaced the preview since then, it returns [lifecycle.ErrReplaced] and deletes nothing.
func remove(ctx context.Context, w applyenv.Writer, e *steading.Environment, builders []*steading.Environment) error {
	down := up.Down{Writer: w, Arguments: []string{client.ArgumentFor(e)}, Listed: e, Volumes: true, Yes: true, SkipBackup: true}
	err := down.Run(ctx)
	if errors.Is(err, lifecycle.ErrReplaced) {
		return err
	}
	for _, builder := range builders {
		if failure := w.Caller.DeleteEnvironment(ctx, builder, client.DeleteOptions{}); !kerrors.IsConflict(failure) { // A conflict is a newer builder.
			err = errors.Join(err, failure)
		}
	}
	return err
}

// waiting returns a writer that waits for the result of a change, and prints that result. It omits the progress, which can repeat the cause
// of an earlier failure with a service's output.
func (o *Options) waiting(c *client.Client) applyenv.Writer {
	return applyenv.Writer{Caller: c, Streams: terminal.Streams{Out: o.Err, Err: io.Discard}, Wait: true, Timeout: o.Timeout}
}

// quietly returns a writer that neither waits nor prints.
func quietly(c *client.Client) applyenv.Writer {
	return applyenv.Writer{Caller: c, Streams: terminal.Streams{Out: io.Discard, Err: io.Discard}}
}
