package clone

import (
	"cmp"
	"errors"
	"net/url"
	"regexp"
	"strings"
)

// A repoURL is a parsed repository URL.
type repoURL struct {
	// text is the URL as it was written.
	text string
	// host is in lower case. port is empty if it is the scheme's default.
	scheme, user, host, port, path string
}

var (
	withScheme   = regexp.MustCompile(`^(https?|ssh)://(?:([^/@:\s]+)@)?(\w[\w.-]*)(?::(\d+))?(/\S*)?$`)
	scpLike      = regexp.MustCompile(`^(\w[^/@:\s]*)@(\w[\w.-]*):([^-\s]\S*)$`)
	defaultPorts = map[string]string{"http": "80", "https": "443", "ssh": "22"}
)

func parseRepoURL(text string) (repoURL, error) {
	if m := scpLike.FindStringSubmatch(text); m != nil {
		return repoURL{text: text, scheme: "ssh", user: m[1], host: strings.ToLower(m[2]), path: m[3]}, nil
	}
	m := withScheme.FindStringSubmatch(text)
	if m == nil {
		return repoURL{}, errors.New("spec.repository.url is not a valid repository URL; write it as https://git.example.com/acme/shop, without a password")
	}
	a := repoURL{text: text, scheme: m[1], user: unescaped(m[2]), host: strings.ToLower(m[3]), port: m[4], path: m[5]}
	if a.port == defaultPorts[a.scheme] {
		a.port = ""
	}
	return a, nil
}

func unescaped(s string) string {
	if plain, err := url.PathUnescape(s); err == nil {
		return plain
	}
	return s
}

func (a repoURL) bySSH() bool { return a.scheme == "ssh" }

func (a repoURL) hostPort() string { return a.host + ":" + cmp.Or(a.port, defaultPorts[a.scheme]) }

// sameServer reports whether two URLs refer to the same git server. It compares ports only if both URLs use SSH or neither does, because
// one server has different ports for SSH and for HTTPS.
func (a repoURL) sameServer(b repoURL) bool {
	return a.host == b.host && (a.bySSH() != b.bySSH() || a.port == b.port)
}

// sameRepository reports whether the URL text refers to the same repository as a.
func (a repoURL) sameRepository(text string) bool {
	b, err := parseRepoURL(text)
	a, b = a.canonical(), b.canonical()
	return err == nil && a.sameServer(b) && a.path == b.path
}

func (a repoURL) canonical() repoURL {
	a.path = strings.TrimSuffix(strings.Trim(unescaped(a.path), "/"), ".git")
	switch a.host { // Azure DevOps has another host and path for SSH.
	case "ssh.dev.azure.com":
		a.host, a.path = "dev.azure.com", strings.TrimPrefix(a.path, "v3/")
	case "dev.azure.com":
		a.path = strings.Replace(a.path, "/_git/", "/", 1)
	}
	return a
}
