// Package writebundle writes a bundle, for an export or for the safety copy of a restore: it copies the stores, seals the bundle, and
// reads it back. The caller pauses the environment.
package writebundle

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// uploadKey and indexUploadKey are the entries of an order's Secret that hold the IDs of its multipart uploads.
const uploadKey, indexUploadKey = "upload", "index-upload"

// A Mode selects how a bundle is written.
type Mode int

const (
	// Full copies each data store in full, during the pause.
	Full Mode = iota
	// Incremental copies volumes while they are in use, and stores only the changes since an earlier bundle.
	Incremental
	// Safety is like Full, for the safety copy before a restore. It also copies excluded files, since the restore removes them.
	Safety
)

// A Writer writes one bundle.
type Writer struct {
	*reconciliation.Run
	// Export is the bundle's progress.
	Export *v1alpha1.EnvironmentExport
	Mode   Mode
	// Annotations go into the manifest.
	Annotations map[string]string
	// Reread selects the bases that the read-back verifies again.
	Reread reconciliation.Bases
}

// Plan assigns the ID of this attempt's bundle, and records its stores.
func (w Writer) Plan(ctx context.Context, export string, planned decide.Dump) {
	e := w.Export
	e.Bundle = names.Bundle(w.Tenant(), export, e.Name, w.Status.Now, string(w.Task.Object.UID))
	e.Phase = v1alpha1.Running
	e.StartedAt = cmp.Or(e.StartedAt, w.Status.Time())
	e.Stores = planned.Stores
	e.NotIncluded = planned.NotIncluded
	if w.Indexed() {
		chooseBases(ctx, w.Run, e)
	}
}

// Indexed reports whether full copies get an index. That requires the platform to be among the bundle's recipients, because only a
// recipient can decrypt an index.
func (w Writer) Indexed() bool {
	return w.Mode == Incremental && slices.Contains(w.Catalog.Recipients(), w.Catalog.Keys.Recipient())
}

// Live reports whether a store is copied while it is in use.
func (w Writer) Live(s v1alpha1.StoreProgress) bool {
	return w.inPasses(s) && w.Inventory().Find(s.StoreReference).Shared
}

// IsLiveHome reports whether a store is the home, and is copied while it is in use.
func (w Writer) IsLiveHome(s v1alpha1.StoreProgress) bool {
	return w.Live(s) && w.Inventory().Find(s.StoreReference).VolumeClaim == names.HomeClaim(w.Tenant())
}

func (w Writer) inPasses(s v1alpha1.StoreProgress) bool {
	return w.Mode == Incremental && s.Kind == datastores.Volume
}

// RetryInFull converts a failure that a full copy might avoid into an error that triggers another attempt.
func (w Writer) RetryInFull(err error) error {
	switch reason := failure.Reason(err); {
	case w.Mode != Incremental, reason == "", reason == mover.StoreRefused, reason == runtimev1.ReasonPauseTooLong, reason == runtimev1.ReasonSuperseded:
		return err
	default:
		return failure.Retry(err)
	}
}

// Next copies the next data store, or seals the bundle once all stores are copied.
func (w Writer) Next(ctx context.Context) error {
	e := w.Export
	if s := cmp.Or(w.lockedStore(), decide.NextStore(e.Stores)); s != nil {
		return w.copyStore(ctx, s)
	}
	if slices.ContainsFunc(e.Stores, w.IsLiveHome) {
		_ = w.Catalog.Bucket.Delete(ctx, w.signalKey()) // Ignore errors: a leftover signal is deleted with the bundle.
	}
	// Seal the bundle only if it is not sealed yet. Sealing again would rewrite the Secrets artifact, whose digest is already recorded in
	// the manifest.
	_, err := w.Catalog.Bundle(ctx, e.Bundle)
	if reason := bundle.ReasonOf(err); reason == bundle.BundleIncomplete || reason == bundle.BundleNotFound {
		err = w.seal(ctx)
	}
	if err == nil {
		e.Phase = v1alpha1.Verifying
	}
	return err
}

// lockedStore returns a store whose dump was aborted because of a lock, or nil. Its result comes before those of earlier stores, so that the
// environment does not stay frozen while they are copied.
func (w Writer) lockedStore() *v1alpha1.StoreProgress {
	for i, s := range w.Export.Stores {
		m := w.Mover(s)
		if report, err := mover.ParseReport([]byte(m.Report)); err == nil && m.Ordered && report.Reason == mover.DatabaseLocked {
			return &w.Export.Stores[i]
		}
	}
	return nil
}

func (w Writer) copyStore(ctx context.Context, s *v1alpha1.StoreProgress) error {
	report, err := upload{Writer: w, store: *s}.take(ctx)
	s.State = v1alpha1.StoreCopying
	s.DataSize = report.DataSize
	s.Size = report.Size
	if err != nil || !report.Done {
		return err
	}
	s.State = v1alpha1.StoreCopied
	s.SHA256 = report.SHA256
	s.PatchedSHA256 = report.Volume.PatchedSHA256
	s.Amended = report.Volume.Amended
	s.WholeDataSize = report.Volume.WholeDataSize
	s.DiskBytes = report.Volume.Needs.Bytes
	s.Inodes = report.Volume.Needs.Inodes
	if w.Mode != Safety && report.FileSystemSize > 0 && s.DiskBytes > report.FileSystemSize {
		w.Status.Note("the files of %s share blocks, and need more space than the volume has: before a restore, %s",
			s.Describe(), decide.Enlarge(w.Claim.Spec, *w.Inventory().Find(s.StoreReference), diskspace.SizeFor(s.DiskBytes, s.Inodes)))
	}
	if in := w.Inventory(); report.Volume.FilesChanged && !in.Stopped {
		w.Export.NotIncluded = append(w.Export.NotIncluded, decide.FilesChanged(*in.Find(s.StoreReference), *w.Task.Seen(), w.Tenant()))
	}
	if !report.Volume.Difference {
		noteFullCopy(s, report)
		if s.Ahead != nil {
			s.Ahead = &v1alpha1.StoredFile{}
		}
	}
	return nil
}

// CopyAhead creates a full copy of a volume while it is in use, unless an earlier copy is suitable. Only the changes are then copied during
// the pause.
func (w Writer) CopyAhead(ctx context.Context, s *v1alpha1.StoreProgress) error {
	report, err := upload{Writer: w, store: *s, timing: aheadOfPause}.take(ctx)
	if err != nil || !report.Done {
		return err
	}
	s.Ahead = &v1alpha1.StoredFile{DataSize: report.DataSize, Size: report.Size, SHA256: report.SHA256}
	if !report.Volume.Difference {
		noteFullCopy(s, report)
	}
	return nil
}

func noteFullCopy(s *v1alpha1.StoreProgress, report mover.Report) {
	s.Base = ""
	s.Index = nil
	if index := report.Volume.Index; index.Size > 0 {
		s.Index = &v1alpha1.StoredFile{DataSize: index.DataSize, Size: index.Size, SHA256: index.SHA256}
	}
}

// OrderBeside starts a store's pod together with the home's pod. Its mover waits for a signal.
func (w Writer) OrderBeside(ctx context.Context, s v1alpha1.StoreProgress) error {
	return w.RetryInFull(w.Task.Order(ctx, upload{Writer: w, store: s, timing: withHomePod}.job(ctx)))
}

// Mover returns the progress of a store's copy.
func (w Writer) Mover(s v1alpha1.StoreProgress) decide.Mover {
	job := reconciliation.Job{Doing: upload{Writer: w, store: s}.doing()}
	seen, stage := w.Task.Observe(job)
	return decide.Mover{Ordered: w.Task.Ordered(job), Copied: s.State == v1alpha1.StoreCopied, StepObservation: seen, Stage: stage}
}

// Signal writes the signal object that the movers poll while they wait for the pause.
func (w Writer) Signal(ctx context.Context, says string) error {
	return w.Catalog.Bucket.Put(ctx, w.signalKey(), strings.NewReader(says), int64(len(says)))
}

func (w Writer) signalKey() string { return bundle.Key(w.Export.Bundle, bundle.SignalFile) }
