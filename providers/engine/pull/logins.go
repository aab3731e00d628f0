package pull

import (
	"cmp"
	"context"

	"github.com/distribution/reference"

	"github.com/steading-dev/steading/internal/pullsecret"
	"github.com/steading-dev/steading/providers/engine/imagename"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/engine"
)

// Logins reads registry logins from Secrets of type kubernetes.io/dockerconfigjson. For each host, the last Secret wins. Empty names are
// skipped.
func Logins(ctx context.Context, r client.Reader, namespace string, secrets ...string) (engine.Logins, error) {
	all := engine.Logins{}
	for _, name := range secrets {
		if name == "" {
			continue
		}
		secret, key := &corev1.Secret{}, client.ObjectKey{Namespace: namespace, Name: name}
		if err := r.Get(ctx, key, secret); err != nil {
			return nil, errors.Wrapf(err, "cannot read the registry credentials in Secret %s", key)
		}
		logins, err := pullsecret.Parse(secret.Data[corev1.DockerConfigJsonKey])
		if err != nil {
			return nil, errors.Errorf("Secret %s has no valid key %s: create the Secret with kubectl create secret docker-registry", key, corev1.DockerConfigJsonKey)
		}
		all = logins.Over(all)
	}
	return all, nil
}

// withEachLogin tries to pull with each matching login in turn, as the kubelet does. It returns the first error if none works.
func withEachLogin(ctx context.Context, on engine.Images, image string, logins engine.Logins) (first error) {
	named, err := imagename.Parse(image)
	if err != nil {
		return on.Pull(ctx, image, nil) // A virt node uses its own image name format.
	}
	host := reference.Domain(named)
	matching := logins.For(host, reference.Path(named))
	if len(matching) == 0 {
		return on.Pull(ctx, image, nil)
	}
	for _, login := range matching {
		err := on.Pull(ctx, image, engine.Logins{host: login})
		if err == nil {
			return nil
		}
		first = cmp.Or(first, err)
	}
	return first
}
