package oci

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
)

// Limits on the unpacked contents of a chart archive.
const (
	maxUnpacked = 32 << 20
	maxEntries  = 4096
)

// checkArchive rejects an invalid or oversized archive without keeping its contents in memory.
func checkArchive(archive []byte) error {
	unzipped, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		return fmt.Errorf("the chart is not an archive: %w", err)
	}
	bounded := &io.LimitedReader{R: unzipped, N: maxUnpacked + 1}
	entries, size := 0, int64(0)
	for t := tar.NewReader(bounded); ; {
		h, err := t.Next()
		if bounded.N <= 0 {
			return fmt.Errorf("the chart unpacks to more than %d MiB: remove unneeded files", maxUnpacked>>20)
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("the chart is not an archive: %w", err)
		}
		// Add up the declared sizes too: a sparse file unpacks to more bytes than it takes in the stream.
		if size += h.Size; h.Size > maxUnpacked || size > maxUnpacked {
			return fmt.Errorf("the chart unpacks to more than %d MiB: remove unneeded files", maxUnpacked>>20)
		}
		if entries++; entries > maxEntries {
			return fmt.Errorf("the chart has more than %d files and directories: remove unneeded files", maxEntries)
		}
	}
}
