package lifetime

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"filippo.io/age"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/precedence"
)

var (
	environmentNames = []string{"shop", "blog"}
	retentions       = []*steading.Retention{{Last: 1}, {Last: 1}, {Last: 2, Monthly: 2}, {Daily: 7, Weekly: 4}}
	periods          = []steading.Period{steading.KeepForever, "2d", "", "30d", "365d"}
	ownersKey        = sync.OnceValues(age.GenerateX25519Identity)
)

// steps lists a step as often as it should be chosen. It is filled in by init, because some steps run other steps.
var steps []step

func init() {
	for _, weighted := range []struct {
		weight int
		step
	}{
		{8, step{"night", (*sequence).takeScheduled}},
		{8, step{"contents", (*sequence).changeContents}},
		{2, step{"refused clone", (*sequence).startRefusedClone}},
		{2, step{"lose volume", (*sequence).loseAVolume}},
		{1, step{"interrupt restore", (*sequence).interruptARestore}},
		{2, step{"stop waiting", (*sequence).stopWaiting}},
		{3, step{"request", (*sequence).request}},
		{1, step{"fail backups", (*sequence).failScheduled}},
		{3, step{"create", (*sequence).createEmpty}},
		{6, step{"delete", (*sequence).deleteOne}},
		{1, step{"expire", (*sequence).expireOne}},
		{2, step{"block", (*sequence).blockDeletion}},
		{1, step{"unblock", (*sequence).unblock}},
		{6, step{"clone", (*sequence).startClone}},
		{5, step{"finish clone", (*sequence).finishClone}},
		{4, step{"restore", (*sequence).restoreInPlace}},
		{1, step{"keep", (*sequence).changeKeep}},
		{2, step{"keepObsolete", (*sequence).changePeriod}},
		{2, step{"export", (*sequence).exportFile}},
		{8, step{"import", (*sequence).importFile}},
		{1, step{"recover", (*sequence).recoverPlatform}},
		{1, step{"copy bucket", (*sequence).copyBucket}},
		{3, step{"wait", (*sequence).wait}},
		{2, step{"downtime", (*sequence).stopPlatform}},
		{1, step{"wrong clock", (*sequence).moveClock}},
		{6, step{"doctor", (*sequence).followDoctor}},
		{1, step{"delete by name", (*sequence).deleteByName}},
	} {
		steps = append(steps, slices.Repeat([]step{weighted.step}, weighted.weight)...)
	}
}

// followUps holds the steps that tend to follow a step. Most faults need a certain order of several steps, which would otherwise be rare.
var followUps = map[string][]string{
	"delete": {"clone", "create"}, "create": {"restore"}, "restore": {"night"}, "clone": {"doctor", "night", "delete"}, "request": {"doctor", "request"},
	"contents": {"night", "night", "request"}, "refused clone": {"night", "wait"}, "lose volume": {"wait"}, "interrupt restore": {"night", "wait"},
}

func (s *sequence) stepAfter(last string) step {
	if name := pick(s, followUps[last]); name != "" && !s.oneIn(3) {
		return steps[slices.IndexFunc(steps, func(st step) bool { return st.name == name })]
	}
	return pick(s, steps)
}

// where returns the environments that match, sorted by name.
func (s *sequence) where(matches func(*environment) bool) (all []*environment) {
	for _, name := range slices.Sorted(maps.Keys(s.environments)) {
		if e := s.environments[name]; matches(e) {
			all = append(all, e)
		}
	}
	return all
}

func (s *sequence) live() []*environment { return s.where(s.isLive) }

func (s *sequence) storedBackups(matches func(*backup) bool) []*backup {
	return slices.DeleteFunc(slices.Clone(s.backups), func(b *backup) bool { return !b.stored || !matches(b) })
}

func anyBackup(*backup) bool { return true }

func (s *sequence) newName(prefix string) string {
	s.names++
	return fmt.Sprint(prefix, "-", s.names)
}

// freeName returns one of the given names that no environment has, or "". It deletes the claim of an expired environment.
func (s *sequence) freeName(among ...string) string {
	name := pick(s, among)
	switch e := s.environments[name]; {
	case e == nil:
	case e.claim.Status.Phase == steading.EnvironmentExpired:
		s.lose(e)
	default:
		return ""
	}
	s.note(name)
	return name
}

func (s *sequence) createEmpty() bool {
	name := s.freeName(environmentNames...)
	if name != "" {
		s.create(name, 100*mi).contents = someContents()
	}
	return name != ""
}

func (s *sequence) takeScheduled() bool {
	next := s.now().Truncate(day).Add(3 * time.Hour)
	if !next.After(s.now()) {
		next = next.Add(day)
	}
	s.pass(next.Sub(s.now()))
	s.reconcile(&s.scheduler, "acme")
	s.runExports()
	if !s.store.failing && s.skew == 0 {
		s.checkSchedule()
	}
	s.reconcile(&s.scheduler, "acme")
	return true
}

func (s *sequence) failScheduled() bool {
	s.store.failing = true
	for range 1 + s.random.IntN(5) {
		s.takeScheduled()
	}
	s.store.failing = false
	return true
}

func (s *sequence) newRequest(e *environment) *v1alpha1.TenantExport {
	return &v1alpha1.TenantExport{ObjectMeta: inTenant(s.newName("requested")), Spec: v1alpha1.TenantExportSpec{Environments: []string{e.claim.Name}}}
}

func (s *sequence) request() bool {
	e := pick(s, s.live())
	if e == nil {
		return false
	}
	x := s.newRequest(e)
	x.Spec.KeepFor = pick(s, []steading.Period{"", "1d", "20d"})
	if s.oneIn(3) {
		key, err := ownersKey()
		s.must(err)
		x.Spec.Encryption = &v1alpha1.Encryption{Recipients: []string{key.Recipient().String()}}
	}
	if s.oneIn(2) {
		e.full = nil
	}
	s.note(x.Name, e.claim.Name, x.Spec.KeepFor, x.Spec.Encryption != nil)
	s.must(s.api.Create(s.Context(), x))
	s.runExports()
	return true
}

func (s *sequence) deleteOne() bool {
	e := pick(s, s.live())
	if e == nil {
		return false
	}
	s.note(e.claim.Name)
	if s.store.skewed || e.damage != "" || s.oneIn(2) { // An incomplete last backup would block the deletion.
		s.deleteWithoutBackup(e)
	} else {
		s.delete(e)
	}
	return true
}

func (s *sequence) expireOne() bool {
	e := pick(s, s.undamaged())
	if e == nil {
		return false
	}
	s.note(e.claim.Name)
	s.change(e.claim, func() { e.claim.Spec.ExpireAfter = "1h" })
	s.expire(e)
	s.pass(e.claim.Status.Schedule.ExpiresAt.Sub(s.now()))
	s.expire(e)
	return true
}

// blockDeletion deletes or expires an environment during a requested backup, which then fails.
func (s *sequence) blockDeletion() bool {
	e := pick(s, s.live())
	if e == nil {
		return false
	}
	s.note(e.claim.Name)
	s.must(s.api.Create(s.Context(), s.newRequest(e)))
	if s.oneIn(2) {
		s.must(s.api.Delete(s.Context(), e.claim))
	} else {
		s.change(e.claim, func() { e.claim.Status.Schedule = &steading.ScheduleStatus{State: steading.ScheduleExpired} })
	}
	s.blocked[e] = &precedence.Deletion{Environment: e.claim.Name, UID: e.claim.UID, Arrived: s.now()}
	s.api.Clock.Step(time.Second)
	s.store.failing = true
	s.runExports()
	s.store.failing = false
	return true
}

// unblock lets a blocked deletion finish, because a new backup succeeds or because the user skips the backup.
func (s *sequence) unblock() bool {
	e := pick(s, s.where(func(e *environment) bool { return s.blocked[e] != nil }))
	if e == nil {
		return false
	}
	if s.oneIn(2) {
		s.must(s.api.Create(s.Context(), s.newRequest(e)))
		s.runExports()
	}
	delete(s.blocked, e)
	s.deleteWithoutBackup(e)
	return true
}

// startClone creates a clone that accepts a backup. Most clones recreate an environment, and finish at once.
func (s *sequence) startClone() bool {
	from := pick(s, s.storedBackups(isWhole))
	if from == nil {
		return false
	}
	if s.oneIn(2) {
		history := s.storedBackups(func(b *backup) bool { return b.Environment == from.Environment && isWhole(b) })
		from = history[len(history)-1]
	}
	name := s.freeName(from.Environment, from.Environment, "copy")
	if name == "" {
		return false
	}
	s.note("from", from.ID)
	e := s.requestClone(from.Environment, name, 100*mi)
	s.change(e.claim, func() {
		e.claim.Spec.From = &e.origin.Spec.ForProvider.From
		e.claim.Status.Power = ""
	})
	s.setProgress(e, v1alpha1.Running, from)
	s.loading[e] = from
	if name != "copy" && !s.oneIn(4) {
		s.completeClone(e)
	}
	return true
}

func (s *sequence) setProgress(e *environment, phase v1alpha1.Phase, from *backup) {
	e.origin.Status.AtProvider = v1alpha1.Progress{Phase: phase, Bundle: from.ID}
	if phase.Final() {
		e.origin.Status.AtProvider.CompletedAt = framework.Now(s.api.Clock)
	}
	s.must(s.api.Status().Update(s.Context(), e.origin))
}

func (s *sequence) completeClone(e *environment) {
	s.note("complete")
	s.setProgress(e, v1alpha1.Complete, s.loading[e])
	s.change(e.claim, func() {
		e.claim.Status.Power = steading.PowerRunning
		e.claim.Status.SetConditions(xpv2.Condition{Type: steading.ConditionRestored, Status: corev1.ConditionTrue, Reason: steading.ReasonRestored})
	})
	s.noteRecreation(e, s.loading[e])
	delete(s.loading, e)
}

// finishClone completes a clone, or lets it fail. The user retries a failed clone within a week, or abandons it.
func (s *sequence) finishClone() bool {
	e := pick(s, s.where(func(e *environment) bool { return s.loading[e] != nil }))
	if e == nil {
		return false
	}
	s.note(e.claim.Name)
	if s.oneIn(2) {
		s.note("fails")
		s.setProgress(e, v1alpha1.Failed, s.loading[e])
		s.sync()
		s.takeScheduled()
		s.pass(5 * day)
		s.sync()
		s.check()
		if s.oneIn(3) {
			s.note("abandoned")
			delete(s.loading, e)
			return true
		}
	}
	s.completeClone(e)
	return true
}

// restoreInPlace restores everything or one service, or is refused after it has accepted a backup.
func (s *sequence) restoreInPlace() bool {
	e := pick(s, s.live())
	if e == nil {
		return false
	}
	from := pick(s, s.storedBackups(func(b *backup) bool { return b.Environment == e.claim.Name && isWhole(b) }))
	if from == nil {
		return false
	}
	r := &v1alpha1.TenantRestore{ObjectMeta: inTenant(s.newName("restore")), Spec: v1alpha1.TenantRestoreSpec{Environment: e.claim.Name, EnvironmentUID: e.claim.UID}}
	r.Spec.Service = pick(s, []string{"", "", "db"})
	phase := pick(s, []v1alpha1.Phase{v1alpha1.Complete, v1alpha1.Failed})
	s.note(e.claim.Name, "from", from.ID, r.Spec.Service, phase)
	s.must(s.api.Create(s.Context(), r))
	r.Status.Bundle = from.ID
	if phase == v1alpha1.Complete {
		s.seal(e, "before-"+r.Name, bundle.Manifest{Annotations: map[string]string{bundle.SafetyAnnotation: r.Name}})
		if r.Spec.Service == "" {
			s.noteRecreation(e, from)
		}
	}
	s.setPhase(r, phase)
	return true
}

func (s *sequence) changeKeep() bool {
	s.configure(func(b *steading.TenantBackup) { b.Keep = pick(s, retentions) })
	s.note(*s.tenant.Spec.Backup.Keep)
	s.reconcile(&s.scheduler, "acme")
	return true
}

func (s *sequence) changePeriod() bool {
	s.configure(func(b *steading.TenantBackup) { b.KeepObsolete = pick(s, periods) })
	s.note(s.tenant.Spec.Backup.KeepObsolete)
	return true
}

func (s *sequence) exportFile() bool {
	b := pick(s, s.storedBackups(func(b *backup) bool { return !b.Private && s.files[b.ID] == "" }))
	if b == nil {
		return false
	}
	s.note(b.ID)
	s.files[b.ID] = filepath.Join(s.TempDir(), "bundle.tar")
	_, err := s.bundles("export", b.ID, s.files[b.ID])
	s.must(err)
	return true
}

func (s *sequence) importFile() bool {
	gone := slices.DeleteFunc(slices.Clone(s.backups), func(b *backup) bool { return b.stored || s.files[b.ID] == "" })
	b := pick(s, gone)
	if b == nil || slices.Contains(s.store.bundles(), b.ID) {
		return false
	}
	s.note(b.ID)
	_, err := s.bundles("import", s.files[b.ID])
	s.must(err)
	b.stored, b.base = true, ""
	maps.DeleteFunc(s.waits, func(e *environment, w wait) bool { return w.backup == b && e.damage == steading.ReasonVolumeLost })
	b.shown, b.noticed = s.now().Add(notice), true
	s.reconcile(&s.reviewer, "acme")
	s.reconcile(&s.scheduler, "acme")
	return true
}

func (s *sequence) recoverPlatform() bool {
	s.replacePlatform()
	s.sync()
	return true
}

// replacePlatform replaces the control plane. The new Tenant adopts the backups of all earlier Tenants, but has not listed the bucket yet.
func (s *sequence) replacePlatform() {
	adopted := s.tenant.Annotations[names.AnnotationAdoptFrom]
	s.platform = s.successor()
	s.change(s.tenant, func() { s.tenant.Annotations[names.AnnotationAdoptFrom] += "," + adopted })
	clear(s.loading)
	clear(s.blocked)
}

// copyBucket moves the platform to a bucket that is still being filled, and runs it there for up to a day.
func (s *sequence) copyBucket() bool {
	if s.oneIn(2) {
		s.note("after a recovery")
		s.replacePlatform()
	}
	files := s.store.bucket.Objects()
	s.uncopied = map[string][]byte{}
	for _, b := range s.storedBackups(anyBackup) {
		late := pick(s, []string{"nothing", "", "manifest", "volumes"})
		for key, content := range files {
			if strings.HasPrefix(key, b.ID+"/"+late) {
				s.uncopied[key] = content
			}
		}
	}
	s.store.bucket.Put(files)
	s.store.bucket.Remove(func(key string) bool { return s.uncopied[key] != nil })
	s.sync()
	s.reconcile(&s.reviewer, "acme")
	s.do(step{"night", (*sequence).takeScheduled})
	s.do(step{"doctor", (*sequence).followDoctor})
	s.store.bucket.Put(s.uncopied)
	s.uncopied = nil
	s.reconcile(&s.reviewer, "acme")
	return true
}

func (s *sequence) wait() bool {
	s.pass(pick(s, []time.Duration{3 * day, 10 * day, 35 * day}))
	return true
}

func (s *sequence) stopPlatform() bool {
	s.stopFor(pick(s, []time.Duration{14 * day, 42 * day}))
	return true
}

func (s *sequence) stopFor(d time.Duration) {
	for _, b := range s.backups {
		b.missed = b.shown.After(s.now()) && b.shown.Add(time.Hour).Before(s.now().Add(d))
	}
	s.api.Clock.Step(d)
	s.restart()
}

// moveClock runs the platform with a wrong clock for up to a day. A separate bucket then rejects the platform's requests, whereas the
// built-in store has the same wrong clock.
func (s *sequence) moveClock() bool {
	s.skew = pick(s, []time.Duration{400 * day, -400 * day})
	s.store.setSkewed(s.oneIn(2))
	s.note(s.skew, "rejected:", s.store.skewed)
	s.api.Clock.SetTime(s.now().Add(s.skew))
	s.sync()
	s.check()
	s.do(step{"night", (*sequence).takeScheduled})
	s.api.Clock.SetTime(s.now().Add(-s.skew))
	s.skew = 0
	s.store.setSkewed(false)
	return true
}

func (s *sequence) followDoctor() bool {
	ids := s.advice(s.oneIn(2))
	if len(ids) == 0 {
		return false
	}
	s.note(ids)
	for _, id := range ids {
		s.backup(id).deletedBy = doctor
	}
	if out, err := s.bundles(append([]string{"delete"}, ids...)...); err != nil && s.uncopied == nil {
		s.violate("advice", "the printed command fails: %v\n%s", err, out)
	}
	s.reconcile(&s.reviewer, "acme")
	return true
}

// deleteByName tries to delete any backup. The command may refuse.
func (s *sequence) deleteByName() bool {
	b := pick(s, s.storedBackups(anyBackup))
	if b == nil {
		return false
	}
	b.deletedBy = person
	_, err := s.bundles("delete", b.ID)
	s.note(b.ID, err)
	if s.oneIn(2) { // Otherwise the command was run with a kit, and has requested no review.
		s.reconcile(&s.reviewer, "acme")
	}
	return true
}

// finishEverything resolves all clones and deletions, and then starts the platform only once in more than a year.
func (s *sequence) finishEverything() bool {
	for _, e := range s.where(func(e *environment) bool { return s.loading[e] != nil }) {
		s.completeClone(e)
	}
	if e := s.environments["refused"]; e != nil { // A clone delays the end of obsolete backups for as long as it exists.
		s.deleteWithoutBackup(e)
	}
	for s.unblock() {
		s.sync()
	}
	for range 4 {
		s.sync()
		s.check()
		s.stopFor(400 * day)
	}
	return true
}
