package build

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// Annotations and file names of a Crossplane package image. Crossplane reads package.yaml from the layer that is annotated as base. The
// examples layer is for users and their tools. The image config repeats the annotations as labels, keyed by layer digest, because a tarball
// loses annotations.
const (
	xpkgAnnotation   = "io.crossplane.xpkg"
	xpkgBase         = "base"
	xpkgFile         = "package.yaml"
	xpkgExamples     = "upbound"
	xpkgExamplesFile = ".up/examples.yaml"
)

// packageNames returns the names of the directories below package/ that contain package metadata.
func packageNames(repoDir string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(repoDir, "package", "*", metadataFile))
	if err != nil {
		return nil, fmt.Errorf("cannot look for packages: %w", err)
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("cannot find packages: no %s in any subdirectory of %s", metadataFile, filepath.Join(repoDir, "package"))
	}
	names := make([]string, 0, len(files))
	for _, f := range files {
		names = append(names, filepath.Base(filepath.Dir(f)))
	}
	return names, nil
}

// Package builds the Crossplane package in the directory package/NAME. The result has one image for each platform, which contains the
// package's objects and, unless o.External is set, its binary.
func Package(ctx context.Context, o Options, name string) (Artifact, error) {
	o, err := o.complete()
	if err != nil {
		return Artifact{}, err
	}
	stream, m, err := readPackage(o, name)
	if err != nil {
		return Artifact{}, err
	}
	parts, err := packageParts(o, m, stream)
	if err != nil {
		return Artifact{}, fmt.Errorf("cannot build package %s: %w", name, err)
	}
	content, err := o.forPlatforms(func(p v1.Platform) (v1.Image, error) {
		o.progress("Building package " + name + " for " + p.String())
		base, err := packageBase(ctx, o, m, p)
		if err != nil {
			return nil, err
		}
		return appendParts(base, parts)
	})
	if err != nil {
		return Artifact{}, fmt.Errorf("cannot build package %s: %w", name, err)
	}
	return o.artifact(name, []string{o.Version}, content)
}

// packageBase returns the image with a package's binary, or an empty image if the package includes no binary.
func packageBase(ctx context.Context, o Options, m metadata, p v1.Platform) (v1.Image, error) {
	command := m.command()
	if o.External || command == "" {
		return platformImage(p, v1.Config{})
	}
	if _, err := os.Stat(filepath.Join(o.RepoDir, command)); err != nil {
		return nil, fmt.Errorf("cannot find the main package %s: %w", command, err)
	}
	shims, err := o.shims(ctx, command)
	if err != nil {
		return nil, err
	}
	return o.runtimeImage(ctx, "./"+command, m.name(), p, shims...)
}

// A part is a layer of a package, and the kind of content that it holds.
type part struct {
	kind  string
	layer v1.Layer
}

// packageParts returns the layers with the package's objects and, if there are any, its examples.
func packageParts(o Options, m metadata, stream []byte) ([]part, error) {
	objects, err := layer(entry{name: xpkgFile, mode: 0o644, content: stream})
	if err != nil {
		return nil, err
	}
	all := []part{{kind: xpkgBase, layer: objects}}
	examples, err := readExamples(filepath.Join(o.RepoDir, m.examples()))
	if err != nil || len(examples) == 0 {
		return all, err
	}
	l, err := layer(entry{name: path.Dir(xpkgExamplesFile) + "/", mode: 0o755}, entry{name: xpkgExamplesFile, mode: 0o644, content: examples})
	return append(all, part{kind: xpkgExamples, layer: l}), err
}

// readExamples joins the examples into one YAML stream. It copies their text, to keep the comments.
func readExamples(dir string) ([]byte, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if err != nil {
		return nil, err
	}
	b := &bytes.Buffer{}
	for _, f := range files {
		text, err := os.ReadFile(f) //nolint:gosec // G304: a file of the source tree.
		if err != nil {
			return nil, fmt.Errorf("cannot read an example: %w", err)
		}
		b.WriteString("---\n")
		b.Write(bytes.TrimPrefix(text, []byte("---\n")))
	}
	return b.Bytes(), nil
}

func appendParts(base v1.Image, parts []part) (v1.Image, error) {
	labels := map[string]string{}
	img := base
	for _, p := range parts {
		digest, err := p.layer.Digest()
		if err != nil {
			return nil, err
		}
		labels[xpkgAnnotation+":"+digest.String()] = p.kind
		img, err = mutate.Append(img, mutate.Addendum{Layer: p.layer, MediaType: types.OCILayer, Annotations: map[string]string{xpkgAnnotation: p.kind}})
		if err != nil {
			return nil, err
		}
	}
	f, err := img.ConfigFile()
	if err != nil {
		return nil, err
	}
	f = f.DeepCopy()
	maps.Copy(f.Config.Labels, labels)
	return mutate.ConfigFile(img, f)
}
