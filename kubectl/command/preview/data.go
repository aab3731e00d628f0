package preview

import (
	"context"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/datagaps"
)

// dataGaps returns the lines that describe what the preview has not received from its seed. It ignores errors, because the job's log has
// the same text.
func (o *Options) dataGaps(ctx context.Context, c *client.Client) []string {
	if o.DataFrom == "" {
		return nil
	}
	e, err := o.lookUp(ctx, c)
	if err != nil {
		return nil
	}
	return datagaps.Lines(datagaps.Of(datagaps.WithoutOutput(e)))
}
