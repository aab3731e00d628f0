package main

import (
	"fmt"
	"log"
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/versity/versitygw/s3err"
	"golang.org/x/sys/unix"
)

// space limits the size of the store, and keeps a share of the file system free. Many provisioners do not enforce a volume's size, so
// backups could otherwise fill the disk of a node.
type space struct {
	disk           disk
	minFreePercent float64
	// maxSize is the number of bytes that objects and parts may use. Zero is no limit.
	maxSize int64

	mu sync.Mutex
	// reserved is the number of bytes that running requests may write.
	reserved int64
	// usedAtMost is an upper bound of the bytes in use, excluding reserved. Deletions do not lower it. It is measured again only when a
	// request does not seem to fit, because a measurement reads every directory.
	usedAtMost int64
}

func newSpace(d disk, minFreePercent float64, maxSize int64) *space {
	return &space{disk: d, minFreePercent: minFreePercent, maxSize: maxSize, usedAtMost: maxSize}
}

// reserve sets bytes aside until release is called. It returns S3's error for a full disk if they do not fit.
func (s *space) reserve(size int64) (release func(), _ error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.checkFileSystem(size); err != nil {
		return nil, err
	}
	if err := s.checkSize(size); err != nil {
		return nil, err
	}
	s.reserved += size
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.reserved -= size
		s.usedAtMost += size
	}, nil
}

func (s *space) checkFileSystem(size int64) error {
	free, _, err := s.fileSystem()
	if err != nil || size <= free-s.reserved {
		return err
	}
	log.Printf("refused %d bytes: %g%% of the file system must stay free. Delete objects, or enlarge the volume", size, s.minFreePercent)
	return s3err.GetAPIError(s3err.ErrNoSpaceLeftOnDevice)
}

func (s *space) checkSize(size int64) error {
	fits := func() bool { return size <= s.maxSize-s.usedAtMost-s.reserved }
	if s.maxSize == 0 || fits() {
		return nil
	}
	_, used, err := s.disk.usage("")
	if err != nil {
		return err
	}
	s.usedAtMost = used
	if fits() {
		return nil
	}
	log.Printf("refused %d bytes: the store uses %d of its %d MiB. Delete objects, or raise its size", size, used>>20, s.maxSize>>20)
	return s3err.GetAPIError(s3err.ErrNoSpaceLeftOnDevice)
}

// fileSystem returns the free and the total bytes of the file system, both without the share that must stay free. free is negative if
// less than that share is free.
func (s *space) fileSystem() (free, total int64, _ error) {
	var stat unix.Statfs_t
	if err := unix.Statfs(string(s.disk), &stat); err != nil {
		return 0, 0, err
	}
	block := float64(stat.Frsize)
	keep := float64(stat.Blocks) * block * s.minFreePercent / 100
	return int64(float64(stat.Bavail)*block - keep), int64(float64(stat.Blocks)*block - keep), nil
}

var sizeSyntax = regexp.MustCompile(`^([0-9.]+)(?:([kKMGTP])(i)?)?$`)

// parseSize converts a Kubernetes quantity, such as 50Gi or 1.5T, to bytes.
func parseSize(text string) (int64, error) {
	invalid := fmt.Errorf("%q is not a size: write it like 50Gi", text)
	parts := sizeSyntax.FindStringSubmatch(text)
	if parts == nil {
		return 0, invalid
	}
	amount, err := strconv.ParseFloat(parts[1], 64)
	base := 1000.0
	if parts[3] != "" {
		base = 1024
	}
	if parts[2] != "" {
		amount *= math.Pow(base, float64(1+strings.Index("KMGTP", strings.ToUpper(parts[2]))))
	}
	if err != nil || amount >= math.MaxInt64 {
		return 0, invalid
	}
	return int64(amount), nil
}
