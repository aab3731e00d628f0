package trace

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// fact adds a fact, unless it is empty.
func (c *Chain) fact(name string, values ...string) {
	if value := strings.Join(values, ", "); value != "" {
		c.Facts = append(c.Facts, Fact{Name: name, Value: value})
	}
}

func date(t *metav1.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Local().Format("2006-01-02 15:04 MST")
}

func (c *Chain) environmentFacts(e *steading.Environment, tenant *steading.TenantNetwork) {
	s := e.Status
	preview := PreviewOf(e)
	c.Facts = append(c.Facts, preview.Facts()...)
	if e.Spec.Person == "" && c.Person != "" { // The summary then names the creator.
		c.fact("Belongs to", "the tenant's owners")
		c.fact("Created by", c.Person)
	} else {
		c.fact("Person", c.Person)
	}
	c.fact("Shared with", describeColleagues(e.Spec.SharedWith)...)
	c.fact("Namespace", s.Namespace)
	if s.Image != nil {
		c.fact("Image", s.Image.Ref)
		c.fact("Digest", s.Image.Digest)
	}
	// Omit the version of a preview. It is a hash, which would be mistaken for the commit.
	if preview == nil && (s.Image == nil || !strings.HasSuffix(s.Image.Ref, ":"+s.DeployedVersion)) {
		c.fact("Version", s.DeployedVersion)
	}
	if s.Updates != nil {
		for _, p := range s.Updates.Parts {
			c.fact("Update", fmt.Sprintf("%s has %s; %s", p.Subject(), p.Build, cmp.Or(p.Message, "the last check found no newer version")))
		}
	}
	if s.Caps != nil {
		c.fact("Size", s.Caps.CPU.String()+" CPU", s.Caps.Memory.String()+" memory", s.Caps.Storage.String()+" storage")
	}
	c.fact("Class", describeClass(s.Class, s.ExtendedResources))
	if r := e.Spec.Repository; r != nil {
		c.fact("Repository", strings.TrimSpace(r.URL+" "+r.Ref))
	}
	c.egressFacts(s.Egress, tenant, "kubectl steading network "+c.Tenant+"/"+e.Name+" --allow-host ")
	c.fact("Host", s.Hostname)
	for _, a := range e.Status.Addresses {
		c.fact("Address", a.URL+" ("+Audience(e.Spec.People, a)+")")
		c.fact("Routes", routesOf(e.Spec.Expose, a.Name)...)
	}
	c.fact("MCP", s.MCPURL)
	var ports []string
	for _, p := range s.Ports {
		ports = append(ports, p.Name+" at "+p.Address)
	}
	if len(ports) == 0 && e.Spec.Runtime != nil {
		for _, p := range e.Spec.Runtime.Ports {
			ports = append(ports, fmt.Sprintf("%s %d", p.Name, p.Port))
		}
	}
	c.fact("Ports", ports...)
	if s.Schedule != nil {
		c.fact("Idle stop", string(s.Schedule.StopAfterIdle))
		var signs []string
		for _, sign := range s.KeptAwakeBy {
			signs = append(signs, string(sign))
		}
		c.fact("Kept awake by", signs...)
		c.fact("Expires", date(s.Schedule.ExpiresAt))
	}
	c.fact("Backups", skippedBackups[s.DefaultBackupsSkipped])
	for _, step := range s.Plan {
		c.fact("Plan", step)
	}
}

// skippedBackups explains why an environment gets neither nightly backups nor a last backup by default.
var skippedBackups = map[steading.BackupSkipReason]string{
	steading.SkippedPreview:          "none by default, because this is a preview",
	steading.SkippedAgent:            "none by default, because this is the environment of a coding agent",
	steading.SkippedStoreUnreachable: "none by default, because its cluster cannot reach the object store: ask an operator to run kubectl steading install with --zone or --bucket",
}

// describeClass returns the name of a class with its extended resources, such as "gpu, 1 nvidia.com/gpu".
func describeClass(name string, extended map[string]int64) string {
	parts := []string{name}
	for _, resource := range slices.Sorted(maps.Keys(extended)) {
		parts = append(parts, fmt.Sprintf("%d %s", extended[resource], resource))
	}
	return strings.Join(parts, ", ")
}

func (c *Chain) poolFacts(p *steading.RunnerPool, tenant *steading.TenantNetwork) {
	s := p.Status
	c.fact("Server", p.Spec.Forge().URL)
	c.fact("Labels", p.Spec.Labels...)
	c.fact("Namespace", p.Spec.JobNamespace)
	c.fact("Limits", s.Unsupported)
	c.egressFacts(s.Egress, tenant, "add to spec.network.egress: ")
	c.fact("Queue", fmt.Sprintf("%d waiting", s.Waiting))
	c.fact("Runners", fmt.Sprintf("%d active, %d available, at least %d", s.Active, s.Available, s.Minimum))
	c.fact("Next try", date(s.NextTryTime))
	for _, reason := range s.Reasons {
		c.fact("Decision", reason)
	}
	for _, r := range s.Recent {
		c.fact("Ended", strings.TrimSuffix(fmt.Sprintf("%s %s %s: %s", date(&r.Time), r.Name, r.Reason, r.Message), ": "))
	}
	c.Quota = []Use{countUse("runners", s.Live, p.Spec.MaxRunners)}
}

// Target describes the cluster or machine that a Context registers.
func Target(x *steading.Context) string {
	if x.Spec.Machine != nil {
		return "machine " + x.Spec.Machine.Endpoint
	}
	return "cluster " + x.Spec.Server
}

func (c *Chain) contextFacts(x *steading.Context) {
	c.fact("Target", Target(x))
	c.fact("Version", x.Status.Version)
	if memory := x.Status.Memory; memory != nil {
		c.fact("Size", fmt.Sprintf("%d CPUs, %s of memory", x.Status.CPUs, memory))
	}
	c.fact("Zone", x.Spec.Zone)
	if use := x.Status.Environments; use != nil {
		c.Quota = []Use{countUse("environments", use.Used, use.Used+use.Free)}
	}
}

func (c *Chain) tenantFacts(t *steading.Tenant) {
	c.fact("Name", t.Spec.DisplayName)
	c.fact("Namespace", t.Status.Namespace)
	c.fact("Owners", describeSubjects(t.Spec.Owners)...)
	c.fact("Members", describeSubjects(t.Spec.Members)...)
	c.fact("Viewers", describeSubjects(t.Spec.Viewers)...)
	for _, class := range t.Status.Classes {
		c.fact("Class", strings.TrimSuffix(describeClass(class.Name, class.ExtendedResources)+": "+class.Description, ": "))
	}
	c.tenantNetworkFacts(t.Spec.Network)
	if b := t.Status.Backup; b != nil {
		c.fact("Last backup", date(b.LastSuccess))
		c.fact("Next backup", date(b.Next))
	}
	c.Quota = TenantQuota(t)
}

func describeSubjects(subjects []steading.Subject) (all []string) {
	for _, s := range subjects {
		all = append(all, s.Kind+" "+s.Name)
	}
	return all
}

func describeColleagues(colleagues []steading.Colleague) (all []string) {
	for _, c := range colleagues {
		who, may := c.Kind+" "+c.Name, strings.ToLower(string(c.May))
		if c.May == steading.MayLogs {
			may = "read logs"
		}
		if c == steading.MembersReadLogs() {
			who = "all members"
		}
		all = append(all, who+" (may "+may+")")
	}
	return all
}
