package supervisor

import (
	"encoding/binary"
	"fmt"
	"net"

	"golang.org/x/sys/unix"
)

// blockHostAddresses blocks the workload's access to the host's IP addresses, and thereby to all published ports. It adds prohibit routes
// in the workload's network namespace. The unit's IPAddressDeny is not used, because it would also block connections from clients on the
// host.
func (s *supervisor) blockHostAddresses() error {
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return err
	}
	return s.sandbox.Inside(func() error {
		for _, address := range addresses {
			if a, ok := address.(*net.IPNet); ok && a.IP.To4() != nil && !a.IP.IsLoopback() {
				if err := prohibit([4]byte(a.IP.To4())); err != nil {
					return fmt.Errorf("cannot block the route to %s: %w", a.IP, err)
				}
			}
		}
		return nil
	})
}

// prohibit does what "ip route replace prohibit ADDRESS" does.
func prohibit(address [4]byte) error {
	const attributeSize = unix.SizeofRtAttr + 4
	request, err := binary.Append(nil, binary.NativeEndian, struct {
		Header    unix.NlMsghdr
		Route     unix.RtMsg
		Attribute unix.RtAttr
		Address   [4]byte
	}{
		unix.NlMsghdr{
			Len: unix.SizeofNlMsghdr + unix.SizeofRtMsg + attributeSize, Type: unix.RTM_NEWROUTE,
			Flags: unix.NLM_F_REQUEST | unix.NLM_F_ACK | unix.NLM_F_CREATE | unix.NLM_F_REPLACE,
		},
		unix.RtMsg{Family: unix.AF_INET, Dst_len: 32, Table: unix.RT_TABLE_MAIN, Protocol: unix.RTPROT_STATIC, Type: unix.RTN_PROHIBIT},
		unix.RtAttr{Len: attributeSize, Type: unix.RTA_DST},
		address,
	})
	if err != nil {
		return err
	}
	kernel, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW|unix.SOCK_CLOEXEC, unix.NETLINK_ROUTE)
	if err != nil {
		return err
	}
	defer unix.Close(kernel) //nolint:errcheck // The response has been read by then.
	if _, err := unix.Write(kernel, request); err != nil {
		return err
	}
	answer := make([]byte, 256)
	if _, err := unix.Read(kernel, answer); err != nil {
		return err
	}
	if negated := binary.NativeEndian.Uint32(answer[unix.SizeofNlMsghdr:]); negated != 0 {
		return unix.Errno(-negated)
	}
	return nil
}
