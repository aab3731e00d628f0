//go:build linux

package session

import (
	"cmp"
	"errors"
	"os"
	"os/exec"
	"path"
	"slices"
	"strconv"
	"strings"
)

// keepPath is a script that starts an interactive shell after the profile has run. The profiles of Debian and Alpine overwrite PATH, which
// images use to add their tools. The script inserts the image's PATH before the first system directory, so entries that the profile
// prepended keep their priority.
const keepPath = `case ":$PATH:" in *":$1:"*) exec "$0" ;; esac
set -- "$1" "" "$PATH:"
while [ -n "$3" ]; do
	case ${3%%:*} in /bin | /sbin | /usr/bin | /usr/sbin | /usr/local/bin | /usr/local/sbin) break ;; esac
	set -- "$1" "$2${3%%:*}:" "${3#*:}"
done
PATH=$2$1${3:+:${3%:}}
exec "$0"`

var errNoShell = errors.New("the image has no shell: run one of its executables directly, with arguments that need no quotes. " +
	"scp, sftp and forwarding work without a shell")

// An account describes the container's user. All sessions run as this user, regardless of the SSH login name.
type account struct {
	// name and shell may be empty.
	name, shell string
	// home is the user's home directory, or the working directory if the user has no home.
	home, workingDir string
}

func ownAccount() account {
	passwd, _ := os.ReadFile("/etc/passwd") // An image need not have this file.
	a := findAccount(string(passwd), os.Getuid())
	a.workingDir, _ = os.Getwd() // Ignore the error: the working directory may have been deleted.
	a.home = firstFolder(os.Getenv("HOME"), a.home, a.workingDir)
	a.shell = firstShell(a.shell, os.Getenv("SHELL"), "bash", "sh", "/bin/sh")
	return a
}

// findAccount looks up a UID in the content of /etc/passwd. Package os/user does not return the shell.
func findAccount(passwd string, uid int) account {
	for line := range strings.Lines(passwd) {
		if f := strings.Split(strings.TrimSpace(line), ":"); len(f) == 7 && f[2] == strconv.Itoa(uid) {
			return account{name: f[0], home: f[5], shell: f[6]}
		}
	}
	return account{}
}

func firstFolder(paths ...string) string {
	for _, p := range paths {
		if info, err := os.Stat(p); err == nil && info.IsDir() && path.IsAbs(p) { //nolint:gosec // The container names its own home.
			return p
		}
	}
	return "/"
}

// firstShell returns the first of the shells that exists. It skips the placeholders of system accounts, such as nologin, because the caller
// is already allowed to exec in the container.
func firstShell(names ...string) string {
	for _, name := range names {
		if found, err := exec.LookPath(name); err == nil && !slices.Contains([]string{"nologin", "false", "true"}, path.Base(name)) {
			return found
		}
	}
	return ""
}

func (a account) project() string {
	return firstFolder(os.Getenv("STEADING_REPOSITORY"), strings.TrimSuffix(a.workingDir, "/"), a.home)
}

// variables returns the container's environment variables, plus those that sshd would add.
func (a account) variables() []string {
	env := withEnv(withEnv(os.Environ(), "HOME", a.home), "PWD", a.home)
	env = withEnv(withEnv(env, "SSH_CLIENT", "127.0.0.1 0 22"), "SSH_CONNECTION", "127.0.0.1 0 127.0.0.1 22")
	for name, value := range map[string]string{"SHELL": a.shell, "USER": cmp.Or(os.Getenv("USER"), a.name), "LOGNAME": a.name} {
		if value != "" {
			env = withEnv(env, name, value)
		}
	}
	return env
}

// commandLine returns the binary and arguments that run a shell command line, or a login shell if the line is empty.
func (a account) commandLine(line string) (program string, args []string, err error) {
	name := path.Base(a.shell)
	switch {
	case a.shell == "":
		if args = strings.Fields(line); len(args) == 0 || strings.ContainsAny(line, "\n\"'`\\$&|;<>()*?~#") {
			return "", nil, errNoShell
		}
		program, err = exec.LookPath(args[0])
		return program, args, err
	case line != "":
		return a.shell, []string{name, "-c", line}, nil
	case slices.Contains([]string{"sh", "bash", "dash", "ash"}, name) && os.Getenv("PATH") != "":
		return a.shell, []string{name, "-l", "-c", keepPath, a.shell, os.Getenv("PATH")}, nil
	default:
		return a.shell, []string{"-" + name}, nil
	}
}
