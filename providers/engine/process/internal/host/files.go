package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/rootfs"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/supervisor"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// mountedMark returns the path of a marker file that exists once all of a workload's mounts are in place. Like the mounts, it disappears at
// a reboot.
func mountedMark(w *store.Workload) string { return store.RuntimeFolder + "/mounted-" + w.ID }

// mount mounts the workload's file system. It stays mounted until Remove, so that copy operations see the same files in every state.
func mount(w *store.Workload) error {
	if store.Exists(mountedMark(w)) {
		return nil
	}
	if err := errors.Join(unmount(w), writeNetworkFiles(w)); err != nil {
		return err
	}
	if err := rootfs.Overlay(w.Root.ImageFolder(w.Image.ID), w.Path("")); err != nil {
		return err
	}
	for _, b := range binds(w) {
		if !b.ReadOnly && !store.Exists(b.Source) {
			if err := rootfs.MakeFolders(b.Source); err != nil {
				return err
			}
		}
		if err := rootfs.Bind(w.Merged(), b); err != nil {
			return err
		}
	}
	return os.WriteFile(mountedMark(w), nil, 0o600)
}

func unmount(w *store.Workload) error {
	return errors.Join(os.RemoveAll(mountedMark(w)), rootfs.Unmount(w.Path("")))
}

// binds returns the mounts and volumes, parents first.
func binds(w *store.Workload) []engine.Bind {
	all := slices.Clone(w.Spec.Binds)
	for name, target := range w.Spec.Volumes {
		all = append(all, engine.Bind{Source: w.Volume(name), Target: target})
	}
	slices.SortStableFunc(all, func(a, b engine.Bind) int { return strings.Compare(a.Target, b.Target) })
	return all
}

func writeNetworkFiles(w *store.Workload) error {
	hosts := fmt.Appendf(nil, "127.0.0.1 localhost\n::1 localhost\n%s %s\n", supervisor.Address, w.Hostname())
	resolvers := []byte("nameserver " + supervisor.Resolver + "\n")
	if !w.OwnNetwork() { // Ignore errors: the host may not have these files.
		hosts, _ = os.ReadFile("/etc/hosts")
		resolvers, _ = os.ReadFile("/etc/resolv.conf")
	}
	if len(w.Spec.DNS) > 0 {
		resolvers = nil
	}
	for _, address := range w.Spec.DNS {
		resolvers = fmt.Appendf(resolvers, "nameserver %s\n", address)
	}
	return errors.Join(os.WriteFile(w.Path("hosts"), hosts, 0o644), os.WriteFile(w.Path("resolv.conf"), resolvers, 0o644)) //nolint:gosec // Any user of the workload must be able to read them.
}

// pathOf returns a path for an open directory that stays valid even after it is unmounted.
func pathOf(folder *os.File) string { return fmt.Sprintf("/proc/self/fd/%d", folder.Fd()) }

// withFiles calls f with the path of the workload's root file system. It does not hold the workload's lock while f runs, so that a slow
// copy cannot block Stop.
func withFiles(ctx context.Context, w *store.Workload, f func(root string) error) error {
	var root *os.File
	err := locked(ctx, w.Root, w.ID, func(w *store.Workload) (err error) {
		if err = mount(w); err == nil {
			root, err = os.Open(w.Merged())
		}
		return err
	})
	if err != nil {
		return err
	}
	return errors.Join(f(pathOf(root)), root.Close())
}

func copyTo(ctx context.Context, w *store.Workload, f engine.File, stream *wire.Stream) error {
	if err := checkFile(w, f); err != nil {
		return err
	}
	return withFiles(ctx, w, func(root string) error { return rootfs.Write(root, f, stream.File()) })
}

func copyFrom(ctx context.Context, w *store.Workload, name string, stream *wire.Stream) error {
	return withFiles(ctx, w, func(root string) error {
		inRoot := name
		if source, ok := w.NetworkFiles()[path.Join("/", name)]; ok {
			root, inRoot = path.Split(source)
		}
		f, content, err := rootfs.Open(root, inRoot)
		if err != nil {
			return err
		}
		defer content.Close() //nolint:errcheck // Nothing is written through this handle.
		f.Path = name
		if err := stream.SendJSON(wire.Message, f); err != nil {
			return err
		}
		if _, err := io.CopyN(stream.Writer(wire.Data), content, f.Size); err != nil {
			return fmt.Errorf("cannot read all of %q: %w", name, err)
		}
		return stream.Send(wire.End, nil)
	})
}
