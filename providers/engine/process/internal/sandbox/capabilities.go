package sandbox

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/engine"
)

// capabilityNames lists the Linux capabilities. The index of each name is the capability's number.
var capabilityNames = strings.Fields(`CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE
	NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN
	SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG
	WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE`)

const defaultCapabilities = 1<<unix.CAP_AUDIT_WRITE | 1<<unix.CAP_CHOWN | 1<<unix.CAP_DAC_OVERRIDE | 1<<unix.CAP_FOWNER |
	1<<unix.CAP_FSETID | 1<<unix.CAP_KILL | 1<<unix.CAP_MKNOD | 1<<unix.CAP_NET_BIND_SERVICE | 1<<unix.CAP_SETFCAP |
	1<<unix.CAP_SETGID | 1<<unix.CAP_SETPCAP | 1<<unix.CAP_SETUID | 1<<unix.CAP_SYS_CHROOT

// Capabilities returns a workload's bounding set.
func Capabilities(spec engine.Spec) (uint64, error) {
	if spec.Privileged {
		return math.MaxUint64, nil
	}
	drop, err := capabilitySet(spec.CapDrop)
	if err != nil {
		return 0, err
	}
	add, err := capabilitySet(spec.CapAdd)
	return defaultCapabilities&^drop | add, err
}

func capabilitySet(names []string) (set uint64, err error) {
	for _, name := range names {
		switch number := slices.Index(capabilityNames, name); {
		case name == "ALL":
			set = math.MaxUint64
		case number < 0:
			return 0, fmt.Errorf("%w: %q is not a capability", engine.ErrInvalid, name)
		default:
			set |= 1 << number
		}
	}
	return set, nil
}

// restrict limits the privileges of every binary that this thread executes.
func restrict(spec engine.Spec) error {
	keep, err := Capabilities(spec)
	if err != nil {
		return err
	}
	for number := range uintptr(64) {
		if keep&(1<<number) != 0 {
			continue
		}
		// EINVAL means that the kernel does not have this capability.
		if err := unix.Prctl(unix.PR_CAPBSET_DROP, number, 0, 0, 0); err != nil && !errors.Is(err, unix.EINVAL) {
			return fmt.Errorf("cannot drop capabilities: %w", err)
		}
	}
	// Clear the inheritable capabilities, because they would bypass the bounding set.
	header, sets := unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, [2]unix.CapUserData{}
	if err := unix.Capget(&header, &sets[0]); err != nil {
		return err
	}
	sets[0].Inheritable, sets[1].Inheritable = 0, 0
	if err := unix.Capset(&header, &sets[0]); err != nil || spec.Setuid || spec.Privileged {
		return err
	}
	return unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
}
