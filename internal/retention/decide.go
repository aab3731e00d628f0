package retention

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Cause is the reason for a proposed deletion.
type Cause int

// Causes of deletions. The first three delete the TenantExport too.
const (
	// Rotation means that the Tenant's spec.backup.keep no longer selects a scheduled backup.
	Rotation Cause = iota
	// Expiry means that a backup has reached its date, which comes from keepFor, keepDeleted or keepObsolete.
	Expiry
	// Failure means that a TenantExport without a bundle has failed a period ago.
	Failure
	// Abandoned means that a folder in the bucket has no manifest.
	Abandoned
	// Leftover means that doctor advises deleting an obsolete backup that has no date.
	Leftover
	// Space means that doctor advises deleting an older backup, because the store is nearly full.
	Space
	// Named means that an operator has named the bundle.
	Named
)

func (c Cause) deletesExport() bool { return c == Rotation || c == Expiry || c == Failure }

// A Decision divides the candidates for a deletion.
type Decision struct {
	// Delete holds the backups that may be deleted. Each comes before its bases, so that an interrupted deletion breaks no other backup.
	Delete []Backup
	// Objections holds the reason for each other candidate. The first reason does not follow from another. For the cause Named, each
	// reason includes a remedy.
	Objections []string
}

// Decide returns which of the candidates may be deleted together.
func (s *State) Decide(cause Cause, candidates []Backup) Decision {
	if !s.hasFactsFor(cause) {
		return Decision{Objections: []string{"the objects that may need the backups have not been read"}}
	}
	d := decider{State: s, cause: cause, going: map[Backup]bool{}, bundles: map[string]bool{}, inBucket: map[string][]string{}}
	for _, id := range slices.Sorted(maps.Keys(s.Needs)) {
		for _, base := range s.Needs[id] {
			d.inBucket[base] = append(d.inBucket[base], id)
		}
	}
	candidates = slices.SortedStableFunc(slices.Values(candidates), newestFirst)
	for _, b := range candidates {
		d.going[b] = true
		if b.Sealed() || !cause.deletesExport() { // The bundle of a failed export may have been completed, and found again.
			d.bundles[b.Bundle] = true
		}
	}
	var objections []string
	// Repeat, because a backup that stays retains its bases and the other entries of its TenantExport.
	for changed := true; changed; {
		changed = false
		for _, b := range candidates {
			if !d.going[b] {
				continue
			}
			if why := d.objection(b); why != "" {
				objections = append(objections, why)
				changed = true
				delete(d.going, b)
				delete(d.bundles, b.Bundle)
			}
		}
	}
	return Decision{Delete: d.order(candidates), Objections: objections}
}

// A decider holds the candidates that no rule has retained yet.
type decider struct {
	*State
	cause Cause
	going map[Backup]bool
	// bundles holds the bundles whose files are going.
	bundles map[string]bool
	// inBucket maps a bundle to the bundles in the bucket that depend on it.
	inBucket map[string][]string
	// unrecorded holds the backups before and after each new loss. It is nil until it is needed.
	unrecorded map[Backup]bool
}

// objection returns why a backup must stay, or "".
func (d *decider) objection(b Backup) string {
	if id := d.dependent(b); id != "" {
		return fmt.Sprintf("bundle %s is an incremental backup that depends on %s: delete the incremental backup first", id, b.Bundle)
	}
	if r := d.reader(b); r != nil {
		return fmt.Sprintf("%s reads bundle %s: wait until it has finished, or cancel it with %s", r.Name, b.Bundle, r.Cancel)
	}
	switch {
	case d.cause == Named:
		return ""
	case d.cause == Abandoned:
		return d.objectionToCleanUp(b)
	case !b.Phase.Final():
		return "it is unfinished"
	case b.Notice != nil && b.Notice.Until.After(d.Now):
		return "its notice has not ended"
	case d.isHeld(b), d.showsNewLoss(b), d.hasNewAcceptance(b):
		return "it is held"
	case d.isWaitedFor(b):
		return "an environment waits for it"
	case d.isAwaited(b):
		return "its missing files may still arrive"
	case d.cause.deletesExport() && slices.ContainsFunc(d.indexed().byExport[b.Export], func(other Backup) bool { return !d.going[other] }):
		return "another backup of its TenantExport stays"
	default:
		return d.objectionOfCause(b)
	}
}

// showsNewLoss reports whether a backup is needed to record a loss.
func (d *decider) showsNewLoss(b Backup) bool {
	if d.unrecorded == nil {
		d.unrecorded = map[Backup]bool{}
		for _, l := range d.newLosses() {
			d.unrecorded[l.before] = true
			d.unrecorded[l.after] = true
		}
	}
	return d.unrecorded[b]
}

func (d *decider) objectionOfCause(b Backup) string {
	switch end := b.End(); d.cause {
	case Expiry, Failure:
		switch {
		case d.awaitsRemoval(b):
			// Deleting a failed TenantExport is how a user releases a blocked deletion, and a last backup must outlast its environment.
			return "the deletion of its environment has not finished"
		case !b.Sealed():
			return ""
		case end.IsZero() || end.After(d.Now):
			return "it has not expired"
		case d.needsNotice(b):
			return "it is overdue, and has had no notice"
		}
		return ""
	case Rotation:
		switch o := b.Obsolescence; {
		case !end.IsZero():
			return "it stays until its date"
		case d.tenant.NoOwnSchedule && b.Sealed() && (o == nil || !o.DefaultsApply):
			// Without a schedule, earlier releases took no backup that could have displaced it.
			return "it is older than the platform's backup defaults"
		case !b.Sealed() || d.isMissing(b):
			return ""
		case o != nil && o.TenantUID != d.tenant.UID:
			return "another Tenant took it"
		case !b.Good():
			return ""
		}
	case Leftover:
		if why := d.objectionToLeftover(b); why != "" || d.wasDeletedLongAgo(b) {
			return why
		}
	default:
		if b.SafetyOf != "" {
			return "an interrupted restore may need it"
		}
	}
	if !d.isReplaced(b) {
		return "no newer backup replaces it"
	}
	return ""
}

func (d *decider) objectionToCleanUp(b Backup) string {
	_, environment, _ := names.BundleOf(b.Bundle)
	switch {
	case d.Stored[b.Bundle], d.Uploading[b.Bundle]:
		return "it is complete, or is still being written or copied"
	case slices.ContainsFunc(d.Backups, func(other Backup) bool {
		return other.Name == environment && other.Bundle == b.Bundle && (other.Phase != v1alpha1.Failed || other.Sealed())
	}):
		return "a TenantExport refers to it"
	default:
		return ""
	}
}

// dependent returns a bundle that stays, and that refers to a backup or will do so once it is complete. It returns "" if there is none.
func (d *decider) dependent(b Backup) string {
	for _, id := range d.inBucket[b.Bundle] {
		if !d.bundles[id] {
			return id
		}
	}
	for _, other := range d.indexed().byBase[b.Bundle] {
		// An operator who deletes backups one by one must not have to wait for the files of those that are already deleted.
		exists := !other.Phase.Final() || other.Sealed() && !d.isMissing(other) || d.cause != Named && d.isAwaited(other)
		if exists && !d.bundles[other.Bundle] {
			return other.Bundle
		}
	}
	return ""
}

func (d *decider) reader(b Backup) *reader {
	for i := range d.readers {
		r := &d.readers[i]
		if d.cause == Named && r.Until.IsZero() && r.selects(b) || d.cause != Named && d.holds(r, b) && (r.Until.IsZero() || r.Until.After(d.Now)) {
			return r
		}
	}
	return nil
}

// order returns the candidates that are going, each before its bases.
func (d *decider) order(candidates []Backup) (ordered []Backup) {
	dependents := map[string][]Backup{}
	for _, b := range candidates {
		for _, base := range d.BasesOf(b) {
			dependents[base] = append(dependents[base], b)
		}
	}
	var visit func(Backup)
	visit = func(b Backup) {
		if !d.going[b] {
			return
		}
		delete(d.going, b)
		for _, dependent := range dependents[b.Bundle] {
			visit(dependent)
		}
		ordered = append(ordered, b)
	}
	for _, b := range candidates {
		visit(b)
	}
	return ordered
}

// awaitsRemoval reports whether a backup's environment has been deleted or has expired, but still has its data. An expiry deletes only the
// environment's managed resources, and not its claim.
func (s *State) awaitsRemoval(b Backup) bool {
	claim := s.claim(b.Key())
	if claim == nil || b.UID != "" && b.UID != claim.UID {
		return false
	}
	leaving := claim.DeletionTimestamp != nil || claim.Status.Phase == steading.EnvironmentExpired || claim.Status.Schedule.Is(steading.ScheduleExpired)
	return leaving && slices.ContainsFunc(s.releases, func(r runtimev1.Release) bool {
		id := r.Spec.ForProvider.Identity
		return Key{names.TenantNamespace(id.Tenant), id.Environment} == b.Key()
	})
}

func (s *State) claim(key Key) *steading.Environment {
	for i := range s.claims {
		if c := &s.claims[i]; c.Name == key.Name && c.Namespace == key.Namespace {
			return c
		}
	}
	return nil
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }
