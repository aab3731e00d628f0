package loadbundle

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

const (
	// Data below these limits is not worth a pod of its own before the pause. The mover still measures a volume before it empties it.
	smallBytes, smallInodes = 16 << 20, 2048
	// serverFiles is the space to allow for a database server's own files. longestLog is the most to allow for its log during a load.
	serverFiles, longestLog = 256 << 20, 512 << 20
)

// leastNeeded returns the least that a store's data takes on a volume. It is zero for a bundle without figures. The databases of a dump may
// have been bloated, so they count with the size of the dump if that is smaller.
func leastNeeded(s v1alpha1.StoreProgress) volumearchive.Footprint {
	if s.Kind == datastores.Volume {
		return volumearchive.Footprint{Bytes: s.DiskBytes, Inodes: s.Inodes}
	}
	return volumearchive.Footprint{Bytes: min(s.DiskBytes, s.WholeDataSize)}
}

// sufficientSize returns a volume size at which a store's data loads with room to spare.
func sufficientSize(s v1alpha1.StoreProgress) int64 {
	if s.Kind == datastores.Volume {
		return diskspace.SizeFor(cmp.Or(s.DiskBytes, s.WholeDataSize), s.Inodes)
	}
	data := max(s.DiskBytes, s.WholeDataSize)
	return diskspace.SizeFor(data+min(data, longestLog)+serverFiles, 0)
}

// volumesOf returns the volumes that hold a store's data.
func (l Loader) volumesOf(ref runtimev1.StoreReference) []runtimev1.FoundStore {
	in := l.Inventory()
	store := in.Find(ref)
	return slices.DeleteFunc(slices.Clone(in.Stores), func(v runtimev1.FoundStore) bool {
		holdsDump := v.CoveredBy != "" && v.CoveredBy == store.Workload && !store.Declaration.External()
		return v.VolumeClaim == "" || v.StoreReference != ref && !holdsDump
	})
}

// measuring returns the job that checks before the pause whether a store's data fits, and reports whether the store needs that job.
//
// A clone needs none. It has no data to lose, and the job would bind a new volume to a node that the environment's other volumes may not
// share.
func (l Loader) measuring(s v1alpha1.StoreProgress) (reconciliation.Job, bool) {
	needs, volumes := leastNeeded(s), l.volumesOf(s.StoreReference)
	small := needs.Bytes < smallBytes && needs.Inodes < smallInodes
	if !l.InPlace || small || l.refreshesHome(s.StoreReference) || len(volumes) != 1 || volumes[0].SinglePod && !l.Inventory().Stopped {
		return reconciliation.Job{}, false
	}
	return reconciliation.Job{Action: mover.Measure, Store: &volumes[0], Needs: needs, Doing: "checking the space for " + s.Describe()}, true
}

// runPreparation runs the jobs of the step Prepare, followed by those that measure the volumes. It reports whether all have passed.
func (l Loader) runPreparation(ctx context.Context, jobs []reconciliation.Job) (bool, error) {
	for _, s := range l.Status.Stores {
		if job, needed := l.measuring(s); needed {
			jobs = append(jobs, job)
		}
	}
	passed, err := l.Task.Prepare(ctx, jobs, nil)
	if failure.Reason(err) != mover.DoesNotFit {
		return passed, err
	}
	for _, s := range l.Status.Stores {
		if job, needed := l.measuring(s); needed && l.Task.Ordered(job) {
			seen, _ := l.Task.Observe(job)
			report, _ := mover.ParseReport([]byte(seen.Report)) // The error's reason comes from this report.
			return false, l.withSizeAdvice(err, s, report)
		}
	}
	return false, err
}

// connectionLost matches a client's message about a server that has crashed, as PostgreSQL does when its log does not fit.
var connectionLost = regexp.MustCompile(`crash of another server process|closed the connection unexpectedly|no connection to the server|ERROR (2006|2013)\b`)

// withSizeAdvice adds the remedy to the error of a job whose volume is too small. It returns other errors unchanged.
func (l Loader) withSizeAdvice(err error, s v1alpha1.StoreProgress, report mover.Report) error {
	volumes := l.volumesOf(s.StoreReference)
	if err == nil || len(volumes) == 0 {
		return err
	}
	volume, sufficient := volumes[0], sufficientSize(s)
	size := max(sufficient, diskspace.Larger(volume.Capacity))
	advice := decide.Enlarge(l.Claim.Spec, volume, size)
	switch {
	case !report.OutOfSpace && connectionLost.MatchString(report.Message) && sufficient > volume.Capacity:
		advice = "the server has stopped, probably because its volume is full: " + advice
	case !report.OutOfSpace:
		return err
	case report.FileSystemSize > size:
		advice = "the volume is a directory on a shared disk: ask the operator to free space on that disk"
	case !report.Changed && sufficient <= volume.Capacity:
		advice = fmt.Sprintf("the volume has not grown to %s yet: try again when the environment's condition VolumesGrown is true", diskspace.Quantity(volume.Capacity))
	}
	if i := slices.IndexFunc(l.Saved, func(saved v1alpha1.StoreProgress) bool { return saved.StoreReference == volume.StoreReference }); i >= 0 && report.Changed && !l.NoSafetyCopy {
		advice += fmt.Sprintf("; a size of %s is enough to bring back the safety copy", diskspace.Quantity(max(sufficientSize(l.Saved[i]), volume.Capacity)))
	}
	return failure.New(failure.Reason(err), "%v; %s", err, advice)
}
