package retention

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
)

// moveRenewal is how often the hold of an unfinished move's backup is extended.
const moveRenewal = 24 * time.Hour

// HoldMoves holds the backup of each move until [Grace] after the move has ended. Call it before every search for expired backups.
func (s *State) HoldMoves() {
	for _, b := range s.Backups {
		record := move.RecordOf(b.Export)
		switch {
		case record == nil, !b.Sealed(), b.MoveEndedAt != nil:
		case s.hasMoveEnded(b, record):
			b.MoveEndedAt = new(metav1.NewTime(s.Now).Rfc3339Copy())
			Hold(b.EnvironmentExport, s.Now.Add(Grace))
		case b.Hold.Until == nil || b.Hold.Until.Sub(s.Now) < Grace:
			Hold(b.EnvironmentExport, s.Now.Add(Grace+moveRenewal))
		}
	}
}

// hasMoveEnded reports whether the environment runs with the backup's data, or whether the original is in use again or has expired.
func (s *State) hasMoveEnded(b Backup, record *move.Record) bool {
	switch claim := s.claim(b.Key()); {
	case claim == nil:
		return false
	case claim.UID == b.UID:
		return !record.Matches(claim) || claim.Status.Phase == steading.EnvironmentExpired
	case !move.IsTarget(claim, b.Export.Name) || !move.HasAllData(claim):
		return false
	case claim.Spec.State == steading.StateStopped: // It may never run, so a backup of its own takes the place of the move's backup.
		return slices.ContainsFunc(s.indexed().byKey[b.Key()], func(later Backup) bool { return later.UID == claim.UID && later.Good() })
	default:
		return claim.Status.Phase == steading.EnvironmentRunning && claim.Status.Power == steading.PowerRunning
	}
}
