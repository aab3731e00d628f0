// Package sshconfig tells OpenSSH's client how to reach environments. It keeps its settings in a file of its own, which one line of the
// user's file includes.
package sshconfig

import (
	"errors"
	"fmt"
	"regexp"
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
	// System is the computer's, as in runtime.GOOS.
	System string
}

const windows = "windows"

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

// Patterns that leave out the hosts with a quote in their name. Editors read the file with a library that knows only double quotes.
const (
	notSingleQuoted = `"!*'*"`
	notDoubleQuoted = `"!*\"*"`
	// unreadable is how v0.4.0 and earlier wrote notDoubleQuoted. It empties an editor's list of hosts.
	unreadable = `'!*"*'`
)

// heading leaves out the names that could end the quotes around %h. Others choose host names too, as in a git submodule's address.
func (h Hosts) heading() string {
	if h.System == windows {
		return "Host *." + h.Suffix + " " + notDoubleQuoted
	}
	return "Host *." + h.Suffix + " " + notSingleQuoted
}

func (h Hosts) settings() ([]string, error) {
	if !label.MatchString(h.Suffix) {
		return nil, fmt.Errorf("%q is no suffix: write one word of lower-case letters, digits and hyphens", h.Suffix)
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
			return nil, fmt.Errorf("%q has a control character, which ssh's settings cannot hold: rename it", word)
		}
		command = append(command, strings.ReplaceAll(quote(word), "%", "%%"))
	}
	return append([]string{strings.Join(command, " ") + " -- " + host}, fixed...), nil
}

// quoteForShell makes one word for the user's shell, which runs a ProxyCommand. Fish too reads this as sh does. VSCodium uses no shell
// and knows only double quotes, so those are taken wherever they are safe.
func quoteForShell(word string) string {
	switch {
	case plainWord.MatchString(word):
		return word
	case !strings.ContainsAny(word, "\"$`\\!"):
		return `"` + word + `"`
	default:
		return "'" + strings.NewReplacer(`'`, `'\''`, `\`, `'\\'`).Replace(word) + "'"
	}
}

// windowsPath matches an absolute path, also as the value of a flag.
var windowsPath = regexp.MustCompile(`^(--[a-z-]+=)?([A-Za-z]:|\\)\\`)

// quoteForWindows writes a path with slashes, since VSCodium drops backslashes.
func quoteForWindows(word string) string {
	if windowsPath.MatchString(word) {
		word = strings.ReplaceAll(word, `\`, "/")
	}
	if plainWord.MatchString(word) {
		return word
	}
	return `"` + strings.ReplaceAll(word, `"`, `\"`) + `"`
}

// HostOf returns the name that a ProxyCommand has got. VSCodium passes on the quotes that are meant for a shell.
func HostOf(argument string) string {
	if len(argument) > 1 && argument[0] == '\'' && argument[len(argument)-1] == '\'' {
		return argument[1 : len(argument)-1]
	}
	return argument
}
