package placement

import (
	"cmp"
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/charts"
)

// An ImageFunc chooses the image that a Release with these parameters would run. It may read pull Secrets and query a registry.
type ImageFunc func(context.Context, client.Reader, v1alpha1.ProviderConfigSpec, v1alpha1.ReleaseParameters) (*steading.ChosenImage, error)

// An imageQuery holds the settings that select a runtime's image. It is usable as a map key.
type imageQuery struct {
	// canonical is the platform's own image at the requested version, with the settings for accessing its registry.
	canonical                                           charts.Source
	tenant, claimed, prefix, pullSecret, platformTenant string
	operations                                          bool
}

// lookup adapts the ImageFunc to a LookupFunc.
func (choose ImageFunc) lookup(secrets client.Reader) LookupFunc[imageQuery, *steading.ChosenImage] {
	return func(ctx context.Context, _ string, q imageQuery) (*steading.ChosenImage, error) {
		p := v1alpha1.ReleaseParameters{
			Identity: v1alpha1.Identity{Tenant: q.tenant}, Version: q.canonical.Version, Operations: q.operations,
			Workspace: &v1alpha1.Workspace{Runtime: &steading.Runtime{Image: q.claimed}},
		}
		if q.prefix != "" {
			p.Registry = &steading.Registry{Prefix: q.prefix, PullSecretRef: secretRef(q.pullSecret)}
		}
		return choose(ctx, secrets, v1alpha1.ProviderConfigSpec{
			CanonicalImage: q.canonical.Repository, PlatformTenant: q.platformTenant,
			PullSecretRef: secretRef(q.canonical.PullSecret), InsecureRegistries: []string{q.canonical.Insecure},
		}, p)
	}
}

func secretRef(name string) *steading.LocalSecretReference {
	if name == "" {
		return nil
	}
	return &steading.LocalSecretReference{Name: name}
}

// image returns the image that the applicant would run on a machine, or the reason why it cannot be determined. Both are empty while the
// lookup is in progress.
func (p *reconciliation) image(a admission.Applicant) (_ *steading.ChosenImage, problem string) {
	claimed := cmp.Or(a.Request.Workspace, &v1alpha1.WorkspaceRequest{}).Image
	// Retain the granted image if the version is unchanged, so that a resize does not switch between the tenant's image and the platform's
	// own.
	if h := a.Granted; h != nil && h.Grant.OnMachine() && h.Grant.Version == a.Request.Version && h.Grant.Image.Choice != steading.ImageClaim && claimed == "" {
		return h.Grant.Image, ""
	}
	if p.config == nil || p.home == nil {
		return nil, p.state.ChartProblem
	}
	settings := p.home.Spec.ForProvider.Settings
	q := imageQuery{
		canonical: charts.SourceIn(p.config, v1alpha1.ChartSource{Repository: p.config.CanonicalImage, Version: a.Request.Version}),
		tenant:    p.tenant, claimed: claimed, platformTenant: p.config.PlatformTenant, operations: settings.Operations,
	}
	if r := settings.Registry; r != nil {
		q.prefix, q.pullSecret = r.Prefix, cmp.Or(r.PullSecretRef, &steading.LocalSecretReference{}).Name
	}
	image, err := p.images.Resolve(p.tenant, q)
	if err != nil && !errors.Is(err, errLookupPending) {
		return nil, framework.CleanMessage(err.Error())
	}
	return image, ""
}
