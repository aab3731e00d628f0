// Package sshconfig configures the OpenSSH client to connect to environments. It stores its settings in a separate file, which the user's
// configuration includes with one line.
package sshconfig

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"github.com/steading-dev/steading/internal/shellword"
)

// DefaultSuffix is the last label of the hostnames, as in globex.shop.steading.
const DefaultSuffix = "steading"

// Hosts describes the SSH hosts for the environments of one platform.
type Hosts struct {
	Suffix string
	// Proxy is the ProxyCommand and its arguments. The hostname is appended to them.
	Proxy []string
	// System is the local operating system, as in runtime.GOOS.
	System string
}

const windows = "windows"

// fixed lists the SSH options that are the same for every platform, which are all except ProxyCommand.
var fixed = []string{
	// Disable host key checks. The API server's certificate already authenticates the remote side, and the agent in the pod generates a new
	// host key for each connection.
	"StrictHostKeyChecking no", "UserKnownHostsFile /dev/null", "GlobalKnownHostsFile /dev/null", "UpdateHostKeys no", "LogLevel ERROR",
	// No timeout, because starting an environment can take minutes.
	"ConnectTimeout 0",
	"ServerAliveInterval 30",
	// Select AES-GCM, for which CPUs have hardware acceleration, unlike for OpenSSH's default cipher.
	"Ciphers aes128-gcm@openssh.com",
}

var (
	label     = regexp.MustCompile(`^[a-z]([a-z0-9-]*[a-z0-9])?$`)
	plainWord = regexp.MustCompile(`^[A-Za-z0-9_./=:@+-]+$`)
)

// Section returns the settings as a Host section of a configuration file.
func (h Hosts) Section() (string, error) {
	settings, err := h.settings()
	return h.heading() + "\n  " + strings.Join(settings, "\n  ") + "\n", err
}

// Arguments returns the settings for ssh's command line.
func (h Hosts) Arguments() ([]string, error) {
	settings, err := h.settings()
	var args []string
	for _, s := range settings {
		args = append(args, "-o", s)
	}
	return args, err
}

// Host patterns that exclude hostnames containing a quote. They are enclosed in double quotes, because the library that editors read the
// file with supports no other quoting.
const (
	notSingleQuoted = `"!*'*"`
	notDoubleQuoted = `"!*\"*"`
	// legacyNotDoubleQuoted is how v0.4.0 and earlier wrote notDoubleQuoted. It causes editors to show an empty list of hosts.
	legacyNotDoubleQuoted = `'!*"*'`
)

// heading returns the Host line. It excludes hostnames that could break out of the quotes around %h in the ProxyCommand. This prevents
// command injection by an untrusted hostname, such as one in the URL of a git submodule.
func (h Hosts) heading() string {
	if h.System == windows {
		return "Host *." + h.Suffix + " " + notDoubleQuoted
	}
	return "Host *." + h.Suffix + " " + notSingleQuoted
}

func (h Hosts) settings() ([]string, error) {
	if !label.MatchString(h.Suffix) {
		return nil, fmt.Errorf("%q is not a valid suffix: write one word of lower-case letters, digits and hyphens", h.Suffix)
	}
	quote, host := quoteForShell, "'%h'"
	if h.System == windows {
		quote, host = quoteForWindows, `"%h"`
	}
	if h.System == windows && h.Proxy[0] == "env" {
		return nil, errors.New("on Windows, ssh can use only one kubeconfig file: name it with --kubeconfig")
	}
	command := []string{"ProxyCommand"}
	for _, word := range h.Proxy {
		if strings.ContainsFunc(word, unicode.IsControl) {
			return nil, fmt.Errorf("%q has a control character, which is not allowed in an SSH config: rename it", word)
		}
		command = append(command, strings.ReplaceAll(quote(word), "%", "%%"))
	}
	return append([]string{strings.Join(command, " ") + " -- " + host}, fixed...), nil
}

// quoteForShell quotes a word for the user's shell, which runs the ProxyCommand. The result works in both sh and fish. It prefers double
// quotes wherever they are safe, because VSCodium runs the command without a shell and supports only double quotes.
func quoteForShell(word string) string {
	switch {
	case plainWord.MatchString(word):
		return word
	case !strings.ContainsAny(word, "\"$`\\!"):
		return `"` + word + `"`
	default:
		parts := strings.Split(word, `\`) // Unlike sh, fish interprets a backslash within single quotes.
		for i, part := range parts {
			parts[i] = shellword.Quote(part)
		}
		return strings.Join(parts, `\\`)
	}
}

// windowsPath matches an absolute Windows path, optionally preceded by "--flag=".
var windowsPath = regexp.MustCompile(`^(--[a-z-]+=)?([A-Za-z]:|\\)\\`)

// quoteForWindows quotes a word for Windows. It converts paths to forward slashes, since VSCodium drops backslashes.
func quoteForWindows(word string) string {
	if windowsPath.MatchString(word) {
		word = strings.ReplaceAll(word, `\`, "/")
	}
	if plainWord.MatchString(word) {
		return word
	}
	return `"` + strings.ReplaceAll(word, `"`, `\"`) + `"`
}

// HostOf returns the hostname in the argument that a ProxyCommand received. It strips the shell quotes, which VSCodium passes through
// literally.
func HostOf(argument string) string {
	if len(argument) > 1 && argument[0] == '\'' && argument[len(argument)-1] == '\'' {
		return argument[1 : len(argument)-1]
	}
	return argument
}
