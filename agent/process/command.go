package process

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	shells = []string{"sh", "ash", "bash", "dash", "ksh", "zsh", "fish", "csh", "tcsh"}
	// deaf programs leave SIGTERM to the kernel, which drops it for a container's first process.
	deaf = regexp.MustCompile(`^(sleep|tail|cat|node|nodejs|deno|bun|python[0-9.]*|ipython3?|ruby|irb|perl[0-9.]*|php|lua|julia|R|jshell|ghci)$`)
	// firstOnly matches the inits that refuse to run behind another one: those of s6-overlay, systemd and the like.
	firstOnly = regexp.MustCompile(`(^|[\s;&"'])((/usr)?(/s?bin)?/init|\S*/systemd|\S*s6-overlay-suexec)($|[\s;&"'])`)
)

// IsInit reports whether a command line starts an init that has to be the container's first process.
func IsInit(command []string) bool {
	return len(command) > 0 && (command[0] == "init" || command[0] == "systemd" || slices.ContainsFunc(command, firstOnly.MatchString))
}

// WantsInit reports whether an image's command line is known to be better off behind an init: it is a shell's prompt, an interpreter,
// or a program that only waits. A script of the image could start anything, so only the usual wrapper of official images is passed.
func WantsInit(command []string) bool {
	if len(command) == 0 || IsInit(command) {
		return false
	}
	switch name := path.Base(command[0]); {
	case name == "exec", name == "env", name == "docker-entrypoint.sh", name == "docker-php-entrypoint":
		return WantsInit(command[1:])
	case isShell(command) && len(command) == 3 && command[1] == "-c":
		return !strings.ContainsAny(command[2], ";&|\n$`") && WantsInit(strings.Fields(command[2]))
	default:
		return isPrompt(command) || deaf.MatchString(name)
	}
}

// isShell accepts the leading dash that marks a login shell.
func isShell(command []string) bool {
	return len(command) > 0 && slices.Contains(shells, strings.TrimPrefix(path.Base(command[0]), "-"))
}

// isPrompt reports whether a command line is a shell without a script. Such a shell ignores SIGTERM.
func isPrompt(command []string) bool {
	if !isShell(command) {
		return false
	}
	for args := command[1:]; len(args) > 0; args = args[1:] {
		switch arg := args[0]; {
		case (arg == "--rcfile" || arg == "--init-file") && len(args) > 1: // As editors start their terminals.
			args = args[1:]
		case !strings.HasPrefix(arg, "-"):
			return false
		}
	}
	return true
}
