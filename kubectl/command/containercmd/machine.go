package containercmd

import (
	"cmp"
	"context"
	"net/url"
	"strconv"

	"k8s.io/client-go/tools/remotecommand"

	"github.com/steading-dev/steading/agent/service"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/containerexec"
	"github.com/steading-dev/steading/internal/client/localport"
)

// A machine gives access to an environment that runs as a single container on a machine, through the machine's relay.
type machine struct {
	*client.Relay
	visit *visit
	// settings has the variables and the working directory for exec.
	settings service.OneOff
}

func (m machine) exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	if m.visit.Env.Status.Power == steading.PowerStopped {
		return m.visit.Missing("running container")
	}
	if m.visit.user != "" || m.settings.WorkingDir != "" || len(m.settings.Env) > 0 {
		query.Set("user", m.visit.user)
		query.Set("workingDir", m.settings.WorkingDir)
		query["env"] = m.settings.Env
	}
	return containerexec.Checked(ctx, s, func(ctx context.Context, s remotecommand.StreamOptions) error { return m.Stream(ctx, "exec", query, s) })
}

func (m machine) attach(ctx context.Context, a attachment, keys []byte) error {
	e := m.visit.Env
	if e.Status.Power == steading.PowerStopped {
		return m.visit.Missing("running container")
	}
	hasTerminal := e.Spec.Runtime != nil && e.Spec.Runtime.Image != "" // Only a custom image gets a terminal with open input.
	return a.run(ctx, mainProcess{
		name: e.Name, stdin: hasTerminal, tty: hasTerminal, enableInput: "set spec.runtime.image",
		connect: func(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
			return m.Stream(ctx, "attach", query, s)
		},
	}, keys)
}

func (m machine) port(ctx context.Context, name, port string) (localport.Carrier, error) {
	if m.visit.Env.Status.Power == steading.PowerStopped {
		return nil, m.visit.Missing("running container")
	}
	var known []string
	for _, p := range runtimePorts(m.visit.Env) {
		known = append(known, p.Name)
		if p.Name == name {
			port = cmp.Or(port, strconv.Itoa(int(p.Port)))
		}
	}
	if port == "" {
		return nil, noService(name, known)
	}
	return m.Carrier(url.Values{"port": {port}}), m.Await(ctx)
}
