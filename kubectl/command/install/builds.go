package install

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/pullsecret"
	"github.com/steading-dev/steading/internal/textfile"
)

// These suffixes are appended to a tenant's name to form the names of its build Secrets.
const pullSuffix, pushSuffix = "-pull", "-push"

// buildLogins holds the registry credentials of a tenant. Every build can read the pull credentials.
type buildLogins struct{ pull, push pullsecret.Logins }

// buildLogins returns the credentials in the Secrets of the existing tenant.
func (t Team) buildLogins(at *cluster) (l buildLogins) {
	read := func(ref *steading.LocalSecretReference) pullsecret.Logins {
		if ref == nil || at.secret(ref.Name) == nil {
			return nil
		}
		logins, _ := pullsecret.Parse(at.secret(ref.Name).Data[corev1.DockerConfigJsonKey]) // Ignore the error: a build reports an invalid Secret.
		return logins
	}
	has := at.tenant(t.Name)
	if has != nil && has.Spec.Registry != nil {
		l.pull = read(has.Spec.Registry.PullSecretRef)
	}
	if has != nil && has.Spec.Builds != nil {
		l.push = read(has.Spec.Builds.PushSecretRef)
	}
	return l
}

// secrets returns the Secrets for the files of --pull-config and --push-config, and the credentials that the tenant will have once they are
// applied.
func (t Team) secrets(at *cluster) (all []*corev1.Secret, l buildLogins, _ error) {
	l = t.buildLogins(at)
	if t.PullConfig != "" {
		s, logins, err := readDockerConfig(t.PullConfig, t.Name+pullSuffix, append([]string{t.Builds}, t.PullRegistries...))
		if err != nil {
			return nil, l, err
		}
		if err := t.checkPullRegistries(logins); err != nil {
			return nil, l, err
		}
		all = append(all, s)
		l.pull = logins
	}
	if t.PushConfig != "" {
		s, logins, err := readDockerConfig(t.PushConfig, t.Name+pushSuffix, []string{t.Builds})
		if err != nil {
			return nil, l, err
		}
		if len(logins) == 0 {
			return nil, l, noCredential(t.PushConfig, t.Builds)
		}
		all = append(all, s)
		l.push = logins
	}
	if len(all) > 0 && l.pull.SharesPassword(l.push) {
		return nil, l, fmt.Errorf("tenant %s would pull and push with the same password, and every build can read the pull credential: "+
			"pass a read-only credential with --pull-config", t.Name)
	}
	return all, l, nil
}

// checkPullRegistries checks that logins contains credentials for each registry in --pull-registry. If that flag is set, the registry of
// --builds needs no credentials, because it may be public.
func (t Team) checkPullRegistries(logins pullsecret.Logins) error {
	if len(t.PullRegistries) == 0 && len(logins) == 0 {
		return fmt.Errorf("%w. Alternatively, name the registries that builds pull from with --pull-registry", noCredential(t.PullConfig, t.Builds))
	}
	for _, registry := range t.PullRegistries {
		if len(logins.For(registry, "")) == 0 {
			return noCredential(t.PullConfig, registry)
		}
	}
	return nil
}

// readDockerConfig reads a docker config.json, and returns a Secret with only the entries for the given registries. The filter is needed
// because an operator's own file often has credentials for many other registries.
func readDockerConfig(file, name string, registries []string) (*corev1.Secret, pullsecret.Logins, error) {
	text, err := textfile.Read(file)
	if err != nil {
		return nil, nil, fmt.Errorf("cannot read the credential for builds: %w", err)
	}
	text, err = pullsecret.Restrict(text, registries...)
	if err != nil {
		return nil, nil, noCredential(file, registries[0])
	}
	logins, err := pullsecret.Parse(text)
	if err != nil {
		return nil, nil, noCredential(file, registries[0])
	}
	s := newSecret(name, map[string][]byte{corev1.DockerConfigJsonKey: text})
	s.Type = corev1.SecretTypeDockerConfigJson
	return s, logins, nil
}

func noCredential(file, registry string) error {
	return fmt.Errorf(`%s has no credential for %s: write {"auths": {"%[2]s": {"username": "...", "password": "..."}}}`, file, hostOf(registry))
}

// describeBuilds returns the plan's line about builds. It lists the registries whose credentials builds can read, so that the operator sees
// them before confirming the plan.
func (t Team) describeBuilds(at *cluster) string {
	prefix := t.Builds
	if has := at.tenant(t.Name); prefix == "" && has != nil && has.Spec.Builds != nil && has.Spec.Registry != nil {
		prefix = has.Spec.Registry.Prefix
	}
	if prefix == "" {
		return "on users' computers; pass --builds REGISTRY/PATH to build in the cluster"
	}
	text := "in the cluster, pushed to " + prefix
	_, l, _ := t.secrets(at) // Ignore the error: it was reported when the plan was built.
	hosts := l.pull.Hosts()
	if len(hosts) > 0 {
		text += ". Every build can read the pull credentials for " + strings.Join(hosts, ", ")
	}
	if lost := slices.DeleteFunc(t.buildLogins(at).pull.Hosts(), func(host string) bool { return slices.Contains(hosts, host) }); len(lost) > 0 {
		text += ". Builds and environments lose the credentials for " + strings.Join(lost, ", ") + ", unless you list those registries with --pull-registry"
	}
	if l.pull.SharesPassword(l.push) {
		text += ". Warning: the pull credentials can also push, so any build can overwrite the tenant's images; replace them with --builds and --pull-config"
	}
	return text
}
