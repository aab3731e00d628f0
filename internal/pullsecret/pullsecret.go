// Package pullsecret reads Secrets of type kubernetes.io/dockerconfigjson, for clusters and machines alike. It matches hosts, paths
// and wildcards as the kubelet does.
package pullsecret

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"
)

// DockerHub is the canonical host for all of Docker Hub's registry names.
const DockerHub = "index.docker.io"

// errNotJSON replaces the decoder's error, which could quote part of the secret.
var errNotJSON = errors.New(`cannot read the registry credential: .dockerconfigjson is not JSON of the form {"auths": {"<host>": {...}}}`)

// A Login is a username and a password for a registry.
type Login struct{ Username, Password string }

// Logins maps a host, or a host and a path, to its login: r.example.com, r.example.com/team, *.example.com. A host without an entry is read
// anonymously.
type Logins map[string]Login

// Parse reads the key .dockerconfigjson of a Secret. Entries without a user or a password are left out.
func Parse(dockerconfigjson []byte) (Logins, error) {
	var config struct {
		Auths map[string]struct {
			Username string `json:"username"`
			Password string `json:"password"`
			Auth     string `json:"auth"`
		} `json:"auths"`
	}
	if err := json.Unmarshal(dockerconfigjson, &config); err != nil {
		return nil, errNotJSON
	}
	logins := Logins{}
	for _, server := range slices.Sorted(maps.Keys(config.Auths)) { // Sort for a stable result: two spellings may map to the same key.
		entry := config.Auths[server]
		user, password := entry.Username, entry.Password
		if user == "" || password == "" {
			user, password = decodeAuth(entry.Auth)
		}
		if user != "" && password != "" {
			logins[keyOf(server)] = Login{Username: user, Password: password}
		}
	}
	return logins, nil
}

// Over returns l, plus base's entries for the hosts that have no entry in l.
func (l Logins) Over(base Logins) Logins {
	merged := Logins{}
	maps.Copy(merged, base)
	for own := range l {
		maps.DeleteFunc(merged, func(key string, _ Login) bool { return hostMatches(HostOf(own), HostOf(key)) })
	}
	maps.Copy(merged, l)
	return merged
}

// For returns the logins to try for a repository, longest path first. If no entry's path matches, it returns all logins for the host. This
// differs from the kubelet, which would try none.
func (l Logins) For(host, repository string) []Login {
	var matching, others []Login
	for _, key := range slices.Backward(slices.Sorted(maps.Keys(l))) {
		switch _, prefix, _ := strings.Cut(key, "/"); {
		case !hostMatches(HostOf(key), HostOf(host)):
		case strings.HasPrefix(repository, prefix):
			matching = append(matching, l[key])
		default:
			others = append(others, l[key])
		}
	}
	if len(matching) > 0 {
		return matching
	}
	return others
}

// labelsAsPath converts a host to a path for path.Match, so that an asterisk matches only one DNS label, and never the port.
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
		return HostOf(server)
	}
	return HostOf(server) + "/" + prefix
}

func decodeAuth(auth string) (user, password string) {
	raw, err := base64.StdEncoding.DecodeString(strings.TrimSpace(auth))
	if err != nil {
		return "", ""
	}
	user, password, _ = strings.Cut(string(raw), ":")
	return user, strings.TrimRight(password, "\x00")
}

// HostOf returns the host of a registry address in lower case, without scheme and path. It returns [DockerHub] for all of Docker Hub's
// registry names.
func HostOf(server string) string {
	if _, rest, ok := strings.Cut(server, "://"); ok {
		server = rest
	}
	host, _, _ := strings.Cut(server, "/")
	switch host = strings.ToLower(host); host {
	case "docker.io", "registry-1.docker.io":
		return DockerHub
	default:
		return strings.TrimSuffix(host, ":443")
	}
}
