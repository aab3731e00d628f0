package bundle

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/backup/delta"
)

func TestPatchStopsWhenItsContextIsCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	const copyWholeBase = "\x45\x00\x04"
	repeating := io.NopCloser(strings.NewReader("rs\x026" + strings.Repeat(copyWholeBase, 100)))
	patched := Patch(ctx, repeating, func() (io.ReadCloser, error) {
		cancel()
		return io.NopCloser(strings.NewReader("base")), nil
	}, delta.Result{Size: 400})
	if result, err := io.ReadAll(patched); string(result) != "base" || !errors.Is(err, context.Canceled) {
		t.Errorf("got %q, %v", result, err)
	}
}
