package filesync

import (
	"crypto/rand"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/harness/needs"
)

func TestTheServerReadsAllInputBeforeItReportsAFullVolume(t *testing.T) {
	volume := needs.Disk(t, "ext4", "8M")
	ours, theirs := net.Pipe()
	served := make(chan error, 1)
	go func() {
		served <- Serve(volume, theirs, theirs)
		_ = theirs.Close()
	}()
	c := NewClient(ours)
	t.Cleanup(func() { _ = c.Close() })
	if err := c.Begin(); err != nil {
		t.Fatal(err)
	}
	if _, err := c.PutFile("large", 0o644, false, io.LimitReader(rand.Reader, 16<<20)); err != nil {
		t.Errorf("the server has left input unread: %v", err)
	}
	if err := <-served; err == nil || !strings.Contains(err.Error(), "volume is full") {
		t.Errorf("got %v", err)
	}
}
