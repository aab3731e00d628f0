//go:build linux

package builder

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/steading-dev/steading/internal/diskspace/statfs"
	"github.com/steading-dev/steading/test/harness/needs"
)

// Regression test for moby/buildkit#3039.
func TestACacheOfManySmallFilesCountsAsFull(t *testing.T) {
	dir := needs.Disk(t, "ext4", "16M")
	once, cancel := context.WithCancel(t.Context())
	cancel()
	if err := awaitFull(once, dir, 16<<20); !errors.Is(err, context.Canceled) {
		t.Fatalf("an empty volume: got %v", err)
	}
	disk, err := statfs.Measure(dir)
	for i := int64(0); err == nil && i < disk.Inodes*92/100; i++ {
		err = os.WriteFile(filepath.Join(dir, strconv.FormatInt(i, 10)), nil, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := awaitFull(once, dir, 16<<20); !errors.Is(err, ErrFull) {
		t.Errorf("got %v, want %v", err, ErrFull)
	}
}
