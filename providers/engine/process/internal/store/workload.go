package store

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// IDOf returns a workload's ID. The ID is derived from the UID, so it is known before Create, and a lost response to Create does not leak a
// workload.
func IDOf(ref engine.Ref) string { return shortHash(ref.UID) }

func shortHash(s string) string {
	sum := sha256.Sum256([]byte(s))
	return hex.EncodeToString(sum[:16])
}

// A Workload is the stored record of a workload. Create writes the record last, and Remove deletes it first.
type Workload struct {
	Root   Root          `json:"-"`
	ID     string        `json:"-"`
	Ref    engine.Ref    `json:"ref"`
	Spec   engine.Spec   `json:"spec"`
	Limits engine.Limits `json:"limits"`
	Image  wire.Image    `json:"image"`
}

// Workload reads a record, or returns [engine.ErrNotFound].
func (r Root) Workload(id string) (*Workload, error) {
	w, missing := &Workload{Root: r, ID: id}, fmt.Errorf("workload %q: %w", id, engine.ErrNotFound)
	if raw, err := hex.DecodeString(id); err != nil || len(raw) != 16 {
		return nil, missing
	}
	err := Load(w.Record(), w)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, missing
	}
	return w, err
}

// Workloads reads all records.
func (r Root) Workloads() ([]*Workload, error) {
	entries, err := os.ReadDir(r.Path("workloads"))
	var all []*Workload
	for _, e := range entries {
		if w, err := r.Workload(e.Name()); err == nil {
			all = append(all, w)
		} else if !errors.Is(err, engine.ErrNotFound) {
			return nil, err
		}
	}
	return all, err
}

// Path returns a path in the workload's folder.
func (w *Workload) Path(name string) string { return w.Root.Path("workloads", w.ID, name) }

// Record returns the path of the workload's record.
func (w *Workload) Record() string { return w.Path("workload.json") }

// Merged returns the path at which the workload's files are mounted.
func (w *Workload) Merged() string { return w.Path("merged") }

// Volume returns the directory of a volume, or the parent directory of all volumes if name is empty.
func (w *Workload) Volume(name string) string { return w.Root.Path("volumes", w.ID, name) }

// Runtime returns a path in the unit's runtime directory.
func (w *Workload) Runtime(name string) string { return filepath.Join(RuntimeFolder, w.ID, name) }

// Socket returns the path of the supervisor's control socket.
func (w *Workload) Socket() string { return w.Runtime("control/socket") }

// LastRunMark returns the path of a marker file that prevents a restart after the current run.
func (w *Workload) LastRunMark() string { return w.Runtime("last-run") }

// Active reports whether systemd is running the workload's unit, or is about to restart it. It checks both the runtime directory and the
// unit file, because neither is reliable alone. A stop between two runs leaves the runtime directory behind, and the unit file is removed
// with a short delay.
func (w *Workload) Active() bool { return Exists(w.Runtime("")) && Exists(UnitFolder+"/"+w.Unit()) }

// Announce notifies watchers that an active workload has changed.
func (w *Workload) Announce() { _ = os.Chtimes(w.Runtime(""), time.Now(), time.Now()) }

// Unit returns the name of the workload's service, in the form that eru-agent expects.
func (w *Workload) Unit() string { return "eru-" + w.ID + ".service" }

// Slice returns the name of the slice that holds the workload's limits. It is nested in its group's slice.
func (w *Workload) Slice() string { return w.group() + "-" + w.ID + ".slice" }

// Cgroup returns the cgroup directory of the workload's slice.
func (w *Workload) Cgroup() string {
	return "/sys/fs/cgroup/eru.slice/" + w.group() + ".slice/" + w.Slice()
}

var plainName = regexp.MustCompile(`^[a-z0-9.-]+$`)

func (w *Workload) group() string {
	name := cmp.Or(w.Spec.Group, "default")
	if len(name) > 63 || !plainName.MatchString(name) {
		name = shortHash(name)
	}
	return "eru-" + strings.ReplaceAll(name, "-", "_") // Replace dashes: systemd treats them as nesting.
}

// Event returns the value of a key in a cgroup file, such as frozen in cgroup.events. It returns "0" if the cgroup does not exist.
func (w *Workload) Event(file, key string) string {
	text, _ := os.ReadFile(filepath.Join(w.Cgroup(), file)) //nolint:gosec // The path is in the workload's cgroup.
	for line := range strings.Lines(string(text)) {
		if value, ok := strings.CutPrefix(line, key+" "); ok {
			return strings.TrimSpace(value)
		}
	}
	return "0"
}

// OwnNetwork reports whether the workload gets a network namespace.
func (w *Workload) OwnNetwork() bool { return !w.Spec.HostNetwork && !w.Spec.Raw }

// NetworkFiles maps /etc/hosts and /etc/resolv.conf to their source files on the host, unless the workload mounts its own. They are mounted
// only inside the sandbox, because systemd loads several units for each mount that is visible on the host.
func (w *Workload) NetworkFiles() map[string]string {
	if w.Spec.Raw {
		return nil
	}
	files := map[string]string{"/etc/hosts": w.Path("hosts"), "/etc/resolv.conf": w.Path("resolv.conf")}
	for _, b := range w.Spec.Binds {
		delete(files, filepath.Clean(b.Target))
	}
	return files
}
