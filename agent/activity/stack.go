package activity

import (
	"net"
	"slices"
	"strconv"
	"time"
)

// InternalTraffic describes the traffic between an environment's services, which does not count as use of the environment.
type InternalTraffic struct {
	// Pods are the IP addresses of the environment's pods.
	Pods []string
	// Forwarded are the ports on this pod's 127.0.0.1 that are forwarded to other services.
	Forwarded []uint64
}

// Command is like [Command], but the sample excludes the traffic between services.
func (in InternalTraffic) Command() []string {
	command := append(Command(), in.Pods...)
	for _, port := range in.Forwarded {
		command = append(command, strconv.FormatUint(port, 10))
	}
	return command
}

// ParseInternalTraffic reads the arguments that [InternalTraffic.Command] adds.
func ParseInternalTraffic(args []string) (in InternalTraffic) {
	for _, arg := range args {
		if port, err := strconv.ParseUint(arg, 10, 16); err == nil {
			in.Forwarded = append(in.Forwarded, port)
		} else {
			in.Pods = append(in.Pods, arg)
		}
	}
	return in
}

func (in InternalTraffic) has(peer net.IP, local, remote uint64) bool {
	return slices.Contains(in.Pods, peer.String()) || peer.IsLoopback() && (slices.Contains(in.Forwarded, local) || slices.Contains(in.Forwarded, remote))
}

// A Pod holds two samples and the readiness probe of one pod of an environment with services.
type Pod struct {
	Before, Now Sample
	Check       Check
}

// UseOf returns the combined use of all pods. The kernel's counters do not identify peers, so short connections are detected only if the
// pods accepted more connections than they opened.
func UseOf(pods []Pod, elapsed time.Duration) (use Use) {
	var accepted, explained uint64
	for _, p := range pods {
		if p.Now.Accepted < p.Before.Accepted || p.Now.Dialed < p.Before.Dialed {
			return Use{Connections: true} // A decreased counter counts as use, as in UseSince.
		}
		accepted += p.Now.Accepted - p.Before.Accepted
		explained += p.Now.Dialed - p.Before.Dialed
		if p.Check.Period > 0 && !p.Check.Command {
			explained += uint64(elapsed/p.Check.Period) + 1 //nolint:gosec // elapsed is never negative.
		}
		own := p.Now.UseSince(p.Before, elapsed, p.Check)
		use.Sessions, use.CPU = use.Sessions || own.Sessions, use.CPU || own.CPU
		use.Jobs = use.Jobs || own.Jobs
		use.Connections = use.Connections || p.Before.Connections+p.Now.Connections+p.Now.Traces > 0
	}
	use.Connections = use.Connections || accepted > explained
	return use
}
