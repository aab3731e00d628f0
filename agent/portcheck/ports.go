// Package portcheck determines from inside a container whether its servers are reachable. It reads /proc and opens no connections, so a check
// does not appear in a server's log and does not count as use.
package portcheck

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/prometheus/procfs"
)

// listening is the state of a socket in /proc/net/tcp.
const listening = 0x0a

// Ports are the TCP ports that a container listens on.
type Ports struct {
	// Open ports accept connections from outside.
	Open []int32 `json:"open,omitempty"`
	// Local ports are bound to a loopback address.
	Local []int32 `json:"local,omitempty"`
}

// Listening reads the ports from the proc file system at root.
func Listening(root string) (Ports, error) {
	proc, err := procfs.NewFS(root)
	if err != nil {
		return Ports{}, err
	}
	var p Ports
	//nolint:staticcheck // The suggested replacement, netlink, pays off only with thousands of sockets.
	for _, read := range []func() (procfs.NetTCP, error){proc.NetTCP, proc.NetTCP6} {
		sockets, err := read()
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // The kernel may not support IPv6.
			return Ports{}, fmt.Errorf("cannot list the sockets: %w", err)
		}
		for _, s := range sockets {
			to, port := &p.Open, int32(s.LocalPort) //nolint:gosec // A port has 16 bits.
			if s.LocalAddr.IsLoopback() {
				to = &p.Local
			}
			if s.St == listening && !slices.Contains(*to, port) {
				*to = append(*to, port)
			}
		}
	}
	return p, nil
}

// A Port is a port that an Environment declares in spec.runtime.ports.
type Port struct {
	Name   string
	Number int32
}

// Problem returns a message that lists the unreachable declared ports and the remedy, or "" if all are reachable.
func (p Ports) Problem(declared []Port) string {
	var silent, local []string
	for _, d := range declared {
		switch name := fmt.Sprintf("%d (%s)", d.Number, d.Name); {
		case slices.Contains(p.Open, d.Number):
		case slices.Contains(p.Local, d.Number):
			local = append(local, name)
		default:
			silent = append(silent, name)
		}
	}
	var all []string
	if len(silent) > 0 {
		all = append(all, "nothing listens on port "+strings.Join(silent, ", ")+
			": start the server, or correct spec.runtime.ports. To make the Ready condition wait for a port, set spec.runtime.ready")
	}
	if len(local) > 0 {
		all = append(all, "port "+strings.Join(local, ", ")+" is open on localhost only: configure the server to listen on 0.0.0.0")
	}
	return strings.Join(all, "; ")
}
