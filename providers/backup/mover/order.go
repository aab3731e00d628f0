// Package mover streams one data store of an environment, such as a volume or database, to the bucket, or back.
//
// The mover runs in a backup pod (also called a unit), which the environment's owners can inspect. An [Order] therefore holds only the data
// for one artifact: public recipients and URLs for a dump, or a URL and a file key for a restore. The mover prints each [Report] as one
// line.
package mover

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/klauspost/compress/gzip"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/delta"
	"github.com/steading-dev/steading/providers/backup/httptransport"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// An Action is the operation that a backup pod performs.
type Action string

const (
	// Dump uploads the store's data.
	Dump Action = "Dump"
	// Restore replaces the store's data. It may be repeated after a failure.
	Restore Action = "Restore"
	// Check verifies that the component works.
	Check Action = "Check"
	// Reach tests access to the bucket: it uploads one part of the Upload, or else requests Download.URL, whose object need not exist.
	Reach Action = "Reach"
	// Ask checks whether the store's server can be dumped.
	Ask Action = "Ask"
	// Fit checks whether the component's image can restore the artifact in Order.Download.
	Fit Action = "Fit"
	// Measure checks whether a volume can hold Order.Needs.
	Measure Action = "Measure"
	// Empty removes all files of a volume.
	Empty Action = "Empty"
)

const maxOrder = 8 << 20

// An Order describes the work of a backup pod. It must be treated as a secret.
type Order struct {
	Action Action           `json:"action"`
	Store  datastores.Store `json:"store"`
	// Host is the host of the component's server, with or without a port.
	Host string `json:"host,omitempty"`
	// Replicas are the server's pods, if one of them has to be chosen.
	Replicas []string `json:"replicas,omitempty"`
	// Dir is where the store's volume is mounted.
	Dir string `json:"dir,omitempty"`
	// CA holds the bucket's certificate authorities in PEM, if the bucket does not use the system's.
	CA []byte `json:"ca,omitempty"`
	// Key is the artifact's key in the bucket.
	Key        string    `json:"key,omitempty"`
	Recipients []string  `json:"recipients,omitempty"`
	Upload     *Upload   `json:"upload,omitempty"`
	Download   *Download `json:"download,omitempty"`
	// Trial is an upload with which a dump tests the bucket first, like [Reach].
	Trial *Upload `json:"trial,omitempty"`
	// Base is the full copy that the incremental Download applies to.
	Base *Download `json:"base,omitempty"`
	// Passes is set for a dump that may be incremental, and during which the environment may be frozen. Without it, the dump is a full copy
	// of data at rest.
	Passes *Passes `json:"passes,omitempty"`
	// Turn is a signal object that contains [Others] once the dump may begin. It lets the dump's pod start before the pause.
	Turn *Download `json:"turn,omitempty"`
	// Only limits a restore to one path of a volume, and leaves the rest unchanged.
	Only *Only `json:"only,omitempty"`
	// Folders limits a restore to these directories of a volume, which are replaced. The paths are clean, and relative to the volume's root.
	Folders []string `json:"folders,omitempty"`
	// SeedMounts limits the restore of a synced directory to the data that services have written to these mounts.
	SeedMounts []filesync.SeedMount `json:"seedMounts,omitempty"`
	// Needs is the least that the restored data takes. The mover does not empty a volume that cannot hold it.
	Needs volumearchive.Footprint `json:"needs,omitzero"`
}

// Only is a file or folder to restore.
type Only struct {
	// Path is relative to the volume's root.
	Path string `json:"path"`
	// Overwrite replaces the existing file or folder. Otherwise the backed-up version is restored next to it.
	Overwrite bool `json:"overwrite,omitempty"`
}

// Passes configures the dump of a store that may be in use, or that has an earlier copy. Only Since and the index apply to stores other
// than volumes, and movers before v0.7.0 ignore them for those stores. A new field would make such a mover reject the order.
type Passes struct {
	// Since is the index of an earlier full copy. The artifact becomes an incremental copy against that full copy if that is worthwhile, or
	// if Insist is set.
	Since  *Download `json:"since,omitempty"`
	Insist bool      `json:"insist,omitempty"`
	// Index is the upload for the index, if the artifact is a full copy. IndexKey is the index's key in the bucket.
	Index    *Upload `json:"index,omitempty"`
	IndexKey string  `json:"indexKey,omitempty"`
	// Ahead limits the dump to copying the volume while it is in use, to create the base of a later dump. Nothing is uploaded if the full
	// copy of Since is already a suitable base.
	Ahead bool `json:"ahead,omitempty"`
	// Signal is the URL of an object that contains [Frozen] or [Stopped] once the environment is paused. The backup pod copies the volume
	// while it is in use, and then waits for the signal. If neither Ahead nor Signal is set, the environment is already paused.
	Signal string `json:"signal,omitempty"`
}

// Contents of a signal object.
const (
	Frozen = "Frozen"
	// Stopped means that every workload that may be stopped has stopped. The backup pod then finishes even if files keep changing.
	Stopped = "Stopped"
	// Others replaces Frozen or Stopped once the point in time of the home volume's dump is fixed. The dumps of the other data stores may
	// then begin.
	Others = "Others"
)

// An Upload receives one artifact in parts of equal size.
type Upload = httptransport.Upload

// A Download provides one artifact, with the size and digest from its manifest.
type Download struct {
	URL     string `json:"url"`
	FileKey []byte `json:"fileKey,omitempty"`
	Size    int64  `json:"size,omitempty"`
	SHA256  string `json:"sha256,omitempty"`
	// Amended marks an archive that was written in several passes. An older mover that cannot restore such an archive rejects this field as
	// unknown before it changes anything.
	Amended bool `json:"amended,omitempty"`
	// Patched is set if the file is a delta against the order's base. An older mover rejects this field too.
	Patched *delta.Result `json:"patched,omitempty"`
}

// DownloadOf returns the Download for a file of a bundle.
func DownloadOf(a bundle.Artifact, url string, fileKey []byte) *Download {
	d := &Download{URL: url, FileKey: fileKey, Size: a.Size, SHA256: a.SHA256, Amended: a.Amended}
	if a.IsDelta() {
		d.Patched = new(a.Patched())
	}
	return d
}

// Marshal returns the order as compressed JSON, which fits into a Secret with any number of parts.
func (o Order) Marshal() ([]byte, error) {
	if err := o.validate(); err != nil {
		return nil, err
	}
	var file bytes.Buffer
	w := gzip.NewWriter(&file)
	err := errors.Join(json.NewEncoder(w).Encode(o), w.Close())
	return file.Bytes(), err
}

// ParseOrder reads what [Order.Marshal] wrote.
func ParseOrder(file []byte) (Order, error) {
	var o Order
	r, err := gzip.NewReader(bytes.NewReader(file))
	if err == nil {
		decoder := json.NewDecoder(io.LimitReader(r, maxOrder))
		decoder.DisallowUnknownFields()
		err = decoder.Decode(&o)
	}
	if err != nil {
		return Order{}, fmt.Errorf("cannot read the mover's instructions: %w", err)
	}
	return o, o.validate()
}

func (o Order) validate() error {
	switch o.Action {
	case Dump:
		if uploads, _ := o.Links(); o.Upload == nil || slices.ContainsFunc(uploads, func(u *Upload) bool { return u.PartSize <= 0 }) {
			return errors.New("the mover's instructions have no upload")
		}
	case Restore, Fit:
		if o.Download == nil || o.Download.Patched != nil && (o.Base == nil || o.Base.Patched != nil) {
			return errors.New("the mover's instructions have no download")
		}
	case Reach:
		if o.Download == nil && (o.Upload == nil || o.Upload.PartSize <= 0) {
			return errors.New("the mover's instructions have neither an upload nor a download")
		}
		return nil
	case Ask, Check, Measure, Empty:
	default:
		return fmt.Errorf("the mover's instructions have the unknown action %.40q", o.Action)
	}
	return o.Store.Validate()
}
