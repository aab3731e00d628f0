package store

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"slices"
	"strconv"
)

// MetaCopy returns the path of the copy of meta.json that eru-agent watches.
func (w *Workload) MetaCopy() string { return MetaFolder + "/" + w.ID + ".json" }

// WriteMeta describes the workload in the format of eru's process engine, for agents that collect logs and metrics.
func (w *Workload) WriteMeta() error {
	publish, networks := []string{}, map[string]string{}
	for _, port := range slices.Sorted(maps.Keys(w.Spec.Publish)) {
		at := w.Spec.Publish[port]
		publish, networks["host"] = append(publish, strconv.Itoa(int(at.Port()))), at.Addr().String()
	}
	meta := map[string]any{
		"id": w.ID, "kind": "process", "name": w.Ref.Namespace + "_" + w.Ref.Name + "_" + w.ID[:6],
		"appname": w.Ref.Namespace, "entrypoint": w.Ref.Name, "ident": w.ID[:6], "podname": w.Spec.Group,
		"labels": map[string]string{"ERU": "1"}, "publish": publish, "networks": networks, "netns_pid": 0,
		"cgroup": w.Cgroup(), "log": map[string]string{"journal_unit": w.Unit()}, "working_dir": w.Main().WorkingDir,
	}
	if !w.Spec.Raw {
		meta["root_directory"] = w.Merged()
	}
	text, err := json.Marshal(meta)
	if err != nil {
		return err
	}
	return errors.Join(replace(w.Path("meta.json"), text), replace(w.MetaCopy(), text))
}

// replace atomically writes a file, unless it already has that content. It does not fsync, because the next start rewrites the file after a
// crash.
func replace(name string, text []byte) error {
	if old, _ := os.ReadFile(name); bytes.Equal(old, text) { //nolint:gosec // The store builds the path.
		return nil
	}
	if err := os.WriteFile(name+".tmp", text, 0o600); err != nil {
		return err
	}
	return os.Rename(name+".tmp", name)
}
