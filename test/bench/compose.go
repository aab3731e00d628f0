package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/steading-dev/steading/local"
)

// composeVersion is a version of docker compose that still works with Debian 12's docker, and builds without buildx.
const composeVersion = "2.40.1"

// findCompose returns program if it is set. Otherwise it installs docker compose into the user's cache, and returns that path.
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
