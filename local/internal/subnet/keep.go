package subnet

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/steading-dev/steading/local/internal/flock"
	"github.com/steading-dev/steading/local/toolchain"
)

// reclaimTimeout is how long the kernel may take to remove the route of a node whose processes have exited.
const reclaimTimeout = 30 * time.Second

// Number returns N of the subnet 10.N.0.0/16.
func (s *Subnet) Number() int { return s.n }

// Keep reserves the subnet beyond this process, for as long as the given file contains the subnet's number.
func (s *Subnet) Keep(file string) error { return flock.Keep(s.held, file) }

// Reclaim reserves the subnet that a node has used before.
func Reclaim(ctx context.Context, n int) (*Subnet, error) {
	dir, err := toolchain.CacheDir("subnets")
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, reclaimTimeout)
	defer cancel()
	for s := Numbered(n); ; {
		routes, err := ReadRoutes("/proc/net/route")
		if err != nil {
			return nil, err
		}
		// The node's route takes precedence over a wider one.
		if !s.overlaps(slices.DeleteFunc(routes, func(r netip.Prefix) bool { return r.Bits() < subnetBits })) {
			s.held, err = flock.Try(filepath.Join(dir, strconv.Itoa(n)))
			if !errors.Is(err, flock.ErrLocked) {
				return s, err
			}
		}
		select {
		case <-ctx.Done():
			return nil, fmt.Errorf("the node's network %s is in use: stop the other platform or the VPN that uses it, and try again", s.All())
		case <-time.After(100 * time.Millisecond):
		}
	}
}
