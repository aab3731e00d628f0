package workload

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

// wanted is a container's desired state.
type wanted struct {
	// settings is a digest of all settings that cannot change without replacing the container.
	settings string
	state    v1alpha1.WorkloadState
	once     bool
	limits   engine.Limits
	networks []string
	moveTo   string
	// address is the node's IP address for published ports. It is not part of settings, whose digest must not change in an upgrade.
	address netip.Addr
	// finished is true if the container has exited, and the restart policy leaves it stopped.
	finished bool
	// sources is nil unless the next step creates or starts the container.
	sources *sources
}

func refOf(w *v1alpha1.Workload) engine.Ref {
	return engine.Ref{Namespace: w.Namespace, Name: w.Name, UID: cmp.Or(w.Status.AtProvider.AdoptedUID, string(w.UID))}
}

func wantedBy(w *v1alpha1.Workload) wanted {
	p := w.Spec.ForProvider
	host := ptr.Deref(p.Host, v1alpha1.HostAccess{})
	return wanted{
		settings: settingsOf(p), state: p.State, once: p.RunOnce, networks: slices.Sorted(slices.Values(host.Networks)),
		limits: limitsOf(p),
	}
}

// settingsOf returns the digest of the settings that cannot change in place. The digest is stored on nodes, so it must stay the same across
// releases, or an upgrade would replace all containers.
func settingsOf(p v1alpha1.WorkloadParameters) string {
	host, plan := ptr.Deref(p.Host, v1alpha1.HostAccess{}), setupOf(p)
	host.Networks, host.CPUSet, host.MemoryNodes = nil, "", ""
	host.CPUWeight, host.MemoryReservation, host.IO = 0, nil, nil
	p.Host, p.Environment, p.PullSecrets, p.State, p.Resources, p.MaxTasks = &host, nil, nil, "", v1alpha1.Resources{}, 0
	p.StopTimeoutSeconds, p.AcceptLoss = 0, ""
	if p.RestartPolicy == v1alpha1.RestartAlways {
		p.RestartPolicy = ""
	}
	text, _ := json.Marshal(p) //nolint:errchkjson // The parameters were decoded from JSON, so they can be encoded again.
	return digest(append(text, plan...))
}

func digest(text []byte) string {
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:16])
}

// revision returns the settings' digest, followed by the sources' digest once they are read.
func (w wanted) revision() string {
	if w.sources == nil {
		return w.settings
	}
	return w.settings + digest(fmt.Appendf(nil, "%q %q", w.sources.env, w.sources.files))
}

// A step is an action on a container, worded for use in a message.
type step string

const (
	nothing step = ""
	move    step = "moved"
	create  step = "created"
	stop    step = "stopped"
	resume  step = "resumed"
	resize  step = "resized"
	rewire  step = "connected to its networks"
	start   step = "started"
	suspend step = "suspended"
)

// next returns the next step that brings the container closer to the desired state. The stop case is checked early, so that neither a
// missing image nor a rejected limit blocks a stop.
func (w wanted) next(have engine.Workload) step {
	switch {
	case w.moveTo != "":
		return move
	case have.State == engine.Incomplete:
		return create
	case w.state == v1alpha1.WorkloadStopped && have.State != engine.Stopped:
		return stop
	case have.Offline && !w.once:
		return stop
	case w.state != v1alpha1.WorkloadSuspended && have.State == engine.Suspended:
		return resume
	case !w.once && (!strings.HasPrefix(have.Revision, w.revision()) || w.boundElsewhere(have)):
		return create
	case !have.Limits.Equal(w.limits) && !w.once && have.State == engine.Stopped && have.StartedAt.IsZero():
		return create // Recreate it: yavirtd cannot resize a guest that never ran, and no data is lost.
	case !have.Limits.Equal(w.limits):
		return resize
	case !slices.Equal(w.networks, slices.Sorted(maps.Keys(have.Networks))):
		return rewire
	case w.state != v1alpha1.WorkloadStopped && have.State == engine.Stopped && !w.finished:
		return start
	case w.state == v1alpha1.WorkloadSuspended && have.State == engine.Running:
		return suspend
	default:
		return nothing
	}
}

// boundElsewhere reports whether the container's ports are published on a previous IP address of the node.
func (w wanted) boundElsewhere(have engine.Workload) bool {
	for _, at := range have.Ports {
		if w.address.IsValid() && at.Addr() != w.address {
			return true
		}
	}
	return false
}
