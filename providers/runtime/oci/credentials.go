package oci

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
)

// Credentials by host, or host and path: r.example.com, r.example.com/team, *.example.com. A host without an entry is read
// anonymously. A credential is sent only to its registry and to the token service that the registry names.
type Credentials map[string]authn.AuthConfig

// ParseCredentials reads the key .dockerconfigjson of a Secret. Entries without a user or a password are left out.
func ParseCredentials(dockerconfigjson []byte) (Credentials, error) {
	var config struct {
		Auths map[string]struct {
			Username string `json:"username"`
			Password string `json:"password"`
			Auth     string `json:"auth"`
		} `json:"auths"`
	}
	if err := json.Unmarshal(dockerconfigjson, &config); err != nil {
		// The JSON error could quote part of the secret.
		return nil, errors.New("cannot read the registry credential: .dockerconfigjson is not JSON of the form {\"auths\": {\"<host>\": {...}}}")
	}
	c := Credentials{}
	for server, entry := range config.Auths {
		user, password := entry.Username, entry.Password
		if user == "" || password == "" {
			user, password = decodeAuth(entry.Auth)
		}
		if user == "" || password == "" {
			continue
		}
		c[keyOf(server)] = authn.AuthConfig{Username: user, Password: password}
	}
	return c, nil
}

// Over returns c with base's entries for the hosts that c has none for.
func (c Credentials) Over(base Credentials) Credentials {
	merged := Credentials{}
	maps.Copy(merged, base)
	for own := range c {
		maps.DeleteFunc(merged, func(key string, _ authn.AuthConfig) bool { return hostMatches(hostOf(own), hostOf(key)) })
	}
	maps.Copy(merged, c)
	return merged
}

// of returns the credentials to try for a repository, longest path first as the kubelet does. If no path matches, it returns all
// credentials for the host.
func (c Credentials) of(repo name.Repository) []authn.Authenticator {
	var matching, others []authn.Authenticator
	for _, key := range slices.Backward(slices.Sorted(maps.Keys(c))) {
		switch host, prefix, _ := strings.Cut(key, "/"); {
		case !hostMatches(host, hostOf(repo.RegistryStr())):
		case strings.HasPrefix(repo.RepositoryStr(), prefix):
			matching = append(matching, authn.FromConfig(c[key]))
		default:
			others = append(others, authn.FromConfig(c[key]))
		}
	}
	if len(matching) > 0 {
		return matching
	}
	return others
}

// labelsAsPath keeps an asterisk from matching more than one label, or a port.
var labelsAsPath = strings.NewReplacer(".", "/", ":", "//")

func hostMatches(pattern, host string) bool {
	matches, _ := path.Match(labelsAsPath.Replace(pattern), labelsAsPath.Replace(host))
	return matches || pattern == host
}

// keyOf returns an entry's host and path, without the /v1 or /v2 that docker login adds.
func keyOf(server string) string {
	if _, rest, ok := strings.Cut(server, "://"); ok {
		server = rest
	}
	_, prefix, _ := strings.Cut(server, "/")
	if version, rest, _ := strings.Cut(prefix, "/"); version == "v1" || version == "v2" {
		prefix = rest
	}
	if prefix == "" {
		return hostOf(server)
	}
	return hostOf(server) + "/" + prefix
}

func decodeAuth(auth string) (user, password string) {
	raw, err := base64.StdEncoding.DecodeString(strings.TrimSpace(auth))
	if err != nil {
		return "", ""
	}
	user, password, _ = strings.Cut(string(raw), ":")
	return user, strings.TrimRight(password, "\x00")
}

// hostOf strips scheme and path and folds case. All of Docker Hub's registry names are one host.
func hostOf(server string) string {
	if _, rest, ok := strings.Cut(server, "://"); ok {
		server = rest
	}
	host, _, _ := strings.Cut(server, "/")
	switch host = strings.ToLower(host); host {
	case "docker.io", "registry-1.docker.io":
		return name.DefaultRegistry
	default:
		return strings.TrimSuffix(host, ":443")
	}
}
