package child

import (
	"fmt"
	"path"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
)

// Keys of the Secret, which the runner sees as files. A container gets the URL, UUID, labels and handle as arguments. A virtual
// machine has no arguments, so it gets them as files too.
const (
	tokenKey  = "token"
	urlKey    = "url"
	uuidKey   = "uuid"
	labelKey  = "label"
	handleKey = "handle"
	caKey     = "ca.crt"
	configKey = "config.yml"
)

// Credentials builds a runner's Secret. Its annotations name the registration, so that the provider recognizes it after a crash.
func Credentials(mg *v1alpha1.RunnerInstance, r Registration) *corev1.Secret {
	s := &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: metadata(mg, CredentialsKey(mg)),
		Immutable:  ptr.To(true),
		Type:       corev1.SecretTypeOpaque,
		Data:       map[string][]byte{tokenKey: []byte(r.Token)},
	}
	s.Annotations[names.AnnotationRegistration] = strconv.FormatInt(r.ID, 10)
	s.Annotations[names.AnnotationRegistrationUUID] = r.UUID
	c := mg.Spec.ForProvider.Config
	if len(c.Forgejo.CABundle) > 0 {
		s.Data[caKey] = c.Forgejo.CABundle
	}
	if f := configFile(c); f != nil {
		s.Data[configKey] = f
	}
	if c.VM != nil {
		s.Data[urlKey], s.Data[uuidKey] = []byte(c.Forgejo.URL), []byte(r.UUID)
		s.Data[labelKey] = []byte(strings.Join(labels(c), "\n") + "\n")
		if h := Handle(mg); h != "" {
			s.Data[handleKey] = []byte(h)
		}
	}
	return s
}

// defaultJobTimeout of a pool, in seconds. It is just above the three hours after which the runner ends a job by itself.
const defaultJobTimeout = 11400

// configFile lifts the runner's own time limit, for which it has no flag. It is nil if the pool needs no more than that.
func configFile(c v1alpha1.RunnerConfig) []byte {
	if c.JobTimeoutSeconds <= defaultJobTimeout {
		return nil
	}
	return fmt.Appendf(nil, "runner:\n  timeout: %ds\n", c.JobTimeoutSeconds)
}

// credentialFiles are the keys of the Secret that a container gets, with their paths below credentialsFolder.
func credentialFiles(c v1alpha1.RunnerConfig) []corev1.KeyToPath {
	files := []corev1.KeyToPath{{Key: tokenKey, Path: tokenKey}}
	if len(c.Forgejo.CABundle) > 0 {
		files = append(files, corev1.KeyToPath{Key: caKey, Path: path.Join(path.Base(caFolder), caKey)})
	}
	if configFile(c) != nil {
		files = append(files, corev1.KeyToPath{Key: configKey, Path: configKey})
	}
	return files
}

// RegistrationOf returns the registration that a Secret from [Credentials] names. It returns false for any other Secret.
func RegistrationOf(s *corev1.Secret) (v1alpha1.Registration, bool) {
	id, err := strconv.ParseInt(s.Annotations[names.AnnotationRegistration], 10, 64)
	r := v1alpha1.Registration{ID: id, UUID: s.Annotations[names.AnnotationRegistrationUUID]}
	return r, err == nil && r.UUID != "" && len(s.Data[tokenKey]) > 0
}

// labels appends ":host" to each label, so that jobs run directly in the runner's container or machine.
func labels(c v1alpha1.RunnerConfig) []string {
	all := make([]string, 0, len(c.Labels))
	for _, l := range c.Labels {
		all = append(all, l+":host")
	}
	return all
}
