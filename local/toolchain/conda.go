package toolchain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
)

// installFactor, multiplied by Cache.timeout, is the timeout of a conda installer. The timeout is enforced here because micromamba overruns
// its own timeout if the channel does not respond. The channel cannot be probed first, because its URL is in the installer's configuration.
// Other tools compile during the wait.
const installFactor = 18

// fetchConda installs the project's binaries from conda-forge into dir, and verifies them.
func (c *Cache) fetchConda(ctx context.Context, p project, dir string) error {
	if err := c.installConda(ctx, p, dir); err != nil {
		return err
	}
	for _, tool := range p.tools {
		if err := c.pins.verify(condaFile(tool, runtime.GOARCH), filepath.Join(dir, string(tool))); err != nil {
			return err
		}
	}
	return nil
}

// installConda creates a conda environment, and moves the project's binaries from it into dir. It then removes the environment, which the
// binaries do not need.
func (c *Cache) installConda(ctx context.Context, p project, dir string) error {
	installer, err := findInstaller()
	if err != nil {
		return err
	}
	prefix := filepath.Join(dir, "environment")
	args := []string{"create", "--yes", "--quiet", "--copy", "--no-deps", "--override-channels", "--channel", "conda-forge", "--prefix", prefix}
	args = append(args, p.condaArgs...)
	for _, name := range p.conda {
		args = append(args, name+"="+p.condaVersion(runtime.GOARCH))
	}
	c.logf(p.name, "installing from conda-forge with %s", filepath.Base(installer))
	defer c.report(p.name, func() string { return "still installing" })()
	limit := installFactor * c.timeout
	ctx, cancel := context.WithTimeoutCause(ctx, limit, fmt.Errorf("timed out after %s", limit))
	defer cancel()
	cmd := exec.CommandContext(ctx, installer, args...) //nolint:gosec // The user's installer, with our arguments.
	if _, err := output(cmd); err != nil {
		return fmt.Errorf("%s: %w", filepath.Base(installer), cmp.Or(context.Cause(ctx), err))
	}
	for _, tool := range p.tools {
		if err := os.Rename(filepath.Join(prefix, "bin", string(tool)), filepath.Join(dir, string(tool))); err != nil {
			return err
		}
	}
	return os.RemoveAll(prefix)
}

// findInstaller returns the path of micromamba, mamba or conda. It also tries MAMBA_EXE and CONDA_EXE, because the installers are often
// shell functions and not on PATH.
func findInstaller() (string, error) {
	for _, name := range []string{"micromamba", "mamba", os.Getenv("MAMBA_EXE"), "conda", os.Getenv("CONDA_EXE")} {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", errors.New("none of micromamba, mamba and conda is installed")
}
