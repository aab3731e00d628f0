package preview

import (
	"context"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/login"
)

// connect returns the client for the platform. With an invitation it signs in for this job only, and keeps the session in memory.
func (o *Options) connect(ctx context.Context) (*client.Client, error) {
	if o.Invitation == "" {
		return o.Caller, nil
	}
	if o.connected != nil {
		return o.connected, nil
	}
	job, err := login.BeginJob(ctx, o.Invitation, o.Err)
	if err != nil {
		return nil, err
	}
	o.connected = job.Caller
	o.signOut = func() {
		if err := job.End(ctx); err != nil {
			terminal.Say(o.Err, "Warning: "+err.Error())
		}
	}
	return o.connected, nil
}
