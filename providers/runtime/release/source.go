package release

import (
	"cmp"
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/oci"
)

// A source pulls charts and resolves images.
type source interface {
	// chart returns a function that pulls the requested chart's archive.
	chart(ctx context.Context, p v1alpha1.ReleaseParameters) func() ([]byte, error)
	// image chooses the image for the requested version.
	image(ctx context.Context, p v1alpha1.ReleaseParameters) (*steading.ChosenImage, error)
	// facts merges the registry's data about an image that the Environment specifies into the known facts.
	facts(ctx context.Context, p v1alpha1.ReleaseParameters, known imageconfig.Facts) imageconfig.Facts
	// published returns the digest of an image's tag, or "" if unknown. Unless fresh is true, the result may be minutes old.
	published(ctx context.Context, p v1alpha1.ReleaseParameters, image string, fresh bool) string
}

// registries implements source with OCI registries.
type registries struct {
	secrets client.Reader // uncached reader for steading-system
	config  v1alpha1.ProviderConfigSpec
	charts  *oci.ChartCache
	tags    *cache.Expiring
	images  *imageconfig.Reader // may be nil
}

// Puller returns a function that pulls a Release's chart. It reads the pull Secret through secrets.
func Puller(secrets client.Reader, charts *oci.ChartCache) func(context.Context, v1alpha1.ProviderConfigSpec, v1alpha1.ReleaseParameters) ([]byte, error) {
	return func(ctx context.Context, config v1alpha1.ProviderConfigSpec, p v1alpha1.ReleaseParameters) ([]byte, error) {
		return registries{secrets: secrets, config: config, charts: charts}.chart(ctx, p)()
	}
}

func (r registries) chart(ctx context.Context, p v1alpha1.ReleaseParameters) func() ([]byte, error) {
	return func() ([]byte, error) {
		platform, err := r.credentials(ctx, r.config.PullSecretRef)
		if err != nil {
			return nil, err
		}
		c := oci.Client{Credentials: platform, Insecure: r.config.InsecureRegistries, Charts: r.charts}
		return c.PullChart(ctx, p.Chart.Repository, p.Chart.Digest)
	}
}

func (r registries) image(ctx context.Context, p v1alpha1.ReleaseParameters) (*steading.ChosenImage, error) {
	c, err := r.client(ctx, p)
	if err != nil {
		return nil, err
	}
	return chooseImage(ctx, c, r.config, p), nil
}

// client returns a registry client. It prefers the tenant's credential for a host, because the kubelet pulls with that credential.
func (r registries) client(ctx context.Context, p v1alpha1.ReleaseParameters) (oci.Client, error) {
	platform, err := r.credentials(ctx, r.config.PullSecretRef)
	tenant := oci.Credentials{}
	if err == nil && p.Registry != nil {
		tenant, err = r.credentials(ctx, p.Registry.PullSecretRef)
	}
	return oci.Client{Credentials: tenant.Over(platform), Insecure: r.config.InsecureRegistries}, err
}

// credentials reads a pull Secret in steading-system. A missing or malformed Secret yields no credentials.
func (r registries) credentials(ctx context.Context, ref *steading.LocalSecretReference) (oci.Credentials, error) {
	if ref == nil {
		return oci.Credentials{}, nil
	}
	s := &corev1.Secret{}
	err := r.secrets.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: ref.Name}, s)
	if kerrors.IsNotFound(err) {
		return oci.Credentials{}, nil
	}
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read Secret %s/%s", names.SystemNamespace, ref.Name)
	}
	c, err := oci.ParseCredentials(s.Data[corev1.DockerConfigJsonKey])
	if err != nil {
		return oci.Credentials{}, nil //nolint:nilerr // With a malformed Secret, registries are read anonymously.
	}
	return c, nil
}

// facts queries the registry with only the tenant's credential, as the kubelet does.
func (r registries) facts(ctx context.Context, p v1alpha1.ReleaseParameters, known imageconfig.Facts) imageconfig.Facts {
	if r.images == nil {
		return known
	}
	credentials, err := r.credentials(ctx, cmp.Or(p.Registry, &steading.Registry{}).PullSecretRef)
	if err != nil {
		return known
	}
	return r.images.Update(ctx, oci.Client{Credentials: credentials, Insecure: r.config.InsecureRegistries}, known)
}
