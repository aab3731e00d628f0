package up

import (
	"context"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// readNetwork returns the settings with the network rules of the Tenant, and of the environment whose data e copies.
func (r *inputReader) readNetwork(ctx context.Context, e *steading.Environment) (s specflags.Settings, err error) {
	s = r.Settings
	inherits := s.Inherits() && e.Spec.From != nil && e.Spec.From.Environment != "" && (e.UID == "" || s.ReplacesNetwork)
	switch {
	case r.mode.inWatch(), r.SecretOnly: // A rebuild must not undo what the network command has changed since the watch began.
		s.Isolated = s.Isolated || s.NamesHosts()
		s.Hosts = nil
		s.EgressMode = ""
		return s, nil
	case r.DryRun == client.DryRunClient:
		if inherits {
			terminal.Sayf(r.Err, "Note: a client dry run omits the network rules that a real up copies from %s.", e.Spec.From.Environment)
		}
		return s, nil
	case inherits:
		s.Inherited, err = r.Caller.SourceNetwork(ctx, e)
	}
	if s.NamesHosts() || e.Spec.Network.GetEgress() != nil || s.Inherited.GetEgress() != nil {
		s.Tenant = r.Caller.TenantNetwork(ctx, e)
	}
	return s, err
}

// blocksOutbound reports whether the environment, with the flags applied, can connect to nothing outside itself.
func (pl *planner) blocksOutbound() bool {
	e := pl.stored.DeepCopy()
	_ = pl.Settings.Apply(e) // [planner.claim] reports the error.
	network := allowlist.Apply(e.Spec.Network, pl.Settings.Tenant).Network
	list := network.GetEgress()
	return list != nil && list.Mode != steading.EgressAudit && len(list.Presets)+len(list.Hosts)+len(network.Allow) == 0
}

// noteNetwork notes the network rules that the flags do not show.
func (pl *planner) noteNetwork(p *deployPlan) {
	if pl.mode != modeUp {
		return
	}
	s, name := pl.Settings, p.claim.Name
	list := allowlist.Apply(p.claim.Spec.Network, s.Tenant).Network.GetEgress()
	switch inherited := s.Inherited != nil && s.Inherited.Isolated; {
	case list == nil && p.stored.Spec.Network.GetEgress() != nil:
		p.notes.addf("Warning: %s no longer has an allowlist, because --allow-host is not given. To block all hosts, pass --allow-host none.", name)
	case list == nil && inherited && !s.Isolated:
		p.notes.addf("%s is isolated, like %s. To create it without isolation, pass --isolated=false.", name, p.claim.Spec.From.Environment)
	case list == nil:
	case inherited:
		p.notes.addf("%s inherits the allowlist of %s: %s. To choose other rules, pass --allow-host or --isolated=false.",
			name, p.claim.Spec.From.Environment, describeList(*list))
	case !s.HostEdit().States(*list):
		p.notes.addf("The allowlist of %s is: %s. To drop the earlier hosts and mode, add --allow-host none.", name, describeList(*list))
	}
}

func describeList(list steading.Egress) string {
	mode := "Enforce"
	if list.Mode == steading.EgressAudit {
		mode = "Audit, which also allows all other public hosts"
	}
	return strings.Join(allowlist.Entries(list), ", ") + " (mode " + mode + ")"
}
