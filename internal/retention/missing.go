package retention

import (
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/internal/clockskew"
)

// The reasons of a defect that mean that files are missing from the bucket.
const (
	reasonNotFound   xpv2.ConditionReason = "BundleNotFound"
	reasonIncomplete xpv2.ConditionReason = "BundleIncomplete"
)

// isMissing reports whether a backup has produced a bundle whose files are not all in the bucket.
func (s *State) isMissing(b Backup) bool {
	reported := b.Defect != nil && (b.Defect.Reason == reasonNotFound || b.Defect.Reason == reasonIncomplete)
	if s.Stored == nil {
		return b.Sealed() && (reported || b.MissingSince != nil)
	}
	return b.Sealed() && (reported || !s.Stored[b.Bundle])
}

// isAwaited reports whether a backup's missing files may still arrive, as they do while a bucket is being copied.
func (s *State) isAwaited(b Backup) bool { return s.isMissing(b) && s.awaitedUntil(b).After(s.Now) }

func (s *State) awaitedUntil(b Backup) time.Time {
	if b.MissingSince == nil {
		return never
	}
	return b.MissingSince.Add(Grace)
}

// TrackMissing sets or clears a backup's MissingSince. It needs [State.Stored].
func (s *State) TrackMissing(b Backup) {
	switch {
	case !s.isMissing(b):
		b.MissingSince = nil
	case b.MissingSince == nil || clockskew.InFuture(b.MissingSince.Time, s.Now):
		b.MissingSince = new(metav1.NewTime(s.Now).Rfc3339Copy())
	}
}
