package local

import (
	"context"
	"fmt"
)

var uplinkNeed = need{"/usr/bin/slirp4netns", "slirp4netns"}

// uplinkSetup runs on the node. It masquerades the pods' traffic, and blocks link-local addresses such as cloud metadata services.
const uplinkSetup = `set -eu
ip route add unreachable 169.254.0.0/16
iptables -w -t nat -A POSTROUTING -o uplink -j MASQUERADE
echo "nameserver $1" >/run/uplink-resolv.conf
# The machine's file may be a link into /run, which is empty on the node.
file=$(readlink -m /etc/resolv.conf)
case $file in /run/*) mkdir -p "${file%/*}" && touch "$file" ;; esac
[ ! -e "$file" ] || mount --bind /run/uplink-resolv.conf "$file"`

// startUplink lets the node and its pods reach what the machine reaches, except its loopback address. slirp4netns opens ordinary
// sockets for them, so the machine needs neither forwarding nor packet filter rules.
func (p *Plane) startUplink(ctx context.Context) error {
	if err := provide(ctx, p.progress, "a real node", []need{uplinkNeed}); err != nil {
		return err
	}
	if err := p.runOnNode(ctx, uplinkSetup, p.subnet.uplinkDNS()); err != nil {
		return fmt.Errorf("cannot set up the node's uplink: %w", err)
	}
	p.forwardDNS = "forward . " + p.subnet.uplinkDNS()
	// unshare makes the mounts private. With shared mounts, as under systemd, slirp4netns's sandbox would unmount the machine's
	// filesystems.
	const slirp = `exec unshare --mount slirp4netns --configure --disable-host-loopback --enable-sandbox --enable-seccomp \
		--cidr="$2" --netns-type=path "/proc/$(cat "$1")/ns/net" uplink`
	return p.Supervisor.Start(ctx, Component{
		Name: "uplink", Path: "/bin/sh", Root: true, Args: []string{"-c", slirp, "sh", p.nodeFile("pid"), p.subnet.uplink()},
		Ready: func(ctx context.Context) error { return p.runOnNode(ctx, "ip route show default | grep uplink") },
	})
}

// runOnNode runs a shell script in the node's namespaces.
func (p *Plane) runOnNode(ctx context.Context, script string, args ...string) error {
	c := p.onNode("", "/bin/sh", append([]string{"-c", script, "sh"}, args...)...)
	if out, err := asRoot(ctx, c.Path, c.Args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	return nil
}
