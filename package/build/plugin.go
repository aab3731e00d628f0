package build

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/Masterminds/semver/v3"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"sigs.k8s.io/yaml"
)

const (
	pluginName = "kubectl-steading"
	// pluginTag is a build tag that excludes the methods in apis that only providers call. The packages that those methods import would
	// make up a third of the kubectl plugin's size.
	pluginTag = "steading_plugin"
)

// Plugin describes a release of kubectl steading.
type Plugin struct {
	RepoDir, Version string
	// URL is the base URL at which the archives will be published, in a directory named after the version.
	URL string
	// Platforms as os/arch.
	Platforms []string
	// Compiled is called with each binary. Optional.
	Compiled func(program []byte) error
}

// Save writes an archive for each platform, checksums.txt and the krew manifest steading.yaml to a folder.
func (p Plugin) Save(ctx context.Context, dir string) error {
	number, prefixed := strings.CutPrefix(p.Version, "v")
	if _, err := semver.StrictNewVersion(number); err != nil || !prefixed {
		return fmt.Errorf("krew would refuse version %q: write it as v1.2.3", p.Version)
	}
	var checksums []byte
	var platforms []map[string]any
	for _, platform := range p.Platforms {
		system, arch, _ := strings.Cut(platform, "/")
		if system == "" || arch == "" {
			return fmt.Errorf("%q is not a platform: write it as linux/amd64", platform)
		}
		program, extension, pack := pluginName, "tar.gz", tarGzip
		if system == "windows" {
			program, extension, pack = pluginName+".exe", "zip", zipped
		}
		entries, err := p.entries(ctx, program, v1.Platform{OS: system, Architecture: arch})
		if err != nil {
			return err
		}
		content, err := pack(entries)
		if err != nil {
			return err
		}
		name, sum := fmt.Sprintf("%s_%s_%s_%s.%s", pluginName, p.Version, system, arch, extension), fmt.Sprintf("%x", sha256.Sum256(content))
		if err := writeAsset(dir, name, content); err != nil {
			return err
		}
		checksums = fmt.Appendf(checksums, "%s  %s\n", sum, name)
		platforms = append(platforms, map[string]any{
			"selector": map[string]any{"matchLabels": map[string]string{"os": system, "arch": arch}},
			"uri":      strings.TrimSuffix(p.URL, "/") + "/" + p.Version + "/" + name, "sha256": sum, "bin": program,
		})
	}
	manifest, err := p.krewManifest(platforms)
	if err != nil {
		return err
	}
	return errors.Join(writeAsset(dir, "checksums.txt", checksums), writeAsset(dir, "steading.yaml", manifest))
}

func (p Plugin) entries(ctx context.Context, program string, platform v1.Platform) ([]entry, error) {
	license, err := os.ReadFile(filepath.Join(p.RepoDir, "LICENSE"))
	if err != nil {
		return nil, err
	}
	o := Options{RepoDir: p.RepoDir, Compiled: p.Compiled, BuildFlags: []string{"-ldflags=-s -w -X main.version=" + p.Version}}
	content, err := o.binary(ctx, "./kubectl/cmd/"+pluginName, platform)
	return []entry{{name: program, mode: 0o755, content: content}, {name: "LICENSE", mode: 0o644, content: license}}, err
}

func (p Plugin) krewManifest(platforms []map[string]any) ([]byte, error) {
	return yaml.Marshal(map[string]any{
		"apiVersion": "krew.googlecontainertools.github.com/v1alpha2",
		"kind":       "Plugin",
		"metadata":   map[string]string{"name": "steading"},
		"spec": map[string]any{
			"version":          p.Version,
			"homepage":         "https://github.com/steading-dev/steading",
			"shortDescription": "See and use Steading's environments",
			"description":      "Creates, stops and starts the environments of a Steading platform,\nshows why one is not ready, and opens its logs, shells and ports.\n",
			"caveats":          "For shell completion, run: kubectl steading completion kubectl\n",
			"platforms":        platforms,
		},
	})
}

func writeAsset(dir, name string, content []byte) error {
	if err := os.MkdirAll(dir, 0o750); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, name), content, 0o644) //nolint:gosec // Release files are world-readable.
}

func tarGzip(entries []entry) ([]byte, error) {
	plain, err := archive(entries)
	if err != nil {
		return nil, err
	}
	b := &bytes.Buffer{}
	w := gzip.NewWriter(b)
	_, err = w.Write(plain)
	err = errors.Join(err, w.Close())
	return b.Bytes(), err
}

// zipEpoch is the earliest time that a zip file can hold.
var zipEpoch = time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC)

func zipped(entries []entry) ([]byte, error) {
	b := &bytes.Buffer{}
	w := zip.NewWriter(b)
	for _, e := range entries {
		header := &zip.FileHeader{Name: e.name, Method: zip.Deflate, Modified: zipEpoch}
		header.SetMode(fs.FileMode(e.mode)) //nolint:gosec // e.mode holds only permission bits, so the conversion cannot overflow.
		file, err := w.CreateHeader(header)
		if err != nil {
			return nil, err
		}
		if _, err := file.Write(e.content); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return b.Bytes(), err
}
