package transfer

import (
	"cmp"
	"context"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// thrifty reports whether this attempt copies volumes while they are in use, and stores differences. Later attempts take the plain
// way: they stop the workloads and copy everything.
func (r *run) thrifty() bool { return r.kind == v1alpha1.TenantExportKind && r.Attempts == 1 }

// plainly turns a failure that the plain way may not have into a reason for another attempt.
func (r *run) plainly(err error) error {
	switch reason := reasonOf(err); {
	case !r.thrifty(), reason == "", reason == mover.StoreRefused, reason == runtimev1.ReasonPauseTooLong:
		return err
	default:
		return fail(runtimev1.ReasonInterrupted, "%v", err)
	}
}

// live reports whether a store is copied while it is in use.
func (r *run) live(s v1alpha1.StoreProgress) bool {
	return r.thrifty() && s.Kind == stores.Volume && r.found(s.StoreReference).Shared
}

func (r *run) isHome(s v1alpha1.StoreProgress) bool {
	return s.Kind == stores.Volume && r.found(s.StoreReference).VolumeClaim == names.HomeClaim(r.catalog.Tenant.Tenant)
}

// copyAll takes the next step of an export: it copies the volumes of components ahead, then the home until that waits for the pause,
// and the rest in the pause.
func (r *run) copyAll(ctx context.Context, e *v1alpha1.EnvironmentExport) error {
	seen := r.task.Status.AtProvider
	if slices.ContainsFunc(e.Stores, r.live) {
		r.stepLimit = r.catalog.Config.MaxRestore.Duration()
	}
	for i, s := range e.Stores {
		if r.live(s) && !r.isHome(s) && r.indexed() && s.Ahead == nil {
			return r.copyAhead(ctx, e.Bundle, &e.Stores[i])
		}
	}
	if e.DataAt == nil && seen.Still != "" {
		e.DataAt = new(metav1.NewTime(r.now))
	}
	if f := seen.Freeze; f != nil {
		e.FrozenMilliseconds, e.Restarted = f.Milliseconds, cmp.Or(e.Restarted, f.Refused)
	}
	i := slices.IndexFunc(e.Stores, r.isHome)
	if i < 0 || !r.live(e.Stores[i]) {
		e.Restarted = r.whyNotLive()
		r.pauseForExport(e, "")
		return r.dump(ctx, e)
	}
	// The home comes first, since its unit says when the pause begins.
	home := e.Stores[i]
	e.Stores = slices.Insert(slices.Delete(e.Stores, i, i+1), 0, home)
	if err := r.pauseForHome(ctx, e); err != nil {
		return err
	}
	// Only the thaw shows that the freeze has held.
	if allCopied(e.Stores) && seen.Freeze != nil && seen.Freeze.Pod != "" {
		r.wait("thawing the runtime")
		return nil
	}
	if err := r.orderBeside(ctx, e); err != nil {
		return err
	}
	err := r.dump(ctx, e)
	if _, report := r.unitOf(home); err == nil && report.Stage == mover.Waiting && r.task.Spec.ForProvider.Hold == nil {
		r.wait("preparing the other stores: " + r.taskSays())
	}
	return err
}

func (r *run) whyNotLive() string {
	switch {
	case r.stopped():
		return ""
	case len(r.claim.Spec.Services) > 0:
		return "services cannot be frozen"
	case r.thrifty():
		return "it was not ready, or its volume takes only one pod"
	default:
		return "the first attempt has failed, as the export's events tell"
	}
}

func allCopied(all []v1alpha1.StoreProgress) bool {
	return !slices.ContainsFunc(all, func(s v1alpha1.StoreProgress) bool { return s.State != v1alpha1.StoreCopied })
}

func (r *run) pauseForExport(e *v1alpha1.EnvironmentExport, freeze runtimev1.Freeze) {
	limit := r.catalog.Config.MaxPause
	if r.stopped() {
		limit = r.catalog.Config.MaxRestore
	}
	r.pause(limit, r.servedForDump(e.Stores))
	r.task.Spec.ForProvider.Hold.Freeze = freeze
}

// unitOf returns the unit that exports a store, and its last report.
func (r *run) unitOf(s v1alpha1.StoreProgress) (runtimev1.StepObservation, mover.Report) {
	return r.unit(r.idOf(step{doing: exporting(s)}))
}

// needsPause reports whether a write could still change what the bundle gets of a store.
func (r *run) needsPause(s v1alpha1.StoreProgress) bool {
	_, report := r.unitOf(s)
	return s.State != v1alpha1.StoreCopied && report.Stage != mover.Fixed
}

// pauseForHome begins the pause when the home's unit and those beside it wait for it, tells them, and ends the pause when no store needs it.
func (r *run) pauseForHome(ctx context.Context, e *v1alpha1.EnvironmentExport) error {
	want, seen := &r.task.Spec.ForProvider, r.task.Status.AtProvider
	unit, report := r.unitOf(e.Stores[0])
	// Only the home can be checked for changes afterwards. With further stores, nothing may write meanwhile.
	freeze := runtimev1.FreezeAll
	if len(e.Stores) == 1 {
		freeze = runtimev1.FreezePossible
	}
	if want.Hold != nil {
		freeze = want.Hold.Freeze
	}
	switch {
	case !slices.ContainsFunc(e.Stores, r.needsPause):
		if seen.Freeze != nil && seen.Freeze.Pod != "" {
			want.Hold = nil
		}
		return nil
	case want.Hold == nil && r.besideStarts():
		return nil
	case report.Stage == mover.Restless:
		freeze, e.Restarted = "", cmp.Or(e.Restarted, "a process that cannot be frozen kept changing its files")
	case report.Stage == mover.Untracked:
		freeze, e.Restarted = "", "its volume is not on ext4, XFS or btrfs, so changes cannot be told"
	case want.Hold == nil && unit.Silent:
		freeze, e.Restarted = "", "the cluster gives no logs, by which the copy says how far it is"
	case want.Hold == nil && report.Stage != mover.Waiting:
		return nil
	}
	r.pauseForExport(e, freeze)
	if !r.needsPause(e.Stores[0]) {
		// The others begin only now, since the home may still have moved the moment by asking for a stop.
		if r.besideWaits() {
			return r.signal(ctx, e.Bundle, mover.Others)
		}
		return nil
	}
	if unit.ID == "" || unit.Exited || seen.Still == "" || seen.Still == runtimev1.RuntimeFrozen && freeze == "" {
		if freeze == "" && seen.Still == runtimev1.RuntimeFrozen {
			e.DataAt = nil // The moment is yet to come.
		}
		return nil
	}
	if seen.Still == runtimev1.RuntimeFrozen {
		return r.signal(ctx, e.Bundle, mover.Frozen)
	}
	return r.signal(ctx, e.Bundle, mover.Stopped)
}

func (r *run) signal(ctx context.Context, id, says string) error {
	return r.catalog.Bucket.Put(ctx, bundle.Key(id, bundle.SignalFile), strings.NewReader(says), int64(len(says)))
}

// copyAhead makes a full copy of a volume while it is in use, unless an earlier one will do. The pause then takes the difference.
func (r *run) copyAhead(ctx context.Context, id string, s *v1alpha1.StoreProgress) error {
	report, err := r.upload(ctx, id, *s, aheadOfPause)
	if err != nil || !report.Done {
		return err
	}
	s.Ahead = &v1alpha1.StoredFile{DataSize: report.DataSize, Size: report.Size, SHA256: report.SHA256}
	if !report.Volume.Difference {
		s.Base, s.Index = "", stored(report.Volume.Index)
	}
	return nil
}

func stored(f mover.File) *v1alpha1.StoredFile {
	if f.Size == 0 {
		return nil
	}
	return &v1alpha1.StoredFile{DataSize: f.DataSize, Size: f.Size, SHA256: f.SHA256}
}

// passes completes the order of a volume that is copied in passes, or gets an index.
func (r *run) passes(ctx context.Context, id string, s v1alpha1.StoreProgress, ahead bool, secret map[string][]byte) (p *mover.Passes, err error) {
	bucket := r.catalog.Bucket
	p = &mover.Passes{Ahead: ahead, Insist: s.Ahead != nil}
	if p.Since, err = r.since(ctx, id, s); err != nil {
		return nil, err
	}
	if r.live(s) && r.isHome(s) {
		if p.Signal, err = bucket.PresignGet(ctx, bundle.Key(id, bundle.SignalFile), r.urlLife()); err != nil {
			return nil, err
		}
	}
	if !r.indexed() || copiedAhead(s) {
		return p, nil
	}
	p.IndexKey = bundle.Key(id, bundle.IndexPath(pathOf(s)))
	upload, err := bucket.Begin(ctx, p.IndexKey)
	if err != nil {
		return nil, err
	}
	secret[indexUploadKey] = []byte(upload)
	p.Index, err = bucket.PresignParts(ctx, p.IndexKey, upload, 0, r.urlLife())
	return p, err
}
