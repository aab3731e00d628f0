package bundle

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// A Source reads the files of bundles.
type Source interface {
	// Get opens an object for reading. It returns fs.ErrNotExist if the key does not exist.
	Get(ctx context.Context, key string) (io.ReadCloser, error)
	// List returns the keys at any depth below the folder dir. If dir is empty, it returns all keys.
	List(ctx context.Context, dir string) ([]string, error)
}

// A Sink stores the files of bundles.
type Sink interface {
	Put(ctx context.Context, key string, r io.Reader, size int64) error
}

// Storage reads, writes and deletes the files in a bucket.
type Storage interface {
	Source
	Sink
	// Delete deletes an object. It also succeeds if the key does not exist.
	Delete(ctx context.Context, key string) error
}

// Delete removes everything in a bundle's folder except other bundles. The manifest goes first, so a partly deleted bundle never
// looks complete.
func Delete(ctx context.Context, s Storage, id string) error {
	if err := checkPath(id); err != nil {
		return err
	}
	if err := s.Delete(ctx, Key(id, manifestFile)); err != nil {
		return err
	}
	keys, err := filesOf(ctx, s, id)
	if err != nil {
		return err
	}
	for _, key := range keys {
		if err := s.Delete(ctx, key); err != nil {
			return err
		}
	}
	return nil
}

func filesOf(ctx context.Context, s Source, id string) ([]string, error) {
	keys, err := s.List(ctx, id)
	return slices.DeleteFunc(keys, func(key string) bool { return cmp.Or(idOf(key), id) != id }), err
}

// idOf returns the bundle that a key belongs to, or "".
func idOf(key string) string {
	switch name := strings.TrimSuffix(path.Base(key), digestSuffix); {
	case name == manifestFile || name == signatureFile || name == infoFile || name == SignalFile:
		return path.Dir(key)
	case strings.HasSuffix(name, ".age"):
		return path.Dir(path.Dir(key))
	default:
		return ""
	}
}

func get(ctx context.Context, s Source, key string) (io.ReadCloser, error) {
	r, err := s.Get(ctx, key)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, refuse(BundleIncomplete, "%s is missing", key)
	}
	return r, err
}

// read returns at most limit bytes of a file.
func read(ctx context.Context, s Source, key string, limit int64) ([]byte, error) {
	r, err := get(ctx, s, key)
	if err != nil {
		return nil, err
	}
	defer func() { _ = r.Close() }()
	content, err := io.ReadAll(io.LimitReader(r, limit))
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w", key, err)
	}
	return content, nil
}

func put(ctx context.Context, s Sink, key string, content []byte) error {
	return s.Put(ctx, key, bytes.NewReader(content), int64(len(content)))
}
