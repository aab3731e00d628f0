package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/hosts"
)

// composeVersion still works with Debian 12's docker, and builds without buildx.
const composeVersion = "2.40.1"

// findCompose returns the path of a program. Without one it installs docker compose into the user's cache.
func findCompose(ctx context.Context, program string) (string, error) {
	if program != "" {
		found, err := exec.LookPath(program)
		if err != nil {
			return "", err
		}
		return filepath.Abs(found)
	}
	cache, err := local.CacheDir("conda")
	if err != nil {
		return "", err
	}
	prefix := filepath.Join(cache, "docker-compose-"+composeVersion)
	program = filepath.Join(prefix, "bin", "docker-compose")
	if _, err := os.Stat(program); err == nil {
		return program, nil
	}
	say("installing docker compose %s", composeVersion)
	install := exec.CommandContext(ctx, "micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", //nolint:gosec // Our own.
		"--prefix", prefix, "docker-compose="+composeVersion)
	if out, err := install.CombinedOutput(); err != nil {
		return "", fmt.Errorf("cannot install docker compose; install micromamba, or name the program with --compose: %w: %s", err, out)
	}
	return program, nil
}

// shareRegistry lets a docker host pull from the node's registry, and push to it. Both registries are on this machine, each at its end of
// another veth pair.
func shareRegistry(ctx context.Context, host *hosts.Docker, registry *local.Registry) error {
	const script = `ip route add "$1" via "$2"
sed -i "s|\"insecure-registries\": \[|&\"$1/32\", |" /mnt/daemon.json`
	address, _, _ := net.SplitHostPort(registry.Host()) // Both are those of listeners.
	gateway, _, _ := net.SplitHostPort(host.Registry.Host())
	if _, err := host.Shell(ctx, script, address, gateway); err != nil {
		return err
	}
	if err := host.Supervisor.Stop(hosts.Dockerd); err != nil {
		return err
	}
	return host.Supervisor.Resume(ctx, hosts.Dockerd)
}
