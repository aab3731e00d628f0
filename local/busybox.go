package local

import (
	"archive/tar"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

const busybox = "/bin/busybox"

var busyboxNeed = need{busybox, "busybox"}

// PushBusybox makes the image local/busybox:1 from the machine's BusyBox, so that an example has a shell without the internet.
func (r *Registry) PushBusybox(ctx context.Context, progress func(string)) error {
	if err := provide(ctx, progress, "the example with a shell", []need{busyboxNeed}); err != nil {
		return err
	}
	files, err := busyboxArchive(ctx)
	if err != nil {
		return fmt.Errorf("cannot make an image of %s: %w", busybox, err)
	}
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(files)), nil })
	if err != nil {
		return err
	}
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{
		OS: "linux", Architecture: runtime.GOARCH, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{Cmd: []string{"sh"}, Env: []string{"PATH=/bin"}},
	})
	if err != nil {
		return err
	}
	if image, err = mutate.AppendLayers(image, layer); err != nil {
		return err
	}
	tag, err := name.NewTag(r.host + "/local/busybox:1")
	if err != nil {
		return err
	}
	return remote.Write(tag, image, remote.WithContext(ctx))
}

// busyboxArchive returns a tar file with BusyBox, its libraries, and a link for each of its commands.
func busyboxArchive(ctx context.Context) ([]byte, error) {
	commands, err := exec.CommandContext(ctx, busybox, "--list").Output()
	if err != nil {
		return nil, err
	}
	libraries, _ := exec.CommandContext(ctx, "ldd", busybox).Output() // ldd fails for a static program, which needs no libraries.
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	add := func(h tar.Header, content []byte) { // Close returns the first error.
		h.Size = int64(len(content))
		_ = w.WriteHeader(&h)
		_, _ = w.Write(content)
	}
	add(tar.Header{Name: "tmp/", Mode: 0o1777}, nil)
	add(tar.Header{Name: "etc/passwd", Mode: 0o644}, []byte("root:x:0:0:root:/:/bin/sh\n"))
	for file := range strings.FieldsSeq(busybox + " " + string(libraries)) {
		if inImage, isPath := strings.CutPrefix(file, "/"); isPath {
			content, err := os.ReadFile(file) //nolint:gosec // The file is BusyBox or one of its libraries.
			if err != nil {
				return nil, err
			}
			add(tar.Header{Name: inImage, Mode: 0o755}, content)
		}
	}
	for command := range strings.FieldsSeq(string(commands)) {
		if command != "busybox" {
			add(tar.Header{Name: "bin/" + command, Typeflag: tar.TypeSymlink, Linkname: "busybox", Mode: 0o777}, nil)
		}
	}
	err = w.Close()
	return b.Bytes(), err
}
