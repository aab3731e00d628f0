package bucket

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
)

// spaceKey is the key at which the built-in object store serves a [Space].
const spaceKey = "_space.json"

// NearlyFullPercent is the usage from which the built-in object store is reported as nearly full.
const NearlyFullPercent = 80

// Space describes the space of the built-in object store, in bytes.
type Space struct {
	// Capacity is what the store could hold if nothing else used its file system.
	Capacity int64 `json:"capacity"`
	// Free is what the store still accepts.
	Free int64 `json:"free"`
	// LimitedBySize is true if the store's configured size determines Free, and false if the file system does.
	LimitedBySize bool `json:"limitedBySize"`
	// Shortfall is what has to be freed before the store accepts anything.
	Shortfall int64 `json:"shortfall"`
	// Limit describes what determines Free, and Remedy how to get more space without deleting bundles.
	Limit  string `json:"limit"`
	Remedy string `json:"remedy"`
	// Folders has the size of each top-level folder of the bucket.
	Folders map[string]int64 `json:"folders"`
}

// Space returns the space of the built-in object store. Other S3 servers return fs.ErrNotExist.
func (b *Bucket) Space(ctx context.Context) (*Space, error) {
	body, err := b.Get(ctx, spaceKey)
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()
	s := &Space{}
	if err := json.NewDecoder(body).Decode(s); err != nil {
		return nil, fmt.Errorf("cannot read %s in bucket %s: %w", spaceKey, b.name, err)
	}
	return s, nil
}

// DeletionHelps reports whether the store would accept more if its bundles were deleted.
func (s *Space) DeletionHelps() bool {
	var stored int64
	for _, size := range s.Tenants() {
		stored += size
	}
	return stored > s.Shortfall
}

// Percent returns the share of the capacity that is not free, rounded down.
func (s *Space) Percent() int {
	if s.Capacity <= 0 {
		return 100
	}
	return int(float64(s.Capacity-s.Free) * 100 / float64(s.Capacity))
}

// NearlyFull reports whether the usage has reached [NearlyFullPercent].
func (s *Space) NearlyFull() bool { return s.Percent() >= NearlyFullPercent }

// Tenants returns the size of each tenant's bundles, including those of deleted tenants.
func (s *Space) Tenants() map[string]int64 {
	sizes := map[string]int64{}
	for folder, size := range s.Folders {
		if !strings.ContainsAny(folder, "_.") { // The folders of downloads, recovery kits and unfinished uploads have one of these characters.
			sizes[folder] = size
		}
	}
	return sizes
}
