package pull

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/engine"
)

// Logins reads Secrets of type kubernetes.io/dockerconfigjson. Later ones win, and empty names are left out.
func Logins(ctx context.Context, r client.Reader, namespace string, secrets ...string) (engine.Logins, error) {
	all := engine.Logins{}
	for _, name := range secrets {
		if name == "" {
			continue
		}
		secret, key := &corev1.Secret{}, client.ObjectKey{Namespace: namespace, Name: name}
		if err := r.Get(ctx, key, secret); err != nil {
			return nil, errors.Wrapf(err, "cannot read the registry logins in Secret %s", key)
		}
		logins, ok := parseLogins(secret.Data[corev1.DockerConfigJsonKey])
		if !ok {
			return nil, errors.Errorf("Secret %s has no valid key %s: make it with kubectl create secret docker-registry", key, corev1.DockerConfigJsonKey)
		}
		maps.Copy(all, logins)
	}
	return all, nil
}

// parseLogins returns false instead of an error, because the error might quote the Secret.
func parseLogins(config []byte) (engine.Logins, bool) {
	var file struct {
		Auths map[string]struct {
			Username string `json:"username"`
			Password string `json:"password"`
			Auth     []byte `json:"auth"`
		} `json:"auths"`
	}
	if json.Unmarshal(config, &file) != nil {
		return nil, false
	}
	logins := engine.Logins{}
	for _, server := range slices.Sorted(maps.Keys(file.Auths)) {
		a := file.Auths[server]
		if len(a.Auth) > 0 {
			a.Username, a.Password, _ = strings.Cut(string(a.Auth), ":")
		}
		host, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(server, "https://"), "http://"), "/")
		if host == "index.docker.io" || host == "registry-1.docker.io" {
			host = "docker.io"
		}
		logins[host] = engine.Login{Username: a.Username, Password: a.Password}
	}
	return logins, true
}
