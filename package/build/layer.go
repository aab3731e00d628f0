package build

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// epoch is the timestamp of everything that is built, to keep builds reproducible.
var epoch = time.Unix(0, 0).UTC()

// nonRoot is the user and group that our binaries run as.
const nonRoot = 65532

// An entry is a file or directory of a layer. A directory has no content and a name with a trailing slash.
type entry struct {
	name    string
	mode    int64
	owner   int
	content []byte
}

// archive writes the entries as a reproducible tar archive, in the given order.
func archive(entries []entry) ([]byte, error) {
	b := &bytes.Buffer{}
	w := tar.NewWriter(b)
	for _, e := range entries {
		h := &tar.Header{Format: tar.FormatPAX, Typeflag: tar.TypeReg, Name: e.name, Mode: e.mode, Uid: e.owner, Gid: e.owner, Size: int64(len(e.content)), ModTime: epoch}
		if len(e.name) > 0 && e.name[len(e.name)-1] == '/' {
			h.Typeflag = tar.TypeDir
		}
		if err := w.WriteHeader(h); err != nil {
			return nil, fmt.Errorf("cannot archive %s: %w", e.name, err)
		}
		if _, err := w.Write(e.content); err != nil {
			return nil, fmt.Errorf("cannot archive %s: %w", e.name, err)
		}
	}
	if err := w.Close(); err != nil {
		return nil, fmt.Errorf("cannot archive: %w", err)
	}
	return b.Bytes(), nil
}

func layer(entries ...entry) (v1.Layer, error) { return gzipLayer(gzip.BestSpeed, entries) }

func gzipLayer(level int, entries []entry) (v1.Layer, error) {
	t, err := archive(entries)
	if err != nil {
		return nil, err
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(t)), nil }
	options := []tarball.LayerOption{tarball.WithMediaType(types.OCILayer), tarball.WithCompressionLevel(level)}
	if level != gzip.NoCompression {
		options = append(options, tarball.WithCompressedCaching)
	}
	l, err := tarball.LayerFromOpener(open, options...)
	if err != nil {
		return nil, fmt.Errorf("cannot build a layer: %w", err)
	}
	return l, nil
}
