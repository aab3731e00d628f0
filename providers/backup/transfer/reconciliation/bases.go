package reconciliation

import (
	"time"

	"github.com/steading-dev/steading/providers/backup/bundle"
)

// Bases selects the bases in earlier bundles that a read-back verifies again.
type Bases int

const (
	// AllBases verifies every base.
	AllBases Bases = iota
	// UnverifiedBases skips the bases that this process has verified within trustPeriod. It is only for the backup of a clone, whose
	// movers check the digests of the bases and of the patched data before the clone starts.
	UnverifiedBases
)

// trustPeriod spans the time between two daily backups, each of which verifies the bases.
const trustPeriod = 25 * time.Hour

// baseKey is the key in [Readings] of the time at which a full copy was last verified.
type baseKey struct{ file, sha256 string }

func keyOfBase(b *bundle.Bundle, base bundle.Artifact) baseKey {
	return baseKey{file: b.KeyOf(base), sha256: base.SHA256}
}

// recordBases records that the full copies of a bundle were verified. Only a copy with an index can become a base.
func (all *Readings) recordBases(b *bundle.Bundle, at time.Time) {
	for _, layer := range b.VerifiedLayers() {
		if layer.Index != nil {
			all.results.Set(keyOfBase(b, layer), at, trustPeriod)
		}
	}
}

// trustingRecentBases returns a copy of b that trusts the bases that were verified within trustPeriod. The selection is fixed, so that a
// record that expires during the verification cannot make a skipped base count as verified.
func (all *Readings) trustingRecentBases(b *bundle.Bundle, now time.Time) *bundle.Bundle {
	recent := map[baseKey]bool{}
	for _, layer := range b.VerifiedLayers() {
		kept, _ := all.results.Get(keyOfBase(b, layer))
		at, found := kept.(time.Time)
		recent[keyOfBase(b, layer)] = found && now.Sub(at) < trustPeriod
	}
	return b.Trusting(func(base bundle.Artifact) bool { return recent[keyOfBase(b, base)] })
}
