package launch

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/local/hostcheck"
)

// asCaller is the subcommand that is run through sudo. It calls runAsCaller.
const asCaller = "as-caller"

// upPrivileged is the subcommand that starts the platform under sudo. Its argument is the file for reportUnsuitable.
const upPrivileged = "up-privileged"

const question = `Real containers need root privileges. With sudo, 'make up' installs containerd and a few other packages, and the
platform keeps these privileges until 'make down'. You still own its files. Without sudo, 'make up' uses docker, or simulates pods.
Use sudo? [Y/n] `

// agreesToSudo prompts the user for permission to use sudo. Without a terminal, it returns false.
func agreesToSudo(ctx context.Context) bool {
	in, err := os.Stdin.Stat()
	null, _ := os.Stat(os.DevNull)
	if err != nil || in.Mode()&os.ModeCharDevice == 0 || os.SameFile(in, null) {
		return false
	}
	fmt.Print(question)
	answers := make(chan bool, 1)
	go func() {
		line, err := bufio.NewReader(os.Stdin).ReadString('\n')
		answers <- err == nil && isYes(line)
	}()
	select {
	case yes := <-answers:
		return yes
	case <-ctx.Done():
		return false
	}
}

func isYes(answer string) bool {
	return strings.HasPrefix("yes", strings.ToLower(strings.TrimSpace(answer))) //nolint:gocritic // Any prefix of "yes" is accepted.
}

// preservedVariables matches the environment variables that Go, the toolchain and the installers read. sudo drops every variable that is
// not explicitly preserved.
var preservedVariables = regexp.MustCompile(`^((GO|CGO_|STEADING_|XDG_|SSL_CERT_|MAMBA_|CONDA)\w*|(?i:(https?|no)_proxy)|CI|TMPDIR)$`)

// sudo replaces this process with one that runs a launch command as the same user, with root privileges.
func sudo(args ...string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	return execReplace("sudo", sudoArguments(os.Environ(), self, args)...)
}

// upWithSudo starts the platform in a child process with root privileges. This process stays unprivileged, so that it can use another mode
// if the child finds that the machine cannot run containers.
func upWithSudo() error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	report, err := os.CreateTemp("", "steading-launch-")
	if err != nil {
		return err
	}
	defer os.Remove(report.Name()) //nolint:errcheck // A leftover temporary file is harmless.
	defer report.Close()           //nolint:errcheck // The file is only read.
	args := sudoArguments(os.Environ(), self, []string{upPrivileged, report.Name()})
	cmd := exec.Command("sudo", args...) //nolint:gosec,noctx // The child gets the terminal's signals directly.
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return err
	}
	reason, err := io.ReadAll(report)
	if len(reason) > 0 {
		return &hostcheck.UnsuitableError{Reason: string(reason)}
	}
	return err
}

// reportUnsuitable writes a [hostcheck.UnsuitableError] to the file that upWithSudo reads. It returns any other error.
func reportUnsuitable(err error, file string) error {
	if unsuitable, ok := errors.AsType[*hostcheck.UnsuitableError](err); ok {
		return os.WriteFile(file, []byte(unsuitable.Reason), 0o600) //nolint:gosec // The parent process has created the file.
	}
	return err
}

func sudoArguments(environ []string, self string, args []string) []string {
	var flags, names []string
	// Pass PATH and HOME through env, because sudo always overrides them. Append the sbin directories, which contain iptables and dpkg's
	// helpers, and are not in an ordinary user's PATH.
	set := []string{"env"}
	for _, variable := range environ {
		switch name, _, _ := strings.Cut(variable, "="); {
		case name == "PATH":
			set = append(set, variable+":/usr/sbin:/sbin")
		case name == "HOME":
			set = append(set, variable)
		case preservedVariables.MatchString(name):
			names = append(names, name)
		}
	}
	if len(names) > 0 {
		flags = []string{"--preserve-env=" + strings.Join(names, ",")}
	}
	return slices.Concat(flags, set, []string{self, asCaller}, args)
}
