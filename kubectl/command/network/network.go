// Package network implements the network command, which shows and changes an environment's allowlist of hosts.
package network

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/client-go/util/retry"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Options holds the options of the network command.
type Options struct {
	applyenv.Writer
	Name string
	// Allow and Remove are the entries to add and to remove. Mode is the new mode, or "".
	Allow, Remove []string
	Mode          string

	// tenant has the network rules of the environment's Tenant, or is nil.
	tenant *steading.TenantNetwork
}

// Run changes the allowlist and waits until the change is in effect. Without a change, it prints the allowlist and its refusals.
func (o *Options) Run(ctx context.Context) error {
	e, err := o.Caller.Environment(ctx, o.Name)
	if err != nil {
		return err
	}
	o.tenant = o.Caller.TenantNetwork(ctx, e)
	if len(o.Allow)+len(o.Remove) == 0 && o.Mode == "" {
		return o.show(e)
	}
	o.Caller.Announce(ctx, o.Err, e)
	if e.Status.Egress == nil && e.Status.Power == steading.PowerRunning {
		terminal.Sayf(o.Err, "%s has no allowlist yet. Adding one restarts its pods, and blocks all unlisted hosts.", client.NameOf(e))
	}
	e, err = o.write(ctx, client.RefOf(e))
	if err != nil {
		return err
	}
	if err := o.Report(e, "configured"); err != nil {
		return err
	}
	if err := o.Await(ctx, e, inEffect, (*trace.Chain).Failed); err != nil || o.Mode != string(steading.EgressAudit) {
		return err
	}
	e, err = client.Get[steading.Environment](ctx, o.Caller, client.RefOf(e))
	if err == nil && overridden(e) != "" {
		terminal.Sayf(o.Err, "Warning: %s.", overridden(e))
	}
	return err
}

// overridden returns the reason why the Tenant overrides the claim's mode, or "".
func overridden(e *steading.Environment) string {
	if c := e.Status.GetCondition(steading.ConditionEgressReady); c.Reason == steading.ReasonEnforcing {
		return c.Message
	}
	return ""
}

// write edits the claim's allowlist. After a conflict it reads the claim again, so that it does not restore a host that was just removed.
func (o *Options) write(ctx context.Context, ref client.Ref) (e *steading.Environment, _ error) {
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() (err error) {
		e, err = client.Get[steading.Environment](ctx, o.Caller, ref)
		if err != nil {
			return err
		}
		if err := o.edit(e); err != nil || o.DryRun == client.DryRunClient {
			return err
		}
		// A merge patch keeps the fields that it omits, so name each list, even if it is empty.
		list := e.Spec.Network.Egress
		egress := map[string]any{"mode": list.Mode, "presets": list.Presets, "hosts": list.Hosts}
		return o.Caller.Patch(ctx, o.Ref(e), map[string]any{
			"metadata": map[string]any{"resourceVersion": e.ResourceVersion},
			"spec":     map[string]any{"network": map[string]any{"isolated": true, "egress": egress}},
		})
	})
	return e, err
}

// edit applies the options to a claim. A claim that uses its tenant's default starts with a copy of it, because its own allowlist replaces
// the default.
func (o *Options) edit(e *steading.Environment) error {
	n := cmp.Or(e.Spec.Network, &steading.Network{})
	e.Spec.Network = n
	n.Egress = allowlist.Of(e)
	edit := allowlist.Edit{Entries: o.Allow, Mode: steading.EgressMode(o.Mode), Tenant: o.tenant}
	if err := edit.ApplyTo(n); err != nil {
		return err
	}
	n.Egress.Mode = cmp.Or(n.Egress.Mode, steading.EgressEnforce)
	for _, entry := range o.Remove {
		if err := allowlist.Remove(n.Egress, entry); err != nil {
			return err
		}
	}
	return nil
}

// inEffect reports whether the proxy enforces the claim's current allowlist, and no pod is being replaced.
func inEffect(c *trace.Chain) bool {
	e, ok := c.Claim.(*steading.Environment)
	if !ok || c.State == trace.Waiting {
		return false
	}
	return e.Status.Namespace == "" || e.Status.GetCondition(steading.ConditionEgressReady).Status == "True"
}

func (o *Options) show(e *steading.Environment) error {
	status := e.Status.Egress
	if o.Format != "" {
		return terminal.Encode(o.Out, o.Format, status)
	}
	s, command := terminal.NewScreen(o.Out), "kubectl steading network "+client.NameOf(e)
	if status == nil {
		s.Paragraph(fmt.Sprintf("%s has no allowlist of hosts. To find out which hosts it needs: %s --egress-mode Audit", client.NameOf(e), command))
		return s.Flush()
	}
	summary := terminal.Rows{{"Mode", string(status.Mode)}, {"Allowed", strings.Join(allowlist.Entries(status.Egress), ", ")}}
	if hosts := inspectedHosts(status); len(hosts) > 0 {
		summary.Add("Inspected", strings.Join(hosts, ", "))
	}
	for _, h := range status.Hosts {
		if c := h.Credential; c != nil {
			summary.Add("Credential", fmt.Sprintf("%s gets the key %s of Secret %s", h.Name, c.SecretKeyRef.Key, c.SecretKeyRef.Name))
		}
	}
	if c := e.Status.GetCondition(steading.ConditionEgressReady); trace.Fails(c) || overridden(e) != "" {
		summary.Add("Problem", c.Message)
	}
	s.Block(terminal.Wrap, summary)
	o.showRefusals(s, e, command)
	return s.Flush()
}

func (o *Options) showRefusals(s *terminal.Screen, e *steading.Environment, command string) {
	status := e.Status.Egress
	if len(status.Refusals) == 0 {
		s.Paragraph("No refusals. A refusal appears here within about a minute.")
		return
	}
	heading := "REFUSED"
	if status.Mode == steading.EgressAudit {
		heading = "WOULD REFUSE"
	}
	table := terminal.Rows{{heading, "COUNT", "LAST", "CAUSE"}}
	for _, r := range status.Refusals {
		host, cause := trace.DescribeRefusal(r)
		table.Add(host, strconv.FormatInt(r.Count, 10), s.Age(r.LastAt.Time)+" ago", cause)
	}
	s.Block(terminal.Wrap, table)
	if slices.ContainsFunc(status.Refusals, func(r steading.RefusedHost) bool { return r.Reason == steading.RefusedPrivateAddress }) {
		s.Paragraph("To allow a private host only through the proxy, add its address to its entry in spec.network.egress.hosts, as in \"at: [10.0.8.7/32]\":")
		s.Block(unwrapped, terminal.Rows{{"kubectl edit environment " + e.Name + " -n " + e.Namespace}})
	}
	entries, beyondLimit := allowlist.EntriesFor(o.tenant, status.Refusals...)
	if len(beyondLimit) > 0 {
		s.Paragraph(trace.DescribeBeyondLimit(beyondLimit) + ".")
	}
	if len(entries) > 0 {
		s.Paragraph("Programs in the environment chose these names, so allow only those that you trust. For a port other than 80 and 443, write HOST:PORT.")
		s.Block(unwrapped, terminal.Rows{{command + " --allow-host " + strings.Join(entries, ",")}})
	}
}

// unwrapped keeps a command on one line, so that it can be copied.
func unwrapped(text string, _ int) []string { return []string{text} }
