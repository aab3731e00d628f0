package install

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/pullsecret"
	"github.com/steading-dev/steading/internal/textfile"
)

// registrySecret is the pull Secret of --registry-config. Crossplane and provider-runtime each have a copy in their namespace.
const registrySecret = "steading-registry" //nolint:gosec // G101: the name of a Secret.

// useCredential reads the --registry-config file, and names the pull Secret in the values. It keeps only the credential for
// Steading's registry, since the file may have the user's other logins too.
func (s *Source) useCredential(v *values, registry string) error {
	if s.RegistryConfig == "" {
		return nil
	}
	text, err := textfile.Read(s.RegistryConfig)
	if err != nil {
		return fmt.Errorf("cannot read the --registry-config file: %w", err)
	}
	host, repository, _ := strings.Cut(registry, "/")
	all, _ := pullsecret.Parse(text) // Ignore the error: a malformed file is reported below as having no credential.
	logins := all.For(host, repository+"/")
	if len(logins) == 0 {
		return fmt.Errorf(`%s has no credential for %s: write {"auths": {"%[2]s": {"username": "...", "password": "..."}}}, or name another registry with --registry`,
			s.RegistryConfig, host)
	}
	auth := base64.StdEncoding.EncodeToString([]byte(logins[0].Username + ":" + logins[0].Password))
	// Use the canonical host: Crossplane matches Docker Hub only as index.docker.io.
	s.credential, err = json.Marshal(map[string]map[string]map[string]string{"auths": {pullsecret.HostOf(host): {"auth": auth}}})
	if !slices.Contains(v.Packages.PullSecrets, registrySecret) {
		v.Packages.PullSecrets = append(v.Packages.PullSecrets, registrySecret)
	}
	v.Settings.Runtime.PullSecretRef = &steading.LocalSecretReference{Name: registrySecret}
	return err
}

// pullSecrets returns the Secret of --registry-config for a namespace, or none without that flag.
func (s *Source) pullSecrets(namespace string) []*corev1.Secret {
	if s.credential == nil {
		return nil
	}
	secret := newSecret(registrySecret, map[string][]byte{corev1.DockerConfigJsonKey: s.credential})
	secret.Namespace = namespace
	secret.Type = corev1.SecretTypeDockerConfigJson
	return []*corev1.Secret{secret}
}

// credentialHint returns advice to append to a Helm error if the platform uses a private registry and --registry-config was not given.
// Otherwise it returns "". The flag is needed on every run, because Helm reads its credential only from a file.
func (s *Source) credentialHint(v *values) string {
	if s.RegistryConfig != "" || !slices.Contains(v.Packages.PullSecrets, registrySecret) {
		return ""
	}
	return "\nThe platform was installed from a private registry. Pass --registry-config FILE again, so that Helm can fetch the chart"
}

// withLoginPullSecret extends the step that installs Steading's chart, so that it creates the pull Secret of --registry-config as soon as
// the chart has created the Secret's namespace. If the Secret were created after the step, the login service's pods would already be in an
// image pull back-off of minutes.
func (o *Install) withLoginPullSecret(release step) step {
	secret := o.Source.pullSecrets(names.SystemNamespace)[0]
	return step{release.what + ", and create the Secret " + secret.Name, func(ctx context.Context) error {
		creating, cancel := context.WithCancel(ctx)
		defer cancel()
		created := make(chan error, 1)
		go func() {
			created <- o.progress.await(creating, "the Secret "+secret.Name, func(ctx context.Context) error {
				err := o.Caller.Create(ctx, secrets.Named(secret.Namespace, ""), secret.DeepCopy())
				if kerrors.IsAlreadyExists(err) { // The response to an earlier attempt was lost.
					return nil
				}
				return markPermanent(err)
			})
		}()
		if err := release.do(ctx); err != nil {
			cancel()
			<-created //nolint:errcheck // The Secret's creation was canceled, so only the release's error matters.
			return err
		}
		return <-created
	}}
}
