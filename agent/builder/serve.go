//go:build linux

package builder

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"github.com/steading-dev/steading/agent/filesync"
)

// A Pod holds the paths that the builder uses.
type Pod struct {
	Volume string
	// Memory is a directory on an in-memory file system, so its files are never written to disk.
	Memory string
	// Socket is the path of BuildKit's socket.
	Socket string
	// Cgroups is the mount path of the container's cgroups.
	Cgroups string
}

// DefaultPod returns the paths in the builder pod that provider-runtime creates.
func DefaultPod() Pod {
	return Pod{Volume: Mount, Memory: "/dev/shm/builds", Socket: "/run/user/1000/buildkit/buildkitd.sock", Cgroups: "/sys/fs/cgroup"}
}

func (p Pod) cache() string  { return filepath.Join(p.Volume, "cache") }
func (p Pod) full() string   { return filepath.Join(p.Volume, "full") }
func (p Pod) images() string { return filepath.Join(p.cache(), "images") }

var imageName = regexp.MustCompile(`^[a-z0-9][-a-z0-9]*$`)

// Serve serves one step for an image, until it is done or its input ends.
func (p Pod) Serve(ctx context.Context, step Step, image string, in io.Reader, out io.Writer) error {
	if !imageName.MatchString(image) {
		return fmt.Errorf("%.100q is not a valid image name", image)
	}
	folder := filepath.Join(p.images(), image)
	blobs := layout(filepath.Join(folder, "oci"))
	switch step {
	case Receive:
		if err := errors.Join(os.MkdirAll(folder, 0o700), os.Chtimes(folder, time.Time{}, time.Now())); err != nil {
			return err
		}
		return filesync.ServeContexts(folder, in, out)
	case Run:
		return p.run(ctx, filesync.DataOf(folder), blobs, in, out)
	case Export:
		return blobs.export(in, out)
	default:
		return fmt.Errorf("the builder does not support step %.100q: stop the builder to update its agent", step)
	}
}
