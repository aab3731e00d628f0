package local

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/steading-dev/steading/local/hostcheck"
)

const (
	cgroupRoot = "/sys/fs/cgroup"
	// cgroupsTimeout is how long killed processes may take to leave their cgroup.
	cgroupsTimeout = 10 * time.Second
)

//go:embed cgroups.sh
var cgroupsScript string

// cgroupOf returns the name of the parent cgroup of a control plane's pods. The name is derived from the control plane's directory.
func cgroupOf(dir string) string {
	sum := sha256.Sum256([]byte(dir))
	return "steading-" + hex.EncodeToString(sum[:])[:12]
}

// hierarchies returns the cgroup mount points: the single one of cgroup v2, or all those of a v1 or hybrid system.
func hierarchies() ([]string, error) {
	if exists(filepath.Join(cgroupRoot, "cgroup.controllers")) {
		return []string{cgroupRoot}, nil
	}
	found, _ := filepath.Glob(cgroupRoot + "/*/cgroup.procs") // The pattern is valid.
	if len(found) == 0 {
		return nil, fmt.Errorf("cannot find cgroups below %s: mount them there", cgroupRoot)
	}
	for i := range found {
		found[i] = filepath.Dir(found[i])
	}
	return found, nil
}

// makeCgroups creates the parent cgroup of the pods, which the kubelet expects to exist.
func makeCgroups(ctx context.Context, dir string) error {
	all, err := hierarchies()
	if err != nil {
		return err
	}
	if all[0] == cgroupRoot {
		if out, err := hostcheck.AsRoot(ctx, "/bin/sh", "-c", cgroupsScript, "sh", cgroupOf(dir)).CombinedOutput(); err != nil {
			return fmt.Errorf("cannot create the node's cgroup: %w: %s", err, out)
		}
		return nil
	}
	for _, h := range all {
		if err := os.MkdirAll(filepath.Join(h, cgroupOf(dir)), 0o755); err != nil { //nolint:gosec // This is the usual mode of a cgroup.
			return fmt.Errorf("cannot create the node's cgroup: %w", err)
		}
	}
	return nil
}

// RemoveCgroups removes the cgroups of the plane in dir, whose processes must have exited. [Plane.Stop] does this too, but a killed plane
// leaves them behind.
func RemoveCgroups(dir string) error {
	all, err := hierarchies()
	if err != nil {
		return nil //nolint:nilerr // A machine without cgroups has nothing to remove.
	}
	deadline := time.Now().Add(cgroupsTimeout)
	for _, h := range all {
		for {
			err := removeCgroup(filepath.Join(h, cgroupOf(dir)))
			if err == nil {
				break
			}
			if time.Now().After(deadline) {
				return fmt.Errorf("cannot remove the node's cgroup: %w", err)
			}
			time.Sleep(50 * time.Millisecond)
		}
	}
	return nil
}

// removeCgroup removes a cgroup and its children. It removes only directories, because cgroup files cannot be unlinked.
func removeCgroup(path string) error {
	var dirs []string
	err := filepath.WalkDir(path, func(p string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() {
			dirs = append(dirs, p)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
	if err != nil {
		return err
	}
	for _, d := range slices.Backward(dirs) {
		if err := os.Remove(d); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}
