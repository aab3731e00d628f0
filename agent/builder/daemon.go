//go:build linux

package builder

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// keepUnused is how long the contexts and blobs of an image stay after its last build.
const keepUnused = 7 * 24 * time.Hour

// ErrFull means that the cache has outgrown the volume. The container must exit with [ExitFull], because only that stops all build steps.
var ErrFull = errors.New("the build cache exceeds the size of its volume and will be deleted")

// Daemon runs BuildKit until it exits or the cache is full. Daemon must run in BuildKit's user namespace, where it can read the files of
// all build steps. size is the size of the volume, and plainHosts are registries that use plain HTTP.
func (p Pod) Daemon(ctx context.Context, size int64, plainHosts []string) error {
	config := filepath.Join(p.Memory, "buildkitd.toml")
	err := errors.Join(os.RemoveAll(p.full()), p.removeUnused(), os.RemoveAll(p.Memory), os.MkdirAll(p.Memory, 0o700), os.MkdirAll(p.cache(), 0o700),
		os.WriteFile(config, configuration(size, plainHosts), 0o600))
	if err != nil {
		return fmt.Errorf("cannot prepare the builder's volume: %w", err)
	}
	// A pod cannot mount a /proc for each build step, so the steps can see BuildKit's processes. All of them belong to the same user.
	cmd := exec.CommandContext(ctx, "buildkitd", "--config="+config, "--addr=unix://"+p.Socket, //nolint:gosec // The pod's own paths.
		"--root="+filepath.Join(p.cache(), "buildkit"), "--oci-worker-no-process-sandbox")
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	ended := make(chan error, 2)
	go func() { ended <- fmt.Errorf("buildkitd exited: %w", cmp.Or(cmd.Run(), errors.New("exit status 0"))) }()
	go func() { ended <- awaitFull(ctx, p.cache(), size) }()
	if err := <-ended; !errors.Is(err, ErrFull) {
		return err
	}
	// Move the cache aside, to be deleted at the next start. Renaming works even on a full volume.
	return errors.Join(ErrFull, os.Rename(p.cache(), p.full()))
}

// configuration returns a BuildKit configuration that trims the cache to half of the volume between builds. The other half is for contexts,
// images and the next build.
func configuration(size int64, plainHosts []string) []byte {
	text := fmt.Appendf(nil, "[worker.containerd]\nenabled = false\n[worker.oci]\nreservedSpace = %d\nmaxUsedSpace = %d\n", size/4, size/2)
	for _, host := range plainHosts {
		text = fmt.Appendf(text, "[registry.%q]\nhttp = true\n", host)
	}
	return text
}

func (p Pod) removeUnused() (err error) {
	all, _ := os.ReadDir(p.images()) // The directory is missing before the first build.
	for _, image := range all {
		if info, _ := image.Info(); info != nil && time.Since(info.ModTime()) > keepUnused {
			err = errors.Join(err, os.RemoveAll(filepath.Join(p.images(), image.Name())))
		}
	}
	return err
}
