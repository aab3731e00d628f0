package lifetime

import (
	"maps"
	"slices"
	"time"
)

// changeContents changes one store or Secret of a running environment.
func (s *sequence) changeContents() bool {
	e := pick(s, s.live())
	if e == nil {
		return false
	}
	id := pick(s, []string{uploads, database, appKey, dotEnv})
	it, exists := e.contents[id]
	change := pick(s, []string{"grow", "empty", "empty", "omit", "omit", "remove"})
	switch {
	case !exists, it.omitted, it.size == emptySize:
		change = "refill"
		e.contents[id] = someContents()[id]
	case change == "omit":
		it.omitted = true
		e.contents[id] = it
	case change == "remove":
		delete(e.contents, id)
	case it.key != "":
		change = "new password"
		e.contents[id] = item{key: s.newName("PASSWORD")} // up stores a changed value under a new key, and removes the old key.
	case change == "grow":
		e.contents[id] = item{size: it.size + mi}
	default:
		e.contents[id] = item{size: emptySize}
	}
	s.note(e.claim.Name, id, change)
	return true
}

// noteLosses promises that the backup before a new one stays, if it has data that the new one does not have.
func (s *sequence) noteLosses(newest *backup) {
	earlier := s.storedBackups(func(b *backup) bool {
		return b.source == newest.source && !b.IsSafetyCopy() && b.CreatedAt.Before(newest.CreatedAt)
	})
	if len(earlier) == 0 || newest.IsSafetyCopy() || s.skew != 0 {
		return
	}
	last := slices.MaxFunc(earlier, func(a, b *backup) int { return a.CreatedAt.Compare(b.CreatedAt) })
	for _, b := range earlier {
		for _, id := range s.store.contents[b.ID].missingFrom(s.store.contents[newest.ID]) {
			if slices.Contains(b.lost, id) { // The period began with the first backup that showed the loss.
				continue
			}
			b.lost = append(b.lost, id)
			if b != last {
				continue
			}
			s.counts["losses"]++
			b.promise = promise{name: "emptied", until: newest.CreatedAt.Add(period)}
			if s.store.contents[newest.ID][id].omitted {
				b.promise.name = "omitted"
			}
		}
	}
}

// missingFrom returns the items whose data a later backup does not have.
func (c contents) missingFrom(later contents) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(c)), func(id string) bool {
		now, exists := later[id]
		return c[id].omitted || c[id].size == emptySize || exists && now.has(c[id])
	})
}

// A promise is a time until which a backup must stay.
type promise struct {
	name  string
	until time.Time
}

// A wait is a backup that an environment needs.
type wait struct {
	promise
	backup *backup
}

func (s *sequence) await(e *environment, b *backup, name string) {
	s.note(e.claim.Name, "needs", b.ID)
	s.waits[e] = wait{promise{name, s.now().Add(period + notice)}, b}
}

func (s *sequence) startRefusedClone() bool {
	from := pick(s, s.storedBackups(anyBackup))
	if from == nil {
		return false
	}
	name := s.freeName("refused")
	if name != "" {
		s.await(s.refuseClone(from.Environment, from.Export, name), from, "refused clone")
	}
	return name != ""
}

func (s *sequence) undamaged() []*environment {
	return s.where(func(e *environment) bool { return s.isLive(e) && e.damage == "" })
}

func (s *sequence) loseAVolume() bool {
	e := pick(s, s.undamaged())
	if e == nil {
		return false
	}
	good := s.storedBackups(func(b *backup) bool {
		return b.Environment == e.claim.Name && isWhole(b) && !b.IsSafetyCopy() && !b.CreatedAt.After(s.now())
	})
	if len(good) == 0 {
		return false
	}
	s.loseVolume(e)
	s.await(e, slices.MaxFunc(good, func(a, b *backup) int { return a.CreatedAt.Compare(b.CreatedAt) }), "lost volume")
	return true
}

func (s *sequence) interruptARestore() bool {
	e := pick(s, s.undamaged())
	if e == nil {
		return false
	}
	from := pick(s, s.storedBackups(func(b *backup) bool { return b.Environment == e.claim.Name }))
	if from == nil {
		return false
	}
	s.interruptRestore(e, from.Export)
	s.await(e, from, "unfinished restore")
	return true
}

// stopWaiting deletes a refused clone, or accepts the data of a damaged environment.
func (s *sequence) stopWaiting() bool {
	e := pick(s, s.where(func(e *environment) bool { return s.waits[e].backup != nil && (e.damage == "" || s.isLive(e)) }))
	if e == nil {
		return false
	}
	s.note(e.claim.Name)
	delete(s.waits, e)
	if e.damage == "" {
		s.deleteWithoutBackup(e)
	} else {
		s.repair(e)
	}
	return true
}

// checkPromises expects that a removed backup was neither the last copy before a loss, nor awaited.
func (s *sequence) checkPromises(b *backup) {
	s.Helper()
	promises := []promise{b.promise}
	for _, e := range s.where(func(e *environment) bool { return s.waits[e].backup == b && (e.damage == "" || s.isLive(e)) }) {
		promises = append(promises, s.waits[e].promise)
	}
	for _, p := range promises {
		if b.deletedBy != person && s.skew <= 0 && p.until.After(s.now().Add(-s.skew)) {
			s.violate(p.name, "%s was deleted at %s, although it had to stay until %s", b.ID, s.now(), p.until)
		}
	}
	b.promise = promise{}
}

func isWhole(b *backup) bool { return b.Defect() == nil }
