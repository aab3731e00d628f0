package bundle

import (
	"context"
	"errors"
	"path"
)

// damagedSuffix ends the name of a mark. Damage shows only when a file is read, and the mark lets a [Listing] show it from then on.
const damagedSuffix = ".damaged"

// A damagedError names the file at which [Bundle.Verify] has failed.
type damagedError struct {
	key string
	error
}

func (e damagedError) Unwrap() error { return e.error }

// MarkDamage marks the file that an error of [Bundle.Verify] calls damaged, if there is one. A bucket that takes no mark must not hide
// that error, so this returns none.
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

// UnmarkDamage removes the marks of a bundle that was verified. A mark that stays does no harm to the restore that follows.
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
