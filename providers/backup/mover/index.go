package mover

import (
	"bufio"
	"context"
	"io"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/delta"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// An index describes a full copy, so that later dumps can store only their changes. Its file holds the two parts in this order, and may
// omit either. Movers before v0.7.0 write only the second part, and take a full copy if they encounter the first.
type index struct {
	chunks *delta.Base
	files  *volumearchive.Index
}

// readIndex downloads the index of the earlier full copy. It returns an empty index if there is none or if it is unreadable, because a full
// copy is always correct.
func (u *Mover) readIndex(ctx context.Context, b bucket) (x index) {
	d := u.Order.Passes.Since
	if d == nil {
		return index{}
	}
	file := &download{open: func(offset int64) (io.ReadCloser, error) { return b.get(ctx, d.URL, offset, d.Size) }}
	defer file.release()
	plain, err := bundle.Decrypt(file, d.FileKey, d.Size, d.SHA256)
	if err != nil {
		return index{}
	}
	var read counter
	parts := bufio.NewReader(io.TeeReader(plain, &read))
	if delta.StartsWithSignature(parts) {
		x.chunks, err = delta.ReadBase(parts)
	}
	if err == nil && u.Order.Store.Kind() == datastores.Volume {
		x.files, err = volumearchive.ReadIndex(parts, d.Size-read.Load()+int64(parts.Buffered()))
	}
	if err != nil {
		return index{}
	}
	return x
}

// encode copies a dump's data to w, as a delta if there is a base. It computes the signature of a full dump that gets an index.
func (u *Mover) encode(w io.Writer, data io.Reader) (err error) {
	switch passes := u.Order.Passes; {
	case u.base != nil:
		u.volume.Difference = true
		u.volume.PatchedSHA256, err = delta.Encode(w, u.base, data)
	case passes != nil && passes.Index != nil && !u.volume.Difference:
		u.signature, err = delta.Sign(io.TeeReader(data, w))
	default:
		_, err = io.Copy(w, data)
	}
	return err
}

// uploadIndex uploads the index of a full copy. files is nil unless the store is a volume.
func (u *Mover) uploadIndex(ctx context.Context, b bucket, files *volumearchive.Index) error {
	var size, dataSize counter
	digest, err := u.upload(ctx, b, *u.Order.Passes.Index, u.Order.Passes.IndexKey, &size, func(w io.Writer) (err error) {
		w = io.MultiWriter(w, &dataSize)
		if u.signature != nil {
			err = u.signature.Write(w)
		}
		if err == nil && files != nil {
			err = files.Write(w)
		}
		return err
	})
	u.volume.Index = File{DataSize: dataSize.Load(), Size: size.Load(), SHA256: digest}
	return err
}
