//go:build linux

package builder

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// exportIdleTimeout is the idle timeout of an export, in case the provider has disconnected. A pod is not always notified when a connection
// closes.
const exportIdleTimeout = 5 * time.Minute

// A layout is the path of an OCI image layout directory. BuildKit writes only the blobs that are missing from it.
type layout string

var sha256Digest = regexp.MustCompile(`^sha256:[0-9a-f]{64}$`)

func (l layout) blobs() string { return filepath.Join(string(l), "blobs", "sha256") }

func (l layout) open(digest string) (*os.File, error) {
	if !sha256Digest.MatchString(digest) {
		return nil, fmt.Errorf("%.100q is not a valid digest", digest)
	}
	return os.Open(filepath.Join(l.blobs(), strings.TrimPrefix(digest, "sha256:")))
}

// A document holds the fields that this package reads from an image index, manifest or configuration.
type document struct {
	Manifests []descriptor `json:"manifests"`
	Layers    []descriptor `json:"layers"`
	Config    struct {
		descriptor

		User string `json:"User"`
	} `json:"config"`
}

type descriptor struct {
	Digest string `json:"digest"`
}

// read decodes the blob with the given digest. It returns the zero value if the blob is missing.
func (l layout) read(digest string) (d document) {
	if f, err := l.open(digest); err == nil {
		_ = json.NewDecoder(f).Decode(&d)
		_ = f.Close()
	}
	return d
}

// user returns the user that an image runs as. For an index, it uses the first image.
func (l layout) user(digest string) string {
	d := l.read(digest)
	if len(d.Manifests) > 0 {
		d = l.read(d.Manifests[0].Digest)
	}
	return l.read(d.Config.Digest).Config.User
}

// prune removes all blobs except those of the last image, most of which the next build will reuse.
func (l layout) prune() error {
	var index document
	raw, _ := os.ReadFile(filepath.Join(string(l), "index.json")) // Without an index, no image is complete.
	_ = json.Unmarshal(raw, &index)
	used := map[string]bool{}
	l.mark(index, used)
	all, _ := os.ReadDir(l.blobs()) // The directory is missing before the first build.
	err := os.RemoveAll(filepath.Join(string(l), "ingest"))
	for _, blob := range all {
		if !used["sha256:"+blob.Name()] {
			err = errors.Join(err, os.Remove(filepath.Join(l.blobs(), blob.Name())))
		}
	}
	return err
}

func (l layout) mark(d document, used map[string]bool) {
	for _, blob := range append(d.Layers, d.Config.descriptor) {
		used[blob.Digest] = true
	}
	for _, m := range d.Manifests {
		if !used[m.Digest] {
			used[m.Digest] = true
			l.mark(l.read(m.Digest), used)
		}
	}
}

// export is the server side of [Blobs].
func (l layout) export(in io.Reader, out io.Writer) error {
	requests := make(chan string)
	go func() {
		defer close(requests)
		for lines := bufio.NewScanner(in); lines.Scan(); {
			requests <- lines.Text()
		}
	}()
	for {
		select {
		case digest, more := <-requests:
			if !more {
				return nil
			}
			if err := l.send(digest, out); err != nil {
				return err
			}
		case <-time.After(exportIdleTimeout):
			return errors.New("timed out waiting for a request from the provider")
		}
	}
}

func (l layout) send(digest string, out io.Writer) error {
	f, err := l.open(digest)
	if err != nil {
		return fmt.Errorf("the builder has no blob %.71s", digest)
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	info, err := f.Stat()
	if err == nil {
		err = binary.Write(out, binary.BigEndian, info.Size())
	}
	if err == nil {
		_, err = io.CopyN(out, f, info.Size())
	}
	return err
}
