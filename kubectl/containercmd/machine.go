package containercmd

import (
	"cmp"
	"context"
	"net/url"
	"strconv"

	"k8s.io/client-go/tools/remotecommand"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/containerexec"
	"github.com/steading-dev/steading/kubectl/internal/localport"
)

// A machine gives access to an environment that runs as a single container on a machine, through the machine's relay.
type machine struct {
	*client.Relay
	visit *visit
}

func (m machine) exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	if m.visit.Env.Status.Power == steading.PowerStopped {
		return m.visit.Missing("running container")
	}
	return containerexec.Checked(ctx, s, func(ctx context.Context, s remotecommand.StreamOptions) error { return m.Stream(ctx, "exec", query, s) })
}

func (m machine) port(ctx context.Context, service, port string) (localport.Carrier, error) {
	if m.visit.Env.Status.Power == steading.PowerStopped {
		return nil, m.visit.Missing("running container")
	}
	var known []string
	for _, p := range runtimePorts(m.visit.Env) {
		known = append(known, p.Name)
		if p.Name == service {
			port = cmp.Or(port, strconv.Itoa(int(p.Port)))
		}
	}
	if port == "" {
		return nil, noService(service, known)
	}
	return m.Carrier(url.Values{"port": {port}}), m.Await(ctx)
}
