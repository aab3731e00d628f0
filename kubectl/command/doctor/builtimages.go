package doctor

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"golang.org/x/sync/errgroup"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/publicrepo"
	"github.com/steading-dev/steading/kubectl/project/build"
)

const (
	// registryTimeout bounds the requests to one tenant's registry, which may be unreachable from this computer.
	registryTimeout = 10 * time.Second
	// maxRepositories is the number of repositories that are tried for each tenant, and registriesAtOnce the number of concurrent tenants.
	maxRepositories, registriesAtOnce = 10, 16
)

// A visibility is the result of trying to read a tenant's built images without a credential.
type visibility int

const (
	privateImages visibility = iota
	publicImages
	unknownImages
)

// checkBuiltImages warns of the tenants whose pushes are refused until their registry is private, or is marked as public. It tries the images
// that environments use, because the registry API does not reveal an account's default privacy.
func (c cluster) checkBuiltImages(ctx context.Context) finding {
	tenants, err := client.List[steading.Tenant](ctx, c.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("Tenants", err)
	}
	tenants = slices.DeleteFunc(tenants, func(t steading.Tenant) bool { return t.Spec.Registry == nil || t.Spec.Registry.Public })
	results := make([]visibility, len(tenants))
	var group errgroup.Group
	group.SetLimit(registriesAtOnce)
	for i, t := range tenants {
		group.Go(func() (err error) {
			results[i], err = c.visibilityOf(ctx, &t)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return readFailed("Environments", err)
	}
	var public, onHub, unknown []string
	for i, t := range tenants {
		switch {
		case results[i] == publicImages:
			public = append(public, t.Name)
		case build.OnDockerHub(t.Spec.Registry.Prefix):
			onHub = append(onHub, t.Name)
		case results[i] == unknownImages:
			unknown = append(unknown, t.Name)
		}
	}
	return builtImagesFinding(public, onHub, unknown)
}

func builtImagesFinding(public, onHub, unknown []string) finding {
	var parts []string
	if len(public) > 0 {
		parts = append(parts, strings.Join(public, ", ")+": built images can be read without a credential, so new builds are refused. "+
			"Make the repositories private, or set the Tenant's spec.registry.public")
	}
	if len(onHub) > 0 {
		parts = append(parts, strings.Join(onHub, ", ")+": "+build.PublicByDefault+", or set the Tenant's spec.registry.public")
	}
	unchecked := ""
	if len(unknown) > 0 {
		unchecked = "; not checked, because this computer gets no answer from the registry: " + strings.Join(unknown, ", ")
	}
	if len(parts) > 0 {
		return warning("%s%s", strings.Join(parts, "; "), unchecked)
	}
	return good("no public repository was found among the built images in use%s", unchecked)
}

// visibilityOf tries to read the built images of a tenant's environments. A registry that takes pushes without a credential is not reported
// as public, because those pushes are never refused.
func (c cluster) visibilityOf(ctx context.Context, t *steading.Tenant) (visibility, error) {
	if t.Spec.Builds != nil && t.Spec.Builds.PushSecretRef == nil {
		return privateImages, nil
	}
	all, err := client.List[steading.Environment](ctx, c.Caller, client.Ref{Resource: client.Environments, Namespace: names.TenantNamespace(t.Name)})
	if err != nil && !kerrors.IsNotFound(err) {
		return unknownImages, err
	}
	ctx, cancel := context.WithTimeout(ctx, registryTimeout)
	defer cancel()
	result := privateImages
	for _, image := range builtImages(all, t.Spec.Registry.Prefix) {
		switch readable, err := publicrepo.IsReadable(ctx, image); {
		case err != nil:
			result = unknownImages
		case readable && (t.Spec.Builds != nil || !takesAnonymousPushes(ctx, image)):
			return publicImages, nil
		}
	}
	return result, nil
}

// builtImages returns one image for each of some repositories below a prefix. up refers to a built image by its digest.
func builtImages(all []steading.Environment, prefix string) (images []name.Digest) {
	for _, e := range all {
		for _, c := range e.Spec.Containers() {
			image, err := name.NewDigest(c.Image)
			sameRepository := func(other name.Digest) bool { return other.Context() == image.Context() }
			if err == nil && strings.HasPrefix(c.Image, prefix+"/") && !slices.ContainsFunc(images, sameRepository) {
				images = append(images, image)
			}
		}
	}
	return images[:min(len(images), maxRepositories)]
}

// takesAnonymousPushes reports whether the registry lets an upload begin without a credential. It uploads nothing.
func takesAnonymousPushes(ctx context.Context, image name.Reference) bool {
	allowed := make(chan bool, 1) // CheckPushPermission takes no context.
	go func() {
		allowed <- remote.CheckPushPermission(image, authn.NewMultiKeychain(), remote.DefaultTransport) == nil
	}()
	select {
	case result := <-allowed:
		return result
	case <-ctx.Done():
		return false
	}
}
