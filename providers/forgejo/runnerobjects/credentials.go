package runnerobjects

import (
	"path"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/proxyenv"
)

// Keys of a runner's Secret that are common to Forgejo and Gitea runners. A runner sees them as files.
const (
	caKey     = "ca.crt"
	configKey = "config.yml"
	// urlKey holds the server's URL for VM guests, which configure git to use the CA for that server.
	urlKey = "url"
)

// Credentials builds a runner's Secret. Its annotations name the registration, so that the provider recognizes it after a crash.
func Credentials(mg *v1alpha1.RunnerInstance, r Registration) *corev1.Secret {
	c := mg.Spec.ForProvider.Config
	s := &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: metadata(mg, CredentialsKey(mg)),
		Immutable:  ptr.To(true),
		Type:       corev1.SecretTypeOpaque,
		Data:       runnerOf(c).credential(mg, r),
	}
	s.Annotations[names.AnnotationRegistration] = strconv.FormatInt(r.ID, 10)
	s.Annotations[names.AnnotationRegistrationUUID] = r.UUID
	if len(c.Forge().CABundle) > 0 {
		s.Data[caKey] = c.Forge().CABundle
	}
	if c.Outbound.CABundle != "" {
		s.Data[proxyenv.Key] = proxyenv.Bundle(c.Outbound.CABundle, string(c.Forge().CABundle))
	}
	s.Data[configKey] = configFile(mg)
	return s
}

// credentialFiles are the keys of the Secret that a container gets, with their paths below credentialsFolder.
func credentialFiles(mg *v1alpha1.RunnerInstance) []corev1.KeyToPath {
	c := mg.Spec.ForProvider.Config
	credential := runnerOf(c).credentialKey()
	files := []corev1.KeyToPath{{Key: credential, Path: credential}}
	if len(c.Forge().CABundle) > 0 {
		files = append(files, corev1.KeyToPath{Key: caKey, Path: path.Join(path.Base(caFolder), caKey)})
	}
	return append(files, corev1.KeyToPath{Key: configKey, Path: configKey})
}

// RegistrationOf returns the registration that a Secret from [Credentials] names. It returns false for any other Secret.
func RegistrationOf(mg *v1alpha1.RunnerInstance, s *corev1.Secret) (v1alpha1.Registration, bool) {
	id, err := strconv.ParseInt(s.Annotations[names.AnnotationRegistration], 10, 64)
	r := v1alpha1.Registration{ID: id, UUID: s.Annotations[names.AnnotationRegistrationUUID]}
	return r, err == nil && r.UUID != "" && len(s.Data[runnerOf(mg.Spec.ForProvider.Config).credentialKey()]) > 0
}

// TokenOf returns the runner's token from a Secret that [Credentials] built.
func TokenOf(mg *v1alpha1.RunnerInstance, s *corev1.Secret) string {
	r := runnerOf(mg.Spec.ForProvider.Config)
	return r.token(s.Data[r.credentialKey()])
}
