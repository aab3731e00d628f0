package host

import (
	"net/netip"

	"golang.org/x/sys/unix"
)

// confinement returns the systemd unit properties that restrict every unprivileged workload.
func confinement() properties {
	return properties{
		"DevicePolicy": "closed",
		"DeviceAllow":  []struct{ Path, Access string }{{"/dev/net/tun", "rw"}},
		// RestrictNamespaces lists the namespace types that are allowed. User namespaces are not among them.
		"RestrictNamespaces":      uint64(unix.CLONE_NEWCGROUP | unix.CLONE_NEWIPC | unix.CLONE_NEWNET | unix.CLONE_NEWNS | unix.CLONE_NEWPID | unix.CLONE_NEWUTS),
		"RestrictAddressFamilies": filter{Allow: true, Names: []string{"AF_UNIX", "AF_INET", "AF_INET6", "AF_NETLINK", "AF_PACKET"}},
		"SystemCallArchitectures": []string{"native"},
		"SystemCallErrorNumber":   int32(unix.EPERM),
		"SystemCallFilter": filter{Allow: false, Names: []string{
			"@keyring", "@module", "@obsolete", "@raw-io", "@reboot", "@swap",
			"bpf", "io_uring_setup", "open_by_handle_at", "perf_event_open", "syslog", "userfaultfd",
		}},
		// Block access to the metadata services of cloud providers.
		"IPAddressDeny": []network{
			networkOf("169.254.0.0/16"), networkOf("fe80::/10"), networkOf("fd00:ec2::254/128"), networkOf("100.100.100.200/32"), networkOf("168.63.129.16/32"),
		},
	}
}

// A filter is an allow list or a deny list.
type filter struct {
	Allow bool
	Names []string
}

type network struct {
	Family  int32
	Address []byte
	Bits    uint32
}

func networkOf(cidr string) network {
	p := netip.MustParsePrefix(cidr)
	n := network{unix.AF_INET6, p.Addr().AsSlice(), uint32(p.Bits())} //nolint:gosec // A prefix has at most 128 bits.
	if p.Addr().Is4() {
		n.Family = unix.AF_INET
	}
	return n
}
