package mover

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/backup/recipe"
)

// askTimeout is the timeout of an [Ask] order. It is short, because the database server that the order queries was ready a moment ago.
const askTimeout = 30 * time.Second

// reach tests access to the bucket in the same way as the later steps use it. Without an upload, it requests the order's download.
func (u *Mover) reach(ctx context.Context, transport http.RoundTripper, upload *Upload) error {
	b := bucket{transport, cmp.Or(u.Patience, askTimeout)}
	if upload == nil {
		return b.reach(ctx, u.Order.Download.URL)
	}
	parts := newUploader(*upload, func(url string, part *io.SectionReader, header http.Header) error {
		return b.put(ctx, url, part, header)
	})
	defer parts.release()
	_, err := io.Copy(parts, strings.NewReader("steading"))
	return cmp.Or(err, parts.Close())
}

// login logs in to the data store's server, retrying until the server is ready, and checks the preconditions of the order's action.
func (u *Mover) login(ctx context.Context, r recipe.Recipe, patience time.Duration) error {
	if u.Order.Action == Ask {
		patience = min(patience, askTimeout)
	}
	err := retry(ctx, patience, func() (bool, error) {
		err := r.Login(ctx)
		if guarded, ok := r.(recipe.RestoreChecker); ok && err == nil && u.Order.Action == Restore {
			err = guarded.MayRestore(ctx)
		}
		if picky, ok := r.(recipe.DumpChecker); ok && err == nil && u.Order.Action == Ask {
			err = picky.MayDump(ctx)
		}
		return errors.Is(err, recipe.ErrNotReady), err
	})
	switch {
	case errors.Is(err, recipe.ErrInexact):
		return failedError{DumpInexact, err}
	case err != nil:
		return failedError{LoginFailed, err}
	default:
		return nil
	}
}

// fit lets the recipe inspect the beginning of the artifact, to check that the artifact can be restored. It does not need a running
// database server.
func (u *Mover) fit(ctx context.Context, r recipe.Recipe, b bucket) error {
	inspector, ok := r.(recipe.Inspector)
	if !ok {
		return nil
	}
	dump, err := u.open(ctx, b, u.Order.Download)
	if err != nil {
		return err
	}
	defer func() { _ = dump.Close() }()
	if err = inspector.Fits(ctx, dump); errors.Is(err, recipe.ErrUnfit) {
		return failedError{DoesNotFit, err}
	}
	return err
}

// empty removes all files of a volume, so that its server starts afresh.
func (u *Mover) empty(ctx context.Context, r recipe.Recipe) error {
	volume, ok := r.(interface{ Empty(context.Context) error })
	if !ok {
		return failedError{InvalidOrder, errors.New("only a volume can be emptied")}
	}
	u.changed.Store(true)
	return volume.Empty(ctx)
}
