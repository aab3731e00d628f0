package launch

import (
	"errors"
	"os"
	"os/exec"
	"os/user"
	"strconv"
	"syscall"

	"github.com/steading-dev/steading/local/hostcheck"
)

// runAsCaller runs a launch command as the user who invoked sudo, but with root's capabilities. Go's caches, the kubeconfig and the plugin
// then belong to the user, and only the node's processes run as root again.
func runAsCaller(args []string) error {
	uid, noUser := strconv.ParseUint(os.Getenv("SUDO_UID"), 10, 32)
	gid, noGroup := strconv.ParseUint(os.Getenv("SUDO_GID"), 10, 32)
	if noUser != nil || noGroup != nil || os.Geteuid() != 0 {
		return errors.New(asCaller + " is an internal command that must run under sudo: run `make up`")
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	cmd := exec.Command(self, args...) //nolint:gosec,noctx // The child is this same binary, and gets the terminal's signals directly.
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid), Groups: groupsOf(os.Getenv("SUDO_UID"))}}
	for bit, all := uintptr(0), hostcheck.Capabilities(); bit < 64; bit++ {
		if all&(1<<bit) != 0 {
			cmd.SysProcAttr.AmbientCaps = append(cmd.SysProcAttr.AmbientCaps, bit)
		}
	}
	return cmd.Run()
}

// groupsOf returns the groups of a user that are listed in the machine's local files.
func groupsOf(uid string) []uint32 {
	u, err := user.LookupId(uid)
	if err != nil {
		return nil
	}
	ids, _ := u.GroupIds()
	var groups []uint32
	for _, id := range ids {
		if n, err := strconv.ParseUint(id, 10, 32); err == nil {
			groups = append(groups, uint32(n))
		}
	}
	return groups
}
