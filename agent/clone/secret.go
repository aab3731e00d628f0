package clone

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/transport"
	"github.com/go-git/go-git/v5/plumbing/transport/http"
)

// A secret is the folder with the keys of a repository's Secret. Every key is optional.
type secret string

// mounted is where the runtime chart mounts the repository's Secret.
const mounted secret = "/.steading/git"

// Credential answers an operation of git's credential protocol.
func Credential(operation string) string { return mounted.answer(operation) }

const keyCA = "ca.crt"

func (s secret) file(key string) string { return filepath.Join(string(s), key) }

func (s secret) read(key string) string {
	value, _ := os.ReadFile(s.file(key))
	return strings.TrimRight(string(value), "\r\n")
}

// username defaults to "git", because servers accept a token with any name.
func (s secret) username() string { return cmp.Or(s.read("username"), "git") }

func (s secret) auth() transport.AuthMethod {
	if s.read("password") == "" {
		return nil
	}
	return &http.BasicAuth{Username: s.username(), Password: s.read("password")}
}

// answer an operation of git's credential protocol. There is nothing to store or erase.
func (s secret) answer(operation string) string {
	if operation != "get" || s.auth() == nil {
		return ""
	}
	return "username=" + s.username() + "\npassword=" + s.read("password") + "\n"
}
