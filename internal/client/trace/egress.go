package trace

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
)

// shownRefusals is the number of refusals among a claim's facts.
const shownRefusals = 5

// refusalCauses explains the reasons of refusals.
var refusalCauses = map[steading.RefusalReason]string{
	steading.RefusedNotListed:          "not in the allowlist",
	steading.RefusedPrivateAddress:     "resolves to a private IP address: add that address to the host's field \"at\"",
	steading.RefusedOtherHost:          "requested on a connection to another host",
	steading.RefusedNoHostname:         "TLS without a server name",
	steading.RefusedTooManyConnections: "too many open connections",
}

// DescribeRefusal returns a refusal's host with its port, and the cause.
func DescribeRefusal(r steading.RefusedHost) (host, cause string) {
	host = cmp.Or(r.Host, "(no hostname)")
	if r.Port != 0 {
		host += fmt.Sprint(":", r.Port)
	}
	return host, cmp.Or(refusalCauses[r.Reason], string(r.Reason))
}

// DescribeBeyondLimit returns a sentence about refused hosts that a claim may not list.
func DescribeBeyondLimit(hosts []string) string {
	return "The tenant's limit does not cover " + strings.Join(hosts, ", ") + ": an operator has to change spec.network.limit of the Tenant"
}

// limitFor returns the Tenant's network rules if there are refusals, whose remedy depends on those rules.
func (r *chainBuilder) limitFor(ctx context.Context, s *steading.EgressStatus) *steading.TenantNetwork {
	if s == nil || len(s.Refusals) == 0 {
		return nil
	}
	return r.caller.TenantNetwork(ctx, r.Claim)
}

// egressFacts adds an allowlist and its newest refusals. remedy is the text before the entries that would allow the refused hosts.
func (c *Chain) egressFacts(s *steading.EgressStatus, tenant *steading.TenantNetwork, remedy string) {
	if s == nil {
		return
	}
	c.fact("Allowed hosts", allowlist.Entries(s.Egress)...)
	name, newest := "Refused", s.Refusals[:min(len(s.Refusals), shownRefusals)]
	if s.Mode == steading.EgressAudit {
		name = "Would refuse"
		c.fact("Egress mode", "Audit: unlisted hosts are allowed")
	}
	for _, r := range newest {
		host, cause := DescribeRefusal(r)
		c.fact(name, fmt.Sprintf("%s (%d×, %s)", host, r.Count, cause))
	}
	entries, beyondLimit := allowlist.EntriesFor(tenant, newest...)
	if len(entries) > 0 {
		c.fact("To allow", remedy+strings.Join(entries, ","))
	}
	if len(beyondLimit) > 0 {
		c.fact("To allow", DescribeBeyondLimit(beyondLimit))
	}
}

// tenantNetworkFacts adds a Tenant's network rules. n may be nil.
func (c *Chain) tenantNetworkFacts(n *steading.TenantNetwork) {
	if n == nil {
		return
	}
	rule := "isolated by default"
	if n.Required {
		rule = "isolation is required"
	}
	c.fact("Network", rule)
	if list := n.Default.Egress; list != nil {
		c.egressFacts(&steading.EgressStatus{Egress: *list}, nil, "")
	}
	c.fact("Also allowed", allowlist.Destinations(n.Default.Allow)...)
	if l := n.Limit; l != nil {
		most := []string{"the default"}
		if len(l.Presets)+len(l.Hosts) > 0 {
			most = append(most, allowlist.Entries(steading.Egress{Presets: l.Presets, Hosts: l.Hosts})...)
		}
		c.fact("Network limit", append(most, allowlist.Destinations(l.Allow)...)...)
	}
}
