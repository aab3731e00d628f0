package clone

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
)

// A secret is the directory where a repository's Secret is mounted. Every key is optional.
type secret string

// mounted is where the runtime chart mounts the repository's Secret.
const mounted secret = "/.steading/git"

const (
	keyCA         = "ca.crt"
	keyPassword   = "password"
	keyPrivate    = "ssh-privatekey"
	keyPassphrase = "passphrase"
	keyKnownHosts = "known_hosts"
	// keyURL is added by the chart, and identifies the server that the credential is for. The clone's own config cannot be used for that,
	// because it may contain an earlier URL.
	keyURL = "url"
)

func (s secret) file(key string) string { return filepath.Join(string(s), key) }

func (s secret) read(key string) string {
	value, _ := os.ReadFile(s.file(key)) //nolint:gosec // A key of the mounted Secret.
	return strings.TrimRight(strings.TrimPrefix(string(value), "\ufeff"), "\r\n")
}

// isFor reports whether the credential may be sent to a server.
func (s secret) isFor(server repoURL) bool {
	own, err := parseRepoURL(s.read(keyURL))
	return err == nil && server.scheme != "http" && own.sameServer(server)
}

// username returns the username from the Secret or the URL, or a default. Most servers accept a token with any username.
func (s secret) username(server repoURL) string {
	if server.host == "bitbucket.org" {
		return cmp.Or(s.read("username"), server.user, "x-token-auth")
	}
	return cmp.Or(s.read("username"), server.user, "git")
}

// Credential handles an operation of git's credential helper protocol. It returns the credential only for the repository's own server.
func Credential(operation string, request io.Reader, answer io.Writer) error {
	return mounted.answer(operation, request, answer)
}

func (s secret) answer(operation string, request io.Reader, answer io.Writer) error {
	asked := map[string]string{}
	for lines := bufio.NewScanner(request); lines.Scan() && lines.Text() != ""; {
		key, value, _ := strings.Cut(lines.Text(), "=")
		asked[key] = value
	}
	server, _ := parseRepoURL(asked["protocol"] + "://" + asked["host"])
	if operation != "get" || s.read(keyPassword) == "" || server.scheme != "https" || !s.isFor(server) {
		return nil
	}
	server.user = asked["username"]
	_, err := fmt.Fprintf(answer, "username=%s\npassword=%s\n", s.username(server), s.read(keyPassword))
	return err
}
