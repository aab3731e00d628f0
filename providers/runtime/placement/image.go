package placement

import (
	"cmp"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
)

// An ImageQuery holds the settings that select a runtime's image. It is usable as a map key.
type ImageQuery struct {
	tenant, claimed, prefix, pullSecret, platformTenant string
	operations                                          bool
}

// ImageParameters converts the [ImageQuery] to the parameters that a Release would have.
func (s ChartSource) ImageParameters() (v1alpha1.ProviderConfigSpec, v1alpha1.ReleaseParameters) {
	q := s.Image
	p := v1alpha1.ReleaseParameters{
		Identity: v1alpha1.Identity{Tenant: q.tenant}, Version: s.Version, Operations: q.operations,
		Workspace: &v1alpha1.Workspace{Runtime: &steading.Runtime{Image: q.claimed}},
	}
	if q.prefix != "" {
		p.Registry = &steading.Registry{Prefix: q.prefix, PullSecretRef: secretRef(q.pullSecret)}
	}
	return v1alpha1.ProviderConfigSpec{
		CanonicalImage: s.Repository, PlatformTenant: q.platformTenant, PullSecretRef: secretRef(s.PullSecret), InsecureRegistries: []string{s.Insecure},
	}, p
}

func secretRef(name string) *steading.LocalSecretReference {
	if name == "" {
		return nil
	}
	return &steading.LocalSecretReference{Name: name}
}

// image returns what the applicant would run on a machine, or why that is not known. Both are empty while a registry is asked.
func (p *reconciliation) image(a Applicant) (_ *steading.ChosenImage, problem string) {
	// A resize must not switch between the tenant's image and the canonical one.
	if h := a.Held; h != nil && h.Grant.OnMachine() && h.Grant.Version == a.Request.Version && h.Grant.Image.Choice != steading.ImageClaim && a.asked().Image == "" {
		return h.Grant.Image, ""
	}
	if p.config == nil || p.home == nil {
		return nil, p.state.ChartProblem
	}
	settings := p.home.Spec.ForProvider.Settings
	from := sourceIn(p.config, v1alpha1.ChartSource{Repository: p.config.CanonicalImage, Version: a.Request.Version})
	from.Image = ImageQuery{tenant: p.tenant, claimed: a.asked().Image, platformTenant: p.config.PlatformTenant, operations: settings.Operations}
	if r := settings.Registry; r != nil {
		from.Image.prefix, from.Image.pullSecret = r.Prefix, cmp.Or(r.PullSecretRef, &steading.LocalSecretReference{}).Name
	}
	answer, err := p.charts.Resolve(p.tenant, from)
	if err != nil && !errors.Is(err, ErrAsking) {
		return nil, kit.CleanMessage(err.Error())
	}
	return answer.Image, ""
}
