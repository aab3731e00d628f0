//go:build linux

package filesync

import (
	"bytes"
	"crypto/sha256"
	"encoding/gob"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/moby/sys/atomicwriter"
)

// listingPrefix starts the name of each file that stores a listing.
const listingPrefix = "delivered-"

// A listing describes the container's copy in a [Delivery], by path on the volume.
type listing map[string]listed

// A listed is an entry of a listing.
type listed struct {
	Entry Entry
	// Stamp belongs to the file in the container's copy. It avoids reading all files of an unchanged image at each start.
	Stamp stamp
	// Incomplete marks a path that an interrupted delivery may have changed.
	Incomplete bool
}

func (l listed) matches(other listed) bool {
	return l.Entry == other.Entry && l.Incomplete == other.Incomplete
}

// scan lists the container's copy. It takes the sums of unchanged files from the earlier listing.
func (d Delivery) scan(before listing) (listing, error) {
	now := make(listing, len(before))
	if _, err := os.Lstat(d.From); errors.Is(err, fs.ErrNotExist) {
		return now, nil
	}
	err := filepath.WalkDir(d.From, func(file string, found fs.DirEntry, err error) error {
		name := d.SubPath + file[len(d.From):]
		switch {
		case err != nil:
			return err
		case d.covers(name) && found.IsDir():
			return fs.SkipDir
		case d.covers(name), KindOf(found.Type()) == 0:
			return nil
		}
		now[name], err = describe(file, name, before[name])
		return err
	})
	return now, err
}

func describe(file, name string, was listed) (listed, error) {
	info, err := os.Lstat(file)
	if err != nil {
		return listed{}, err
	}
	e := entryOf(info)
	switch {
	case e.Kind == Folder:
		return listed{Entry: e}, nil
	case e.Kind == Link:
		target, err := os.Readlink(file)
		e.Sum = SumOfLink(target)
		return listed{Entry: e}, err
	case was.Entry.Kind == File && was.Stamp == stampOf(info):
		return was, nil
	}
	f, err := openRegular(file)
	if err != nil {
		return listed{}, err
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	e.Mode = ModeOf(name, info.Mode(), false)
	e.Sum, err = SumOf(f)
	return listed{Entry: e, Stamp: stampOf(info)}, err
}

func (d Delivery) listingFile() string {
	return filepath.Join(d.Volume, ownFolder, fmt.Sprintf(listingPrefix+"%.16x", sha256.Sum256([]byte(d.Container+"\x00"+d.SubPath+"\x00"+d.From))))
}

// readListing returns the listing of the last delivery. A missing or corrupt file counts as empty, so that only the volume's record
// determines which paths have changed.
func readListing(file string) listing {
	all := listing{}
	raw, err := os.ReadFile(file) //nolint:gosec // A file of the volume.
	if err != nil || gob.NewDecoder(bytes.NewReader(raw)).Decode(&all) != nil {
		return listing{}
	}
	return all
}

// write stores a listing in Go's gob format, which allows arbitrary bytes in a name.
func (l listing) write(file string) error {
	var raw bytes.Buffer
	if err := gob.NewEncoder(&raw).Encode(l); err != nil {
		return err
	}
	return atomicwriter.WriteFile(file, raw.Bytes(), 0o600)
}
