package bundle

import (
	"context"
	"errors"
	"path"
)

// damagedSuffix is the suffix of a marker file for a damaged file. Damage is only detected when a file is read, and the marker makes it
// visible in every later [Listing].
const damagedSuffix = ".damaged"

// A damagedError holds the key of the file that failed [Bundle.Verify].
type damagedError struct {
	key string
	error
}

func (e damagedError) Unwrap() error { return e.error }

// MarkDamage writes a marker for the file that an error from [Bundle.Verify] reports as damaged, if any. It returns no error, so that a
// failure to write the marker does not hide the verification error.
func MarkDamage(ctx context.Context, s Storage, verifying error) {
	damaged, ok := errors.AsType[damagedError](verifying)
	if !ok {
		return
	}
	mark := damaged.key + damagedSuffix
	if files, err := ListFiles(ctx, s, path.Dir(mark)); err == nil && !files.has(mark) {
		_ = put(ctx, s, mark, []byte(damaged.Error()+"\n"))
	}
}

// UnmarkDamage removes the damage markers of a verified bundle. A leftover marker does not affect the restore that follows.
func (b *Bundle) UnmarkDamage(ctx context.Context, s Storage) {
	for _, id := range append(b.needs(), b.ID) {
		files, _ := ListFiles(ctx, s, id)
		for _, a := range b.layers() {
			if mark := b.KeyOf(a) + damagedSuffix; files.has(mark) {
				_ = s.Delete(ctx, mark)
			}
		}
	}
}
