package local

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"github.com/steading-dev/steading/local/internal/apt"
)

// A Program is a file on this machine that is copied into an image, together with the libraries that it needs.
type Program struct {
	File string
	// As is its path in the image. Default: File.
	As string
	// Debian is the package to install if the file is missing. Optional.
	Debian string
}

// PushBusybox builds and pushes the image local/busybox:1 from the machine's BusyBox, so that examples have a shell without internet
// access.
func (r *Registry) PushBusybox(ctx context.Context, progress func(string)) error {
	_, err := r.PushPrograms(ctx, progress, "local/busybox:1")
	return err
}

// PushPrograms builds and pushes an image from the machine's BusyBox and additional binaries, and returns its full name.
func (r *Registry) PushPrograms(ctx context.Context, progress func(string), as string, programs ...Program) (string, error) {
	image, err := programImage(ctx, progress, as, programs)
	if err != nil {
		return "", err
	}
	tag, err := name.NewTag(r.host + "/" + as)
	if err != nil {
		return "", err
	}
	return tag.String(), PushIndex(ctx, tag, image)
}

func programImage(ctx context.Context, progress func(string), as string, programs []Program) (v1.Image, error) {
	programs = append([]Program{{File: apt.BusyBox.Program, Debian: apt.BusyBox.Package}}, programs...)
	var needs []apt.Need
	for _, p := range programs {
		if p.Debian != "" {
			needs = append(needs, apt.Need{Program: p.File, Package: p.Debian})
		}
	}
	if err := apt.Provide(ctx, progress, "the image "+as, needs...); err != nil {
		return nil, err
	}
	files, err := programArchive(ctx, programs)
	if err != nil {
		return nil, fmt.Errorf("cannot build the image %s: %w", as, err)
	}
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{
		OS: "linux", Architecture: runtime.GOARCH, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{Cmd: []string{"sh"}, Env: []string{"PATH=/usr/local/bin:/usr/sbin:/usr/bin:/bin"}},
	})
	if err != nil {
		return nil, err
	}
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(files)), nil }, tarball.WithCompressedCaching)
	if err != nil {
		return nil, err
	}
	return mutate.AppendLayers(image, layer)
}

// libraryOfLdd finds the paths in the output of ldd.
var libraryOfLdd = regexp.MustCompile(`(/\S+) \(0x`)

// programArchive returns a tar file with the binaries, their libraries, and a link for each BusyBox command.
func programArchive(ctx context.Context, programs []Program) ([]byte, error) {
	commands, err := exec.CommandContext(ctx, apt.BusyBox.Program, "--list").Output() //nolint:gosec // A fixed path.
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for _, p := range programs {
		files[cmp.Or(p.As, p.File)] = p.File
		// Ignore the error: ldd fails for a static binary, which needs no libraries.
		libraries, _ := exec.CommandContext(ctx, "ldd", p.File).Output() //nolint:gosec // The caller names the file.
		for _, found := range libraryOfLdd.FindAllStringSubmatch(string(libraries), -1) {
			files[found[1]] = found[1]
		}
	}
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	add := func(h tar.Header, content []byte) { // Errors are ignored here, because w.Close returns the first error.
		h.Size = int64(len(content))
		_ = w.WriteHeader(&h)
		_, _ = w.Write(content)
	}
	add(tar.Header{Name: "tmp/", Mode: 0o1777}, nil)
	add(tar.Header{Name: "etc/passwd", Mode: 0o644}, []byte("root:x:0:0:root:/:/bin/sh\n"))
	for _, inImage := range slices.Sorted(maps.Keys(files)) {
		content, err := os.ReadFile(files[inImage])
		if err != nil {
			return nil, err
		}
		add(tar.Header{Name: strings.TrimPrefix(inImage, "/"), Mode: 0o755}, content)
	}
	for command := range strings.FieldsSeq(string(commands)) {
		if command != "busybox" {
			add(tar.Header{Name: "bin/" + command, Typeflag: tar.TypeSymlink, Linkname: "busybox", Mode: 0o777}, nil)
		}
	}
	err = w.Close()
	return b.Bytes(), err
}
