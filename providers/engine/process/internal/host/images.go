package host

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/rootfs"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

func importImage(ctx context.Context, root store.Root, image wire.Image, layers int, stream *wire.Stream) error {
	return addImage(ctx, root, image, func(folder string) error {
		for range layers {
			if err := rootfs.Unpack(folder, stream.File()); err != nil {
				return err
			}
		}
		return nil
	})
}

// addImage calls fill to write an image's files, and adds the image to the index once they are on disk.
func addImage(ctx context.Context, root store.Root, image wire.Image, fill func(folder string) error) error {
	partial := root.Path("partial", rand.Text())
	unlock, err := root.Lock(ctx, partial)
	if err != nil {
		return err
	}
	defer unlock()
	defer os.RemoveAll(partial) //nolint:errcheck // On error, Prune removes the directory later.
	if err := rootfs.MakeFolders(partial); err != nil {
		return err
	}
	if err := fill(partial); err != nil {
		return err
	}
	if err := syncFilesystem(partial); err != nil {
		return err
	}
	return root.UpdateImages(ctx, func(x store.Index) error {
		if folder := root.ImageFolder(image.ID); x[image.ID] == nil {
			if err := errors.Join(os.RemoveAll(folder), os.Rename(partial, folder)); err != nil {
				return err
			}
			x[image.ID] = &wire.Image{Image: engine.Image{ID: image.ID}, Config: image.Config}
		}
		return x.Tag(image.Image)
	})
}

func syncFilesystem(folder string) error {
	fd, err := unix.Open(folder, unix.O_RDONLY|unix.O_CLOEXEC, 0)
	if err != nil {
		return err
	}
	return errors.Join(unix.Syncfs(fd), unix.Close(fd))
}

// commit creates an image from a workload. It keeps the configuration of the workload's image, because the workload's own variables may be
// secrets.
func commit(ctx context.Context, w *store.Workload, names []string) error {
	if w.Spec.Raw {
		return fmt.Errorf("%w: creating an image from a raw workload", engine.ErrNotImplemented)
	}
	if err := mount(w); err != nil {
		return err
	}
	files, err := rootfs.Detached(w.Merged())
	if err != nil {
		return err
	}
	defer files.Close() //nolint:errcheck // Nothing is written through this handle.
	id := fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(rand.Text())))
	return addImage(ctx, w.Root, wire.Image{Image: engine.Image{ID: id, Names: names}, Config: w.Image.Config}, func(folder string) (err error) {
		if !frozen(w) {
			if err := suspend(ctx, w); err != nil && !errors.Is(err, engine.ErrConflict) {
				return err
			}
			defer func() { err = errors.Join(err, thaw(w)) }()
		}
		return rootfs.Copy(ctx, pathOf(files), "/", folder)
	})
}

// export streams an image as an archive. It packs the image twice, first to compute the digest, so that neither side has to store the
// archive.
func export(ctx context.Context, root store.Root, id string, stream *wire.Stream) error {
	folder, hash := root.ImageFolder(id), sha256.New()
	r, w := io.Pipe()
	go func() { w.CloseWithError(rootfs.Pack(ctx, folder, "/", w)) }()
	size, err := io.Copy(hash, r)
	if err != nil {
		return err
	}
	if err := stream.SendJSON(wire.Message, wire.Blob{Digest: fmt.Sprintf("sha256:%x", hash.Sum(nil)), Size: size}); err != nil {
		return err
	}
	buffer := bufio.NewWriterSize(stream.Writer(wire.Data), wire.Chunk)
	if err := errors.Join(rootfs.Pack(ctx, folder, "/", buffer), buffer.Flush()); err != nil {
		return err
	}
	return stream.Send(wire.End, nil)
}

func removeImage(ctx context.Context, root store.Root, name string) error {
	return removeImages(ctx, root, func(x store.Index, used map[string]bool) error {
		image, err := x.Find(name)
		switch {
		case err != nil:
			return err
		case len(image.Names) > 1 && slices.Contains(image.Names, name):
			x.Untag(name)
		case used[image.ID]:
			return fmt.Errorf("a workload uses image %s: %w", name, engine.ErrConflict)
		default:
			delete(x, image.ID)
		}
		return nil
	})
}

func prune(ctx context.Context, root store.Root) error {
	return removeImages(ctx, root, func(x store.Index, used map[string]bool) error {
		for id, image := range x {
			if len(image.Names) == 0 && !used[id] {
				delete(x, id)
			}
		}
		return nil
	})
}

// removeImages removes images from the index, and then deletes their files and any leftovers of crashes.
func removeImages(ctx context.Context, root store.Root, choose func(x store.Index, used map[string]bool) error) error {
	err := root.UpdateImages(ctx, func(x store.Index) error {
		workloads, err := root.Workloads()
		if err != nil {
			return err
		}
		used := map[string]bool{}
		for _, w := range workloads {
			used[w.Image.ID] = true
		}
		return choose(x, used)
	})
	if err != nil {
		return err
	}
	return errors.Join(root.UpdateImages(ctx, func(x store.Index) error { return discardUnlisted(root, x) }), deletePartial(ctx, root))
}

// discardUnlisted moves the image directories that are not in the index to the "partial" directory, to be deleted later. Deleting them
// here, while the index is locked, would block Create.
func discardUnlisted(root store.Root, x store.Index) error {
	listed := map[string]bool{}
	for id := range x {
		listed[root.ImageFolder(id)] = true
	}
	entries, err := os.ReadDir(root.Path("images"))
	for _, e := range entries {
		if folder := root.Path("images", e.Name()); e.IsDir() && !listed[folder] {
			err = errors.Join(err, os.Rename(folder, root.Path("partial", rand.Text())))
		}
	}
	return err
}

func deletePartial(ctx context.Context, root store.Root) error {
	noWaiting, cancel := context.WithCancel(ctx)
	cancel()
	folders, err := filepath.Glob(root.Path("partial", "*"))
	for _, folder := range folders {
		if unlock, busy := root.Lock(noWaiting, folder); busy == nil {
			err = errors.Join(err, os.RemoveAll(folder))
			unlock()
		}
	}
	return err
}
