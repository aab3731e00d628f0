package enter

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"strconv"

	"k8s.io/client-go/tools/remotecommand"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A machine runs an environment as one container.
type machine struct {
	*relay
	visit *visit
}

func newMachine(v *visit) (place, error) {
	if v.component != "" || v.container != "" && v.container != names.RuntimeContainer {
		return nil, fmt.Errorf("environment %s is one container on a machine: leave out --component and --container", v.env.Name)
	}
	if v.needsAgent {
		return nil, errNoSettings
	}
	return machine{v.relayTo(names.MachineRelay, "environments/"+v.env.Name), v}, nil
}

func (m machine) logs(ctx context.Context, query url.Values, out io.Writer) error {
	if m.visit.hook {
		return fmt.Errorf("environment %s is on a machine, where no hooks run: leave out --hook", m.visit.env.Name)
	}
	if m.visit.rolledBack {
		return fmt.Errorf("environment %s is on a machine, which keeps no log of a replaced container: leave out --rolled-back", m.visit.env.Name)
	}
	if query.Has("timestamps") {
		return fmt.Errorf("environment %s is on a machine, whose log has no times: leave out --timestamps", m.visit.env.Name)
	}
	if query.Has("previous") {
		return fmt.Errorf("environment %s is on a machine, where the log includes earlier runs: leave out --previous", m.visit.env.Name)
	}
	return m.stream(ctx, "log", query, remotecommand.StreamOptions{Stdout: out})
}

func (m machine) exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	if m.visit.env.Status.Power == steading.PowerStopped {
		return m.visit.lacks("running container")
	}
	return checked(ctx, s, func(ctx context.Context, s remotecommand.StreamOptions) error { return m.stream(ctx, "exec", query, s) })
}

func (m machine) port(ctx context.Context, service, port string) (carrier, error) {
	if m.visit.env.Status.Power == steading.PowerStopped {
		return nil, m.visit.lacks("running container")
	}
	var known []string
	for _, p := range runtimePorts(m.visit.env) {
		if known = append(known, p.Name); p.Name == service {
			port = cmp.Or(port, strconv.Itoa(int(p.Port)))
		}
	}
	if port == "" {
		return nil, noService(service, known)
	}
	return m.carrier(url.Values{"port": {port}}), m.await(ctx)
}
