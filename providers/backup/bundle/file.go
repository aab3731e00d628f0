package bundle

import (
	"archive/tar"
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"path"
	"strings"
)

// WriteFile writes a [Bundle.Copy] as one file: a tar archive of the bundle's folder.
func (b *Bundle) WriteFile(ctx context.Context, w io.Writer, recipients []string) error {
	archive := tar.NewWriter(w)
	if err := b.Copy(ctx, fileSink{archive, b.Info}, recipients); err != nil {
		return err
	}
	return archive.Close()
}

type fileSink struct {
	archive *tar.Writer
	info    Info
}

func (f fileSink) Put(_ context.Context, key string, r io.Reader, size int64) error {
	member := &tar.Header{Name: strings.TrimPrefix(key, f.info.ID+"/"), Size: size, Mode: 0o600, ModTime: f.info.CreatedAt}
	if err := f.archive.WriteHeader(member); err != nil {
		return err
	}
	_, err := io.Copy(f.archive, r)
	return err
}

// OpenFile is like [Open] for a file written by [Bundle.WriteFile]. The order of the archive's members does not matter.
func OpenFile(ctx context.Context, r io.ReaderAt, size int64, keys *Keys) (*Bundle, error) {
	members, err := index(io.NewSectionReader(r, 0, size))
	if err != nil {
		return nil, err
	}
	text, err := read(ctx, members, infoFile, maxDocument)
	if err != nil {
		return nil, err
	}
	var info struct {
		ID string `json:"id"`
	}
	if err := json.Unmarshal(text, &info); err != nil {
		return nil, refuse(BundleDamaged, "cannot read %s: %v", infoFile, err)
	}
	files := fileSource{}
	for name, content := range members {
		files[Key(info.ID, name)] = content
	}
	return Open(ctx, files, keys, info.ID)
}

func index(file *io.SectionReader) (fileSource, error) {
	members := fileSource{}
	for archive := tar.NewReader(file); ; {
		member, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return members, nil
		}
		if err != nil {
			return nil, refuse(BundleDamaged, "the file is truncated or is not a bundle: %v", err)
		}
		name := path.Clean(member.Name)
		switch err := CheckMember(member); {
		case err != nil:
			return nil, err
		case member.Typeflag == tar.TypeDir:
			continue
		case member.Typeflag != tar.TypeReg || members[name] != nil:
			return nil, refuse(BundleInvalid, "%.100q is not a regular file, or appears twice in the archive", name)
		case len(members) > 5*maxArtifacts:
			return nil, refuse(BundleInvalid, "the archive has more entries than a bundle can have")
		}
		offset, err := file.Seek(0, io.SeekCurrent)
		if err != nil {
			return nil, err
		}
		members[name] = io.NewSectionReader(file, offset, member.Size)
	}
}

type fileSource map[string]*io.SectionReader

func (f fileSource) Get(_ context.Context, key string) (io.ReadCloser, error) {
	if f[key] == nil {
		return nil, fs.ErrNotExist
	}
	return io.NopCloser(io.NewSectionReader(f[key].Outer())), nil
}

func (f fileSource) List(_ context.Context, dir string) ([]string, error) {
	var keys []string
	for key := range f {
		if dir == "" || strings.HasPrefix(key, dir+"/") {
			keys = append(keys, key)
		}
	}
	return keys, nil
}
