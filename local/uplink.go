package local

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"

	"github.com/steading-dev/steading/local/hostcheck"
	"github.com/steading-dev/steading/local/internal/apt"
)

// uplinkSetup runs on the node. It masquerades the pods' traffic, and blocks link-local addresses such as cloud metadata services.
const uplinkSetup = `set -eu
ip route add unreachable 169.254.0.0/16
iptables -w -t nat -A POSTROUTING -o uplink -j MASQUERADE
` + resolverSetup

// resolverSetup is a script that makes $1 the node's name server. The machine's resolv.conf may be a symlink into a directory that
// namespaces.sh hides: /run with systemd-resolved, and /mnt under WSL. In that case, the script creates the symlink's target on the node's
// own mount.
const resolverSetup = `echo "nameserver $1" >/run/uplink-resolv.conf
file=$(readlink -m /etc/resolv.conf)
case $file in /run/* | /mnt/* | /var/lib/*) mkdir -p "${file%/*}" && touch "$file" ;; esac
[ ! -e "$file" ] || mount --bind /run/uplink-resolv.conf "$file"`

// startUplink gives the node and its pods the machine's network access, except to its loopback address. slirp4netns opens ordinary sockets
// for them, so the machine needs neither forwarding nor packet filter rules.
func (p *Plane) startUplink(ctx context.Context) error {
	if err := apt.Provide(ctx, p.progress, "a real node", apt.Uplink); err != nil {
		return err
	}
	if err := p.runOnNode(ctx, uplinkSetup, p.subnet.UplinkDNS()); err != nil {
		return fmt.Errorf("cannot set up the node's uplink: %w", err)
	}
	p.forwardDNS = "forward . " + p.subnet.UplinkDNS()
	// Ignore errors: if either lookup fails, slirp4netns's sandbox stays enabled.
	resolvConf, _ := filepath.EvalSymlinks("/etc/resolv.conf")
	about, _ := exec.CommandContext(ctx, apt.Uplink.Program, "--version").Output() //nolint:gosec // A fixed path.
	sandbox := sandboxFlag(resolvConf, string(about))
	// unshare makes the mounts private. With shared mounts, as under systemd, slirp4netns's sandbox would unmount the machine's
	// filesystems.
	const slirp = `exec unshare --mount slirp4netns --configure --disable-host-loopback $3 --enable-seccomp \
		--cidr="$2" --netns-type=path "/proc/$(cat "$1")/ns/net" uplink`
	return p.Supervisor.Start(ctx, Component{
		Name: "uplink", Path: "/bin/sh", Root: true, Args: []string{"-c", slirp, "sh", p.nodeFile("pid"), p.subnet.Uplink(), sandbox},
		Ready: func(ctx context.Context) error { return p.runOnNode(ctx, "ip route show default | grep uplink") },
	})
}

var slirpVersion = regexp.MustCompile(`^slirp4netns version (\d+\.\d+\.\d+)`)

// sandboxFlag returns the flag for slirp4netns's sandbox, or "" if the sandbox would hide the machine's resolv.conf. Before version
// 1.2.1 the sandbox has only /etc and /run.
func sandboxFlag(resolvConf, versionOutput string) string {
	visible := resolvConf == "" || strings.HasPrefix(resolvConf, "/etc/") || strings.HasPrefix(resolvConf, "/run/")
	if m := slirpVersion.FindStringSubmatch(versionOutput); !visible && m != nil && version.MustParseGeneric(m[1]).LessThan(version.MustParseGeneric("1.2.1")) {
		return ""
	}
	return "--enable-sandbox"
}

// runOnNode runs a shell script in the node's namespaces.
func (p *Plane) runOnNode(ctx context.Context, script string, args ...string) error {
	c := p.onNode("", "/bin/sh", append([]string{"-c", script, "sh"}, args...)...)
	if out, err := hostcheck.AsRoot(ctx, c.Path, c.Args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	return nil
}
