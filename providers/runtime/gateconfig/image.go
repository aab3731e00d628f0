package gateconfig

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/pullsecret"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// An Image is the gate's image, with the credential that pulls it.
type Image struct {
	Name string
	// credential is a .dockerconfigjson, or nil.
	credential []byte
}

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
