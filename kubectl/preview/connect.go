package preview

import (
	"context"
	"io"
	"os"
	"path/filepath"

	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/login"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// connect returns who acts on the platform. An invitation signs in for this job alone, and leaves a runner's kubeconfig as it is.
func (o *Options) connect(ctx context.Context) (*caller.Caller, error) {
	if o.Invitation == "" {
		return o.Caller, nil
	}
	if o.connected != nil {
		return o.connected, nil
	}
	kubeconfig := filepath.Join(o.scratch, "kubeconfig")
	if err := os.WriteFile(kubeconfig, nil, 0o600); err != nil {
		return nil, err
	}
	quiet := terminal.Streams{Out: io.Discard, Err: io.Discard}
	if err := (&login.Login{Streams: quiet, Caller: caller.WithKubeconfig(kubeconfig), Address: o.Invitation}).Run(ctx); err != nil {
		return nil, err
	}
	o.connected = caller.WithKubeconfig(kubeconfig)
	o.signOut = func() {
		if err := (&login.Logout{Streams: quiet, Caller: o.connected}).Run(context.WithoutCancel(ctx)); err != nil {
			terminal.Say(o.Err, "Warning: "+err.Error())
		}
	}
	return o.connected, nil
}
