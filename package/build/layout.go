package build

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
)

// Layout returns an artifact as a tar archive of an OCI image layout, which crane, oras and skopeo can push. Unlike the files that [Save]
// writes, the archive contains all platforms and preserves the digest.
func Layout(a Artifact) ([]byte, error) {
	dir, err := os.MkdirTemp("", "steading-layout-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // A temporary folder.
	if err := a.writeLayout(dir); err != nil {
		return nil, fmt.Errorf("cannot save %s: %w", a.Repository, err)
	}
	var entries []entry
	files := os.DirFS(dir)
	err = fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		content, err := fs.ReadFile(files, name)
		entries = append(entries, entry{name: name, mode: 0o644, content: content})
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("cannot save %s: %w", a.Repository, err)
	}
	return archive(entries)
}

func (a Artifact) writeLayout(dir string) error {
	l, err := layout.Write(dir, empty.Index)
	if err != nil {
		return err
	}
	tag := layout.WithAnnotations(map[string]string{"org.opencontainers.image.ref.name": a.Tags[0]})
	switch content := a.content.(type) {
	case v1.Image:
		return l.AppendImage(content, tag)
	case v1.ImageIndex:
		return l.AppendIndex(content, tag)
	}
	return errors.New("the artifact is neither an image nor an index")
}
