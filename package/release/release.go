// Package release writes the files of a release into one folder. They are enough to install Steading without a clone.
package release

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/steading-dev/steading/package/build"
)

//go:embed push.sh
var pushScript []byte

const checksumsFile = "checksums.txt"

// Save builds everything and writes it to an empty folder. The same commit and version of Go give the same files.
func Save(ctx context.Context, o build.Options, plugin build.Plugin, dir string) (*build.Artifacts, error) {
	source := os.DirFS(o.RepoDir)
	notes, err := Notes(source, o.Version)
	if err != nil {
		return nil, err
	}
	names, err := fs.ReadFile(source, "cluster/kustomize/names.yaml")
	if err != nil {
		return nil, err
	}
	if old, _ := os.ReadDir(dir); len(old) > 0 {
		return nil, fmt.Errorf("%s is not empty, and its files would be included in the checksums: use an empty directory", dir)
	}
	bill := &bill{}
	o.Compiled, plugin.Compiled = bill.add, bill.add
	a, err := build.All(ctx, o)
	if err != nil {
		return nil, err
	}
	if err := plugin.Save(ctx, dir); err != nil {
		return nil, err
	}
	if err := saveArtifacts(a, path.Join(o.Registry, o.Repository), dir); err != nil {
		return nil, err
	}
	materials, err := bill.encode(o.Version, a)
	if err != nil {
		return nil, err
	}
	for name, content := range map[string][]byte{
		"notes.md": []byte(notes), "push.sh": pushScript, "kustomize-names.yaml": names, "steading-" + o.Version + ".cdx.json": materials,
	} {
		if err := write(dir, name, content); err != nil {
			return nil, err
		}
	}
	return a, writeChecksums(dir)
}

// saveArtifacts writes each artifact as an OCI archive, the charts also in Helm's format, and the artifact list that push.sh reads.
func saveArtifacts(a *build.Artifacts, registry, dir string) error {
	var list []byte
	for _, one := range a.All() {
		content, err := build.Layout(one)
		if err != nil {
			return err
		}
		file := path.Base(one.Repository) + "-" + one.Tags[0] + ".oci.tar"
		if err := write(dir, file, content); err != nil {
			return err
		}
		list = fmt.Appendf(list, "%s %s %s %s\n", file, strings.TrimPrefix(one.Repository, registry+"/"), one.Tags[0], one.Digest)
	}
	for _, chart := range append([]build.Artifact{a.Install, a.Chart}, a.Components...) {
		if err := build.Save(chart, dir); err != nil {
			return err
		}
	}
	return write(dir, "artifacts.txt", list)
}

// writeChecksums replaces the plugin's checksum list with a list of all files.
func writeChecksums(dir string) error {
	files, err := os.ReadDir(dir)
	var list []byte
	for _, f := range files {
		if f.Name() == checksumsFile {
			continue
		}
		content, unread := fs.ReadFile(os.DirFS(dir), f.Name())
		list, err = fmt.Appendf(list, "%x  %s\n", sha256.Sum256(content), f.Name()), errors.Join(err, unread)
	}
	if err != nil {
		return err
	}
	return write(dir, checksumsFile, list)
}

func write(dir, name string, content []byte) error {
	return os.WriteFile(filepath.Join(dir, name), content, 0o644) //nolint:gosec // Release files are world-readable.
}
