package process

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	shells = []string{"sh", "ash", "bash", "dash", "ksh", "zsh", "fish", "csh", "tcsh"}
	// wrappers are init processes that only forward signals to their child.
	wrappers = []string{"tini", "tini-static", "docker-init", "dumb-init", "catatonit"}
	// noTermHandler matches commands that install no SIGTERM handler. The kernel drops the signal if such a command is a container's first process.
	noTermHandler = regexp.MustCompile(`^(sleep|tail|cat|node|nodejs|deno|bun|python[0-9.]*|ipython3?|ruby|irb|perl[0-9.]*|php|lua|julia|R|jshell|ghci)$`)
	// prompts matches the interpreters that open a prompt if they have no arguments.
	prompts = regexp.MustCompile(`^(node|python[0-9.]*|irb|jshell)$`)
	// firstOnly matches the init systems that must be PID 1, such as s6-overlay and systemd.
	firstOnly = regexp.MustCompile(`(^|[\s;&"'])((/usr)?(/s?bin)?/init|\S*/systemd|\S*s6-overlay-suexec)($|[\s;&"'])`)
)

// IsInit reports whether a command line starts an init that has to be the container's first process.
func IsInit(command []string) bool {
	return len(command) > 0 && (command[0] == "init" || command[0] == "systemd" || slices.ContainsFunc(command, firstOnly.MatchString))
}

// HasInit reports whether a command line starts with an init process of any kind, so that it needs no other.
func HasInit(command []string) bool {
	return IsInit(command) || len(command) > 0 && slices.Contains(wrappers, path.Base(command[0]))
}

// WantsInit reports whether an image's command line is known to benefit from an init process: an interactive shell, an interpreter, or a
// command that only waits. An entrypoint script could start anything, so only the standard wrappers of official images are skipped over.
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
		return isInteractiveShell(command) || noTermHandler.MatchString(name)
	}
}

// IdleCommand returns the command with which Steading keeps a dev container running.
func IdleCommand() []string { return []string{"/bin/sh", "-c", "while sleep 86400; do :; done"} }

// IsPrompt reports whether a command line only opens the prompt of a shell or an interpreter, which waits for input on a terminal.
func IsPrompt(command []string) bool {
	if slices.Equal(command, []string{"docker-entrypoint.sh", "node"}) { // This is the command of the official Node.js images.
		return true
	}
	return len(command) == 1 && (isShell(command) || prompts.MatchString(path.Base(command[0])))
}

// isShell reports whether a command line runs a shell. It accepts the leading dash that marks a login shell.
func isShell(command []string) bool {
	return len(command) > 0 && slices.Contains(shells, strings.TrimPrefix(path.Base(command[0]), "-"))
}

// isInteractiveShell reports whether a command line is a shell without a script. Such a shell ignores SIGTERM.
func isInteractiveShell(command []string) bool {
	if !isShell(command) {
		return false
	}
	for args := command[1:]; len(args) > 0; args = args[1:] {
		switch arg := args[0]; {
		case (arg == "--rcfile" || arg == "--init-file") && len(args) > 1: // Editors start their terminals this way.
			args = args[1:]
		case !strings.HasPrefix(arg, "-"):
			return false
		}
	}
	return true
}
