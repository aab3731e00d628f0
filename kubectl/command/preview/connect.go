package preview

import (
	"context"
	"errors"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/login"
)

var errNoCredential = errors.New(login.Variable + " is empty, and the job has no kubeconfig: pass the secret with CI's invitation to the job. " +
	"With the event pull_request, jobs for forks and for Dependabot do not get the repository's secrets")

// connect returns the client for the platform. With an invitation it signs in for this job only, and keeps the session in memory.
func (o *Options) connect(ctx context.Context) (*client.Client, error) {
	if o.Invitation == "" {
		if _, err := o.Caller.Config(); errors.Is(err, client.ErrNoCluster) {
			return nil, errNoCredential
		}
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
	o.login = job.Login
	o.signOut = func() {
		if err := job.End(ctx); err != nil {
			terminal.Say(o.Err, "Warning: "+err.Error())
		}
	}
	return o.connected, nil
}
