package launch

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
)

// asCaller is the subcommand that is run through sudo. It calls runAsCaller.
const asCaller = "as-caller"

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
