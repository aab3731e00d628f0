package client

import (
	"context"
	"io"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
)

// AnnouncePlacement prints the context of a new environment, unless the environment's tenant has no Context.
func (c *Client) AnnouncePlacement(ctx context.Context, to io.Writer, e *steading.Environment) {
	placed := e.Status.Context
	if placed == nil {
		return
	}
	if placed.Name == steading.PlatformContext {
		if own, _ := List[steading.Context](ctx, c, Ref{Resource: Contexts, Namespace: e.Namespace}); len(own) == 0 { // The line is optional.
			return
		}
	}
	display.Sayf(to, "%s is placed on context %s.", NameOf(e), placed.Name)
}
