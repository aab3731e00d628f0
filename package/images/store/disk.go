package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/versity/versitygw/backend/posix"
	"golang.org/x/sys/unix"
)

// A disk is the store's directory. Its methods depend on the gateway's file layout. Their paths begin with a bucket's name.
type disk string

func (d disk) objects() string { return filepath.Join(string(d), "buckets") }

// metadata returns the directory for the objects' attributes. They are files, since not every file system has extended attributes.
func (d disk) metadata() string { return filepath.Join(string(d), "metadata") }

// uploadPath returns the path of the directory with the parts of a multipart upload.
func uploadPath(bucket, key, id string) string {
	return filepath.Join(bucket, posix.MetaTmpMultipartDir, fmt.Sprintf("%x", sha256.Sum256([]byte(key))), filepath.Clean("/"+id))
}

// flush writes a file, its attributes and their parent directories to disk. It does not use syncfs, because on a node's shared file system
// that call would wait for the writes of all other pods.
func (d disk) flush(name string) error {
	all := []string{filepath.Join(d.objects(), name)}
	for ; name != filepath.Dir(name); name = filepath.Dir(name) {
		attributes := filepath.Join(d.metadata(), name, "meta")
		entries, _ := os.ReadDir(attributes) // Most directories have no attributes. fsync reports any other error.
		for _, e := range entries {
			all = append(all, filepath.Join(attributes, e.Name()))
		}
		all = append(all, attributes, filepath.Dir(attributes), filepath.Join(d.objects(), filepath.Dir(name)))
	}
	// Concurrent calls share the commits of the file system's journal.
	all = append(all, d.metadata())
	results := make(chan error)
	for _, file := range all {
		go func() { results <- fsync(file) }()
	}
	var err error
	for range all {
		err = errors.Join(err, <-results)
	}
	return err
}

// fsync flushes a file or a directory, if it exists.
func fsync(name string) error {
	f, err := os.Open(name) //nolint:gosec // A path below the store's directory.
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// sizeOfParts returns the number of bytes in an upload's parts, or zero if there is no such upload.
func (d disk) sizeOfParts(upload string) (size int64) {
	parts, _ := os.ReadDir(filepath.Join(d.objects(), upload))
	for _, part := range parts {
		if info, err := part.Info(); err == nil {
			size += info.Size()
		}
	}
	return size
}

// usage returns the bytes in each top-level folder of one bucket, and the total bytes of the objects and parts in all buckets. It does not
// count the objects' attributes.
func (d disk) usage(bucket string) (folders map[string]int64, total int64, _ error) {
	folders = map[string]int64{}
	err := fs.WalkDir(os.DirFS(d.objects()), ".", func(path string, entry fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil && !entry.IsDir() {
			info, err = entry.Info()
		}
		if errors.Is(err, fs.ErrNotExist) { // Another request has deleted the file.
			return nil
		}
		if info == nil {
			return err
		}
		total += info.Size()
		if segments := strings.SplitN(path, "/", 3); len(segments) == 3 && segments[0] == bucket {
			folders[segments[1]] += info.Size()
		}
		return nil
	})
	return folders, total, err
}

// removeIfRecreated removes an upload's directory if it is no longer the given open directory, and reports whether that was the case.
func (d disk) removeIfRecreated(upload string, original *os.File) (bool, error) {
	dir := filepath.Join(d.objects(), upload)
	before, err := original.Stat()
	if err != nil {
		return false, err
	}
	now, err := os.Stat(dir)
	if err == nil && os.SameFile(before, now) {
		return false, nil
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	if err := os.RemoveAll(dir); err != nil {
		return true, err
	}
	_ = os.Remove(filepath.Dir(dir)) // This fails if the key has another upload.
	return true, d.removeUploadMetadata(upload)
}

// removeUploadMetadata removes the attributes of a finished upload, which the gateway leaves behind.
func (d disk) removeUploadMetadata(upload string) error {
	if _, err := os.Stat(filepath.Join(d.objects(), filepath.Dir(upload))); errors.Is(err, fs.ErrNotExist) {
		upload = filepath.Dir(upload) // The key has no other upload.
	}
	return os.RemoveAll(filepath.Join(d.metadata(), upload))
}

// repair reopens the uploads that a killed process was completing, and flushes what that process wrote. The gateway renames such an upload
// to ID.ETAG.inprogress. While that directory exists, it reports success to a client that retries, although there is no object.
func (d disk) repair() error {
	interrupted, err := fs.Glob(os.DirFS(string(d)), "*/*/"+posix.MetaTmpMultipartDir+"/*/*.inprogress")
	if err != nil {
		return err
	}
	for _, path := range interrupted {
		parent, name := filepath.Split(filepath.Join(string(d), path))
		id, _, _ := strings.Cut(name, ".")
		if err := errors.Join(os.RemoveAll(parent+id), os.Rename(parent+name, parent+id)); err != nil {
			return err
		}
	}
	// Remove partly written objects and parts. They have a name only where the gateway cannot use O_TMPFILE, as on NFS.
	for _, pattern := range []string{posix.MetaTmpDir + "/*.*", posix.MetaTmpMultipartDir + "/*/*.*"} {
		partial, _ := fs.Glob(os.DirFS(d.objects()), "*/"+pattern) // The pattern is valid.
		for _, path := range partial {
			if err := os.RemoveAll(filepath.Join(d.objects(), path)); err != nil {
				return err
			}
		}
	}
	root, err := os.Open(string(d))
	if err != nil {
		return err
	}
	return errors.Join(unix.Syncfs(int(root.Fd())), root.Close())
}
