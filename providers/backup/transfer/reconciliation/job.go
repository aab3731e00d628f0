package reconciliation

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"path"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/utils/ptr"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
)

// A Job describes one run of the mover in a pod. The Task API calls it a step.
type Job struct {
	Action mover.Action
	// Store is the data store that the job works on. It is nil for a job that needs none.
	Store *runtimev1.FoundStore
	// Folder limits a job on a volume to one of its directories.
	Folder string
	// Doing describes the job, and identifies it within its Task. A running transfer finds its jobs by this text after an upgrade.
	Doing string
	// Total is the number of bytes that the job loads, for its progress. It is zero if only the mover can determine it.
	Total int64
	// Needs is the least space that the volume must have for the job.
	Needs volumearchive.Footprint
	// Beside runs the job concurrently with the Task's main step.
	Beside bool
	// Sign adds presigned URLs to the order, and may add entries to the order's Secret. It is nil for a job that does not access the
	// bucket.
	Sign func(order *mover.Order, secret map[string][]byte) error
}

// id returns a job's ID in the Task.
func (t *Task) id(j Job) string {
	return fmt.Sprintf("%.6x", sha256.Sum256([]byte(string(t.Object.UID)+j.Doing)))
}

// stepOf returns the job's step in the Task's current spec, or nil.
func (t *Task) stepOf(j Job) *runtimev1.Step {
	for _, s := range t.Want().Steps() {
		if s.ID == t.id(j) {
			return s
		}
	}
	return nil
}

// Ordered reports whether the Task's spec currently contains this job.
func (t *Task) Ordered(j Job) bool { return t.stepOf(j) != nil }

// IsStep reports whether the Task's main step is the job with this description.
func (t *Task) IsStep(doing string) bool {
	step := t.Want().Step
	return step != nil && step.ID == t.id(Job{Doing: doing})
}

// Remaining returns the jobs starting at the Task's current job. Jobs run in order, so the earlier ones are done.
func (t *Task) Remaining(jobs []Job) []Job { return jobs[max(0, slices.IndexFunc(jobs, t.Ordered)):] }

// Observe returns a job's observed status and its stage. Both are zero before the job has started, and after another job has replaced it.
func (t *Task) Observe(j Job) (runtimev1.StepObservation, mover.Stage) {
	seen := ptr.Deref(t.Seen().StepOf(t.id(j)), runtimev1.StepObservation{})
	report, _ := mover.ParseReport([]byte(seen.Report)) // Ignore the error: without a report, the stage is empty.
	return seen, report.Stage
}

// Take adds a job to the Task, or checks the job's progress if it was already added, and returns its last report. It returns an error if
// the mover has failed.
func (t *Task) Take(ctx context.Context, j Job) (mover.Report, error) {
	t.Taken = j.Store
	if !t.Ordered(j) {
		t.status.Wait(j.Doing)
		return mover.Report{}, t.Order(ctx, j)
	}
	seen, _ := t.Observe(j)
	if u := t.Seen().Unserved; u != nil && u.Step == t.id(j) && seen.ID == "" {
		return mover.Report{Damaged: u.Damaged}, failure.New(steading.ReasonServerBroken, "%s: %s", j.Doing, u.Message)
	}
	if j.Sign != nil {
		t.RefreshURLs(ctx, t.stepOf(j))
	}
	report, err := mover.ParseReport([]byte(seen.Report))
	switch {
	case !seen.Exited && report.DataSize > 0:
		t.status.Wait(j.Doing + ": " + Amount(report.DataSize, cmp.Or(j.Total, report.Total)))
	case !seen.Exited:
		t.status.Wait(strings.TrimSuffix(j.Doing+": "+t.Message(), ": "))
	case report.Reason != "":
		return report, failure.New(xpv2.ConditionReason(report.Reason), "%s: %s", j.Doing, report.Message)
	case err != nil || !report.Done:
		return report, failure.New(runtimev1.ReasonInterrupted, "%s: the mover did not report a result", j.Doing)
	}
	report.Done = seen.Exited
	return report, nil
}

// Prepare runs the jobs that need no pause, in order, and reports whether all are done. If excuse is not nil, it is called for each
// server that fails or has no exact dump, and reports whether the failure is new. After a new failure, Prepare returns, so that the failure
// is written to the status before the next job starts.
func (t *Task) Prepare(ctx context.Context, jobs []Job, excuse func(runtimev1.FoundStore, error) bool) (bool, error) {
	for _, j := range t.Remaining(jobs) {
		switch report, err := t.Take(ctx, j); {
		case excuse != nil && j.Store != nil && (failure.OfServer(err) || report.Reason == mover.DumpInexact):
			if excuse(*j.Store, err) {
				return false, nil
			}
		case !report.Done:
			return false, err
		}
		if j.Action == mover.Reach {
			t.platform.abortUploads(ctx, t.Object, t.id(j))
		}
	}
	t.Want().Prepared = true
	return true, nil
}

// TryBucket returns the job that tests whether pods of the environment can reach the bucket. A restore without a safety copy only needs
// read access.
func (r *Run) TryBucket(ctx context.Context, writes bool) Job {
	return Job{
		Action: mover.Reach, Doing: "checking access to the bucket from context " + r.Task.Want().Context,
		Sign: func(o *mover.Order, _ map[string][]byte) (err error) {
			if writes {
				o.Upload, err = r.Catalog.Bucket.BeginTrial(ctx, r.Tenant(), r.Task.URLTTL())
				return err
			}
			o.Download = &mover.Download{}
			o.Download.URL, err = r.Catalog.Bucket.PresignGet(ctx, path.Join(r.Tenant(), "preflight"), r.Task.URLTTL())
			return err
		},
	}
}

// Link returns a Download with which a mover can read one file of a bundle.
func (r *Run) Link(ctx context.Context, b *bundle.Bundle, a bundle.Artifact) (*mover.Download, error) {
	key, err := b.FileKey(ctx, a)
	if err != nil {
		return nil, err
	}
	store, err := r.Catalog.Buckets.Holder(ctx, b.KeyOf(a))
	if err != nil {
		return nil, err
	}
	url, err := store.PresignGet(ctx, b.KeyOf(a), r.Task.URLTTL())
	return mover.DownloadOf(a, url, key), err
}
