package gateconfig

import (
	"cmp"
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/pullsecret"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// An Image is the gate's image, with the credential that pulls it.
type Image struct {
	Name string
	// credential is a .dockerconfigjson, or nil.
	credential []byte
}

// ImageFor returns the gate's image for the cluster of a context. It uses the platform's pull Secret only on the platform's cluster, because
// the administrator of a tenant's cluster could read it.
func ImageFor(ctx context.Context, platform client.Reader, config v1alpha1.ProviderConfigSpec, on string) (Image, error) {
	settings := cmp.Or(config.Gate, &v1alpha1.GateSettings{})
	image := Image{Name: cmp.Or(settings.Image, names.GateImage(config.RuntimeChart.Repository, config.RuntimeChart.Version))}
	if ref := config.PullSecretRef; ref != nil && on == steading.PlatformContext {
		return image.WithCredential(ctx, platform, ref.Name)
	}
	return image, nil
}

// Credential returns the .dockerconfigjson that pulls the image, or nil.
func (i Image) Credential() []byte { return i.credential }

// WithCredential returns the image with the credentials for its registry from a pull Secret in steading-system. Like the kubelet, it
// ignores a Secret that is missing or malformed.
func (i Image) WithCredential(ctx context.Context, platform client.Reader, secret string) (Image, error) {
	s, found, err := ensure.Find(ctx, platform, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: secret}})
	if !found {
		return i, err
	}
	restricted, _ := pullsecret.Restrict(s.Data[corev1.DockerConfigJsonKey], i.Name)
	if logins, _ := pullsecret.Parse(restricted); len(logins) > 0 {
		i.credential = restricted
	}
	return i, nil
}

func (i Image) pullSecret() *corev1.Secret {
	s := &corev1.Secret{ObjectMeta: meta(), Type: corev1.SecretTypeDockerConfigJson, Data: map[string][]byte{corev1.DockerConfigJsonKey: i.credential}}
	s.Name = names.PullSecret
	return s
}

func (i Image) pullSecretRefs() []corev1.LocalObjectReference {
	if i.credential == nil {
		return nil
	}
	return []corev1.LocalObjectReference{{Name: names.PullSecret}}
}

// dropCredential returns the changes that remove the pull Secret and the Deployment's reference to it, if the image no longer has a
// credential. [ensure.Diff] would ignore the leftover imagePullSecrets field.
func (i Image) dropCredential(ctx context.Context, cluster client.Reader, have *appsv1.Deployment) ([]ensure.Change, error) {
	if i.credential != nil || !slices.Contains(have.Spec.Template.Spec.ImagePullSecrets, corev1.LocalObjectReference{Name: names.PullSecret}) {
		return nil, nil
	}
	want := have.DeepCopy()
	want.Spec.Template.Spec.ImagePullSecrets = nil
	changes := []ensure.Change{{Want: want, Have: have}}
	s, found, err := ensure.Find(ctx, cluster, i.pullSecret())
	if found { // Delete the Secret first: only the Deployment's reference shows that it may exist.
		changes = slices.Insert(changes, 0, ensure.Change{Have: s})
	}
	return changes, err
}
