package up

import (
	"context"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/change"
	"github.com/steading-dev/steading/kubectl/enter"
)

// Provide is the up that the command run needs first, for a service that the environment lacks. The services that it adds are stopped.
func Provide(ctx context.Context, w change.Writer, need enter.Need) (*steading.Environment, error) {
	w.Out = w.Err // The standard output is the command's alone.
	o := &Options{Writer: w, Files: need.Files, Services: []string{need.Service}, Build: Build{Afresh: need.Build}, forRun: true}
	if err := o.Run(ctx); err != nil {
		return nil, err
	}
	c := o.connect(o.written)
	err := c.reload(ctx)
	return c.env, err
}
