package release

import (
	"context"
	"fmt"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/oci"
)

// These are the reasons for the choice of an image.
const (
	imageRequested    = "Requested"
	imageConfirmed    = "Confirmed"
	imageNoRegistry   = "NoRegistry"
	imageNotPublished = "NotPublished"
	imageInconclusive = "Inconclusive"
	imageSubstituted  = "SubstitutedForPlatformTenant"
)

// A prober checks whether an image is published.
type prober interface {
	Probe(ctx context.Context, control, image string) oci.Finding
}

// ImageOf returns the image for a runtime. It reads pull Secrets through secrets, and may query a registry.
func ImageOf(ctx context.Context, secrets client.Reader, config v1alpha1.ProviderConfigSpec, p v1alpha1.ReleaseParameters) (*steading.ChosenImage, error) {
	if i := claimedImage(p); i != nil {
		return i, nil
	}
	return registries{secrets: secrets, config: config}.image(ctx, p)
}

// chooseImage chooses the tenant's own runtime image. It falls back to the canonical image if the tenant has no registry, or if the
// tenant's image is confirmed to be missing.
func chooseImage(ctx context.Context, r prober, config v1alpha1.ProviderConfigSpec, p v1alpha1.ReleaseParameters) *steading.ChosenImage {
	control := config.CanonicalImage + ":" + p.Version
	if p.Registry == nil {
		return &steading.ChosenImage{Ref: control, Choice: steading.ImageCanonical, Reason: imageNoRegistry}
	}
	own := ownImage(p)
	f := r.Probe(ctx, control, own)
	switch f.Answer {
	case oci.Present:
		return &steading.ChosenImage{Ref: own, Choice: steading.ImageTenant, Reason: imageConfirmed}
	case oci.Missing:
		return substitute(ctx, r, config.PlatformTenant, control, p)
	default:
		return &steading.ChosenImage{Ref: own, Choice: steading.ImageTenant, Reason: imageInconclusive, Message: f.Message}
	}
}

// substitute falls back to the canonical image. For the platform's own tenant, it also checks whether an image is published under the name
// in the provider config's platformTenant. If so, it reports that the two tenant names differ, because the fallback would hide that
// mistake.
func substitute(ctx context.Context, r prober, declared, control string, p v1alpha1.ReleaseParameters) *steading.ChosenImage {
	own := ownImage(p)
	i := &steading.ChosenImage{
		Ref: control, Choice: steading.ImageCanonical, Reason: imageNotPublished,
		Message: own + " is not published, so the canonical image is used instead",
	}
	if !p.Operations || declared == "" || declared == p.Identity.Tenant {
		return i
	}
	published := image(p, declared)
	if r.Probe(ctx, control, published).Answer != oci.Present {
		return i
	}
	i.Reason = imageSubstituted
	i.Message = fmt.Sprintf("the platform's own tenant is called %s and has no image %s, so the canonical image is used instead. However, %s is published for tenant %s, which the ClusterProviderConfig sets as platformTenant: rename the tenant to match platformTenant, or publish the image under the tenant's current name",
		p.Identity.Tenant, own, published, declared)
	return i
}

func ownImage(p v1alpha1.ReleaseParameters) string { return image(p, p.Identity.Tenant) }

func image(p v1alpha1.ReleaseParameters, tenant string) string {
	return names.RuntimeImage(p.Registry.Prefix, tenant) + ":" + p.Version
}

// imageMatches reports whether a chosen image still matches the requested version and registry. A matching image is reused, so that a
// restart or resize never changes the image.
func imageMatches(i *steading.ChosenImage, p v1alpha1.ReleaseParameters) bool {
	switch {
	case i == nil:
		return false
	case claimedImage(p) != nil:
		return *i == *claimedImage(p)
	case i.Choice == steading.ImageClaim:
		return false
	case i.Choice == steading.ImageTenant:
		return p.Registry != nil && i.Ref == ownImage(p)
	default:
		return strings.HasSuffix(i.Ref, ":"+p.Version) && (i.Reason == imageNoRegistry) == (p.Registry == nil)
	}
}
