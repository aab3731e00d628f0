// Package hostcheck detects whether this machine can run real containers. It imports no other module, so make up can use it before Go has
// fetched any.
package hostcheck

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"syscall"
)

// LockFile is the file in a platform's state folder that its supervisor keeps locked.
const LockFile = "steading-local.lock"

// HasPackages reports whether this machine's distribution has apt packages that install a node's binaries at the expected paths.
func HasPackages() bool {
	release, err := os.ReadFile("/etc/os-release")
	return err == nil && hasPackages(string(release))
}

// oldest maps each distribution to its first major version with containerd 1.6, which the kubelet needs.
var oldest = map[string]int{"debian": 12, "ubuntu": 22}

func hasPackages(release string) bool {
	fields := map[string]string{}
	for line := range strings.Lines(release) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		fields[name] = strings.Trim(value, `"'`)
	}
	major, _, _ := strings.Cut(fields["VERSION_ID"], ".")
	version, err := strconv.Atoi(major)
	first, known := oldest[fields["ID"]]
	return known && (err != nil || version >= first) // Debian testing has no VERSION_ID.
}

// capSysAdmin is CAP_SYS_ADMIN in a set of capabilities.
const capSysAdmin = 1 << 21

// Privileged reports whether this process has root privileges: it runs as root, or make up has given it root's capabilities through sudo.
func Privileged() bool { return os.Geteuid() == 0 || Capabilities()&capSysAdmin != 0 }

var effective = regexp.MustCompile(`(?m)^CapEff:\s*(\w+)`)

// Capabilities returns the effective capabilities of this process, a bit for each.
func Capabilities() uint64 {
	status, _ := os.ReadFile("/proc/self/status")
	found := effective.FindSubmatch(status)
	if found == nil {
		return 0
	}
	bits, _ := strconv.ParseUint(string(found[1]), 16, 64)
	return bits
}

// Root returns the credential for a child process that must run with UID 0, or nil if this process already runs as root.
func Root() *syscall.Credential {
	if os.Geteuid() == 0 {
		return nil
	}
	return &syscall.Credential{}
}

// AsRoot returns a command that runs as root, even if this process is not root and only has root's capabilities.
func AsRoot(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...) //nolint:gosec // The scripts and package names are fixed in Steading's source.
	if Privileged() {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: Root()}
	}
	return cmd
}
