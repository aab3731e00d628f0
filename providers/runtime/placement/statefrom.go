package placement

import (
	"cmp"
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/charts"
)

// readState collects the input for admission.
func (p *reconciliation) readState(ctx context.Context) error {
	p.state = admission.State{Tenant: p.tenant, Floor: p.floor}
	p.settings()

	if err := p.readConfig(ctx); err != nil {
		return err
	}
	if err := p.readBackupStorage(ctx); err != nil {
		return err
	}
	p.chart()
	p.state.Contexts = p.contexts(p.config)
	for i := range p.nodes {
		p.state.Machines = append(p.state.Machines, machineOf(&p.nodes[i]))
	}
	return p.applicants(ctx)
}

// settings copies the tenant's settings from its Home.
func (p *reconciliation) settings() {
	settings := steading.TenantSpec{}
	switch {
	case p.home == nil:
		p.state.Closed = fmt.Sprintf("tenant %s does not exist: ask an operator to apply the Tenant in %s", p.tenant, names.SystemNamespace)
	case meta.WasDeleted(p.home):
		p.state.Closed = fmt.Sprintf("tenant %s is being deleted and accepts no new requests", p.tenant)
	case foreign(p.home):
		// Grant nothing: Environments in that namespace may belong to an earlier tenant of the same name.
		p.state.Closed = fmt.Sprintf("tenant %s has no namespace of its own: see the condition HomeReady of the Tenant", p.tenant)
	default:
		p.state.Unknown = !hasNamespace(p.home)
	}
	if p.home != nil {
		settings = p.home.Spec.ForProvider.Settings
	}
	p.state.Quota = settings.Quota.WithDefaults()
	p.state.Docker = settings.Docker
	p.state.Restricted = allowlist.Required(settings.Network)
	p.state.Builds = settings.Builds
	p.state.Policy = *cmp.Or(settings.Environments, &steading.EnvironmentPolicy{})
	p.state.TenantClasses = *cmp.Or(settings.Classes, &steading.TenantClasses{})
	if settings.Registry != nil {
		p.state.AllowedImages = []string{settings.Registry.Prefix}
	}
	p.state.Platform = settings.PlatformCluster
	if p.state.Platform == "" {
		p.state.Platform = steading.PlatformClusterFallback
	}
}

// hasNamespace reports whether the tenant has its namespace.
func hasNamespace(h *v1alpha1.Home) bool {
	return h.Status.AtProvider.Namespace != "" && !foreign(h)
}

// foreign reports whether the tenant's namespace belongs to somebody else.
func foreign(h *v1alpha1.Home) bool {
	return h.GetCondition(xpv2.TypeReady).Reason == steading.ReasonForeignNamespace
}

// readConfig reads the provider config that the tenant's Home names.
func (p *reconciliation) readConfig(ctx context.Context) error {
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, p.client, cmp.Or(p.home, &v1alpha1.Home{}))
	if err == nil {
		p.config, p.state.MachineFloor, p.state.Classes = &config, config.MachineFloor, config.Classes
		p.state.AllowedImages = append(p.state.AllowedImages, config.AllowedImages...)
		p.state.Builder = v1alpha1.GrantedBuilder{
			Image: cmp.Or(config.BuilderImage, v1alpha1.DefaultBuilderImage), InsecureRegistries: config.InsecureRegistries,
		}
	}
	return client.IgnoreNotFound(err)
}

// chart resolves the runtime chart for new grants.
func (p *reconciliation) chart() {
	if p.config == nil {
		p.state.ChartProblem = fmt.Sprintf("the operator has not applied the ClusterProviderConfig %q in the API group %s, which specifies the runtime chart",
			names.DefaultProviderConfig, v1alpha1.Group)
		return
	}
	source := charts.SourceIn(p.config, p.config.RuntimeChart)
	chart, err := p.charts.Resolve(p.tenant, source)
	if errors.Is(err, errLookupPending) {
		return
	}
	if err != nil {
		p.state.ChartProblem = framework.CleanMessage(err.Error())
		return
	}
	p.state.Chart = &v1alpha1.Chart{Repository: source.Repository, Version: source.Version, Digest: chart.Digest}
	p.chartImages = chart.Images
	p.state.Floor = func(docker bool) steading.Resources {
		if docker {
			return chart.DockerFloor
		}
		return chart.Floor
	}
}

// applicants builds an Applicant for each Placement whose environment is not gone.
func (p *reconciliation) applicants(ctx context.Context) error {
	if err := p.readClaims(ctx); err != nil {
		return err
	}
	granted := p.allocations()
	if err := p.release(ctx, granted); err != nil {
		return err
	}
	if err := p.releaseOnMachines(ctx, granted); err != nil {
		return err
	}
	releases, err := p.releases(ctx)
	if err != nil {
		return err
	}
	edges, err := p.gatedEdges(ctx)
	if err != nil {
		return err
	}
	for i := range p.placements {
		pl := &p.placements[i]
		if p.gone[i] || expired(pl) && len(p.standing[i]) == 0 {
			continue
		}
		fp, claim := pl.Spec.ForProvider, p.claimOf(pl)
		a := admission.Applicant{
			UID:         pl.UID,
			Environment: fp.Identity.Environment,
			Claimed:     claim.CreationTimestamp.Time,
			Preview:     claim.Annotations[names.AnnotationPullRequest] != "",
			Request:     fp.Request,
			Leaving:     meta.WasDeleted(pl) || expired(pl),
			Paused:      meta.IsPaused(pl),
			Granted:     granted[pl.UID],
		}
		a.LastBackup, err = p.unclaimedLastBackup(ctx, a, fp)
		if err != nil {
			return err
		}
		p.state.CompleteBuilder(&a)
		p.observe(&a, pl, claim, releases[fp.Identity.UID], edges[fp.Identity.UID])
		p.state.Applicants = append(p.state.Applicants, a)
	}
	p.resolveRequests()
	return nil
}

// resolveRequests starts or reads the lookups for each applicant that will be decided on. On a machine, it looks up the image. On a
// cluster, it looks up the components' charts and the contexts' support for the class.
func (p *reconciliation) resolveRequests() {
	all := p.state.Applicants
	for i, a := range p.state.ToDecide() {
		if p.state.OnMachine(a) {
			all[i].Image, all[i].ImageProblem = p.image(a)
		} else {
			all[i].Components, all[i].Offers = p.candidates(a), p.offersFor(a)
			all[i].Architectures = p.architecturesOfMove(a)
		}
	}
}

// allocations returns the Ledger's grants, keyed by Placement UID. It also includes grants that appear only in a Placement's status, which
// happens if the Ledger was lost.
func (p *reconciliation) allocations() map[types.UID]*admission.Allocation {
	granted := map[types.UID]*admission.Allocation{}
	for i := range p.placements {
		if g := p.placements[i].Status.AtProvider.Grant; g != nil {
			granted[p.placements[i].UID] = recovered(&p.placements[i], *g)
		}
	}
	if p.ledger == nil {
		return granted
	}
	for _, e := range p.ledger.Entries {
		h := &admission.Allocation{Grant: e.Grant, Request: requestOf(e.Grant), Reserved: e.Reserved}
		if e.Request != nil {
			h.Request = *e.Request
		}
		granted[e.UID] = h
	}
	return granted
}

// recovered rebuilds an allocation from the grant in a Placement's status. It uses the Placement's current request if that request was
// granted, and otherwise derives a request from the grant.
func recovered(pl *v1alpha1.Placement, g v1alpha1.Grant) *admission.Allocation {
	o := pl.Status.AtProvider
	if o.DecidedGeneration == pl.Generation && o.Refusal == nil {
		return &admission.Allocation{Grant: g, Request: pl.Spec.ForProvider.Request}
	}
	return &admission.Allocation{Grant: g, Request: requestOf(g)}
}

// requestOf returns the request that corresponds exactly to a grant.
func requestOf(g v1alpha1.Grant) v1alpha1.Request {
	return v1alpha1.Request{
		Type: steading.TypeRuntime, Version: g.Version, Context: g.Context, Size: g.Caps, Docker: g.Docker, Class: g.Class.GetName(),
		Builder: g.Builder != nil,
	}
}
