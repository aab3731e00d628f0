package preview

import (
	"context"
	"errors"
	"fmt"
	"path"
	"strconv"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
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
	if err == nil {
		err = t.write(ctx, func() error {
			// Announce the removal first, because the URLs stop working immediately. Ignore the error: the final edit of the comment
			// reports errors.
			_ = o.editComment(ctx, "**"+o.title()+"** is being removed.")
			return o.remove(ctx, c, e)
		})
	}
	text := "**" + o.title() + "** was removed, with its data."
	if err != nil {
		text = "**" + o.title() + "** could not be removed, and stays until it expires.\n\n" + asCode(err.Error())
	}
	return errors.Join(err, t.write(ctx, func() error { return o.editComment(ctx, text) }))
}

// editComment updates the preview's comment. It does not comment on a pull request that has never had a preview.
func (o *Options) editComment(ctx context.Context, text string) error {
	return o.Job.SetComment(ctx, forge.Comment{Key: o.commentKey(), Text: text, OnlyEdit: true})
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
		return nil, fmt.Errorf("%s exists, but does not belong to this pull request: delete it, or choose another --name", client.NameOf(e))
	default:
		return e, nil
	}
}

// removeExpired is like [Options.lookUp], but first removes a preview of the same name that has expired or is being deleted. It also removes the
// leftovers of the repository's other previews.
func (o *Options) removeExpired(ctx context.Context, c *client.Client) (*steading.Environment, error) {
	e, err := o.lookUp(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := o.sweep(ctx, c, e.Namespace); err != nil {
		terminal.Say(o.Err, "Warning: cannot delete the leftovers of another preview: "+err.Error())
	}
	if e.DeletionTimestamp == nil && e.Status.Phase != steading.EnvironmentExpired {
		return e, nil
	}
	if err := o.remove(ctx, c, e); err != nil {
		return nil, err
	}
	return o.lookUp(ctx, c)
}

// sweep deletes the claim, the Secret and the builder of each other expired preview of the same repository. It also deletes the builders
// of closed pull requests.
func (o *Options) sweep(ctx context.Context, c *client.Client, namespace string) error {
	all, err := client.List[*steading.Environment](ctx, c, client.Ref{Resource: client.Environments, Namespace: namespace})
	for _, e := range all {
		address := e.Annotations[trace.AnnotationPullRequest]
		number, _ := strconv.Atoi(path.Base(address))
		isSibling := number != o.Job.Number && address == o.Job.URLOf(number) && c.Colleague(ctx, e) == ""
		if isSibling && e.Status.Phase == steading.EnvironmentExpired && e.DeletionTimestamp == nil {
			err = errors.Join(err, o.remove(ctx, c, e))
		}
	}
	return errors.Join(err, o.sweepBuilders(ctx, c, all))
}

// remove deletes a preview with its Secrets and its builder. The Secrets and the builder may exist even if the claim does not.
func (o *Options) remove(ctx context.Context, c *client.Client, e *steading.Environment) error {
	down := up.Down{
		Writer:    applyenv.Writer{Caller: c, Streams: terminal.Streams{Out: o.Err, Err: o.Err}, Wait: true, Timeout: o.Timeout},
		Arguments: []string{client.ArgumentFor(e)}, Volumes: true, Yes: true, SkipBackup: true,
	}
	return errors.Join(build.RemoveBuilders(ctx, c, e.Namespace, names.BuilderScope(e.Name)), down.Run(ctx))
}
