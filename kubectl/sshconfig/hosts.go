// Package sshconfig tells OpenSSH's client how to reach environments. It keeps its settings in a file of its own, which one line of the
// user's file includes.
package sshconfig

import (
	"errors"
	"fmt"
	"regexp"
	"runtime"
	"strings"
	"unicode"
)

// DefaultSuffix ends the host names, as in globex.shop.steading.
const DefaultSuffix = "steading"

// Hosts are the environments of one platform.
type Hosts struct {
	Suffix string
	// Proxy is a program and its arguments. The host's name follows them.
	Proxy []string
}

// fixed are the settings beside ProxyCommand.
var fixed = []string{
	// The API server's certificate proves the other side, and the agent has a new key for each connection.
	"StrictHostKeyChecking no", "UserKnownHostsFile /dev/null", "GlobalKnownHostsFile /dev/null", "UpdateHostKeys no", "LogLevel ERROR",
	// A start can take minutes.
	"ConnectTimeout 0",
	"ServerAliveInterval 30",
	// Processors have instructions for it, which they lack for the client's default.
	"Ciphers aes128-gcm@openssh.com",
}

var (
	label     = regexp.MustCompile(`^[a-z]([a-z0-9-]*[a-z0-9])?$`)
	plainWord = regexp.MustCompile(`^[A-Za-z0-9_./=:@+-]+$`)
)

// Section returns the settings for a file.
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

// heading leaves out the names that could end the quotes around %h. Others choose host names too, as in a git submodule's address.
func (h Hosts) heading() string {
	if runtime.GOOS == "windows" {
		return "Host *." + h.Suffix + ` '!*"*'`
	}
	return "Host *." + h.Suffix + ` "!*'*"`
}

func (h Hosts) settings() ([]string, error) {
	if !label.MatchString(h.Suffix) {
		return nil, fmt.Errorf("%q is no suffix: write one word of lower-case letters, digits and hyphens", h.Suffix)
	}
	if runtime.GOOS == "windows" && h.Proxy[0] == "env" {
		return nil, errors.New("on Windows, ssh can use only one kubeconfig file: name it with --kubeconfig")
	}
	command := []string{"ProxyCommand"}
	for _, word := range h.Proxy {
		if strings.ContainsFunc(word, unicode.IsControl) {
			return nil, fmt.Errorf("%q has a control character, which ssh's settings cannot hold: rename it", word)
		}
		command = append(command, strings.ReplaceAll(quote(word), "%", "%%"))
	}
	return append([]string{strings.Join(command, " ") + " -- " + quote("%h")}, fixed...), nil
}

// quote makes one word for the user's shell, which runs a ProxyCommand. Fish too reads this as sh does.
func quote(word string) string {
	switch {
	case plainWord.MatchString(word):
		return word
	case runtime.GOOS == "windows":
		return `"` + strings.ReplaceAll(word, `"`, `\"`) + `"`
	default:
		return "'" + strings.NewReplacer(`'`, `'\''`, `\`, `'\\'`).Replace(word) + "'"
	}
}
