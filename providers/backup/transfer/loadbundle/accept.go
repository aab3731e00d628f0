package loadbundle

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/transfer/secrets"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// A Source is a backup bundle that is compatible with the Environment.
type Source struct {
	*bundle.Bundle
	// Wanted are the artifacts to restore.
	Wanted []bundle.Artifact
	// Differences lists the version differences that did not cause a rejection.
	Differences []v1alpha1.Difference

	asked      steading.BackupSource
	passedOver []string
}

// A Selector returns the artifacts of a bundle that a restore requests, or an error that explains why there are none.
type Selector func(bundle.Manifest) ([]bundle.Artifact, error)

// Everything selects all artifacts.
func Everything(m bundle.Manifest) ([]bundle.Artifact, error) { return m.Artifacts, nil }

// A Verification selects when a bundle's files are verified.
type Verification int

const (
	// ReadFirst reads the whole bundle before the restore changes anything.
	ReadFirst Verification = iota
	// WhileLoading relies on the movers, which check the digest of each file that they load. It is for a restore that replaces no data. A
	// bundle is still read first if one of its files is missing or was found damaged earlier.
	WhileLoading
	// WhilePreparing leaves the reading to [Loader.Prepare], which first runs the checks that need the Task's inventory.
	WhilePreparing
)

// Find returns a backup bundle once it has been checked against the Environment and verified. It returns nil until then.
func Find(ctx context.Context, r *reconciliation.Run, from steading.BackupSource, selector Selector, v Verification) (*Source, error) {
	from.Environment = cmp.Or(from.Environment, r.Claim.Name)
	b, passedOver, err := r.Catalog.Choose(ctx, from)
	if err != nil {
		return nil, err
	}
	wanted, err := selector(b.Manifest)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(Fits(b.Manifest, wanted, r.Claim.Spec), b.Opens(ctx)); err != nil {
		return nil, err
	}
	differences, err := checkVersions(r, b.Manifest, wanted, from.SkipVersionCheck)
	if err != nil {
		return nil, err
	}
	if v == ReadFirst || !b.Listed(ctx) {
		if intact, err := Verify(ctx, r, b.ID); !intact {
			return nil, err
		}
	}
	return &Source{Bundle: b, Wanted: wanted, Differences: differences, asked: from, passedOver: passedOver}, nil
}

// Verify reads a whole bundle in the background, and records in the bucket whether it is damaged. It returns false and no error until the
// read has finished.
func Verify(ctx context.Context, r *reconciliation.Run, id string) (intact bool, _ error) {
	b, err := r.ReadBack(ctx, id, reconciliation.AllBases)
	if err != nil || b == nil {
		bundle.MarkDamage(ctx, r.Catalog.Buckets, err)
		return false, err
	}
	b.UnmarkDamage(ctx, r.Catalog.Buckets)
	return true, nil
}

// StillFits checks again that an accepted bundle is compatible with the Environment. It is used for later attempts of a restore into a new
// environment.
func StillFits(ctx context.Context, r *reconciliation.Run, from steading.BackupSource) error {
	b, err := r.Catalog.Bundle(ctx, r.Status.Bundle)
	if err != nil {
		return err
	}
	if err := Fits(b.Manifest, b.Artifacts, r.Claim.Spec); err != nil {
		return err
	}
	differences, err := checkVersions(r, b.Manifest, b.Artifacts, from.SkipVersionCheck)
	if err == nil {
		r.Status.Differences = differences
	}
	return err
}

// Accept creates the missing Secrets that the Environment refers to, and then records the bundle and its data stores in the status.
func Accept(ctx context.Context, r *reconciliation.Run, from *Source) error {
	targets, err := TargetsOf(from.Manifest, r.Claim.Spec)
	if err != nil {
		return err
	}
	ignored, err := ignoredSnapshots(from.Manifest, from.Wanted, r.Claim.Spec)
	if err != nil {
		return err
	}
	if err := secrets.CreateNamed(ctx, r, from.Bundle, from.asked); err != nil {
		return err
	}
	notePassedOver(r.Status, from.passedOver)
	noteLimits(r, from.Manifest)
	status := r.Status
	status.Phase = v1alpha1.Running
	status.Bundle = from.ID
	status.Differences = from.Differences
	status.Message = "the bundle is intact"
	status.NotIncluded = append(status.NotIncluded, ignored...)
	for _, a := range from.Wanted {
		switch target, ok := targets.Of(catalog.StoreOf(a)); {
		case a.Kind == catalog.SecretsKind:
		case !ok:
			status.NotIncluded = append(status.NotIncluded, displaced(from.Manifest, target, r.Claim.Spec))
		default:
			status.Stores = append(status.Stores, v1alpha1.StoreProgress{
				StoreReference: target, State: v1alpha1.StoreWaiting, Size: a.Size, WholeDataSize: loadedSize(a), DiskBytes: a.DiskBytes, Inodes: a.Inodes,
			})
		}
	}
	return nil
}

// TargetsOf matches the dumps of a bundle with the stores of an Environment's current spec.
func TargetsOf(m bundle.Manifest, now steading.EnvironmentSpec) (decide.Targets, error) {
	saved, err := SpecOf(m)
	targets := decide.FollowVolumes(saved.Containers(), now.Containers())
	// A server whose files were copied has no dump, and must not displace the dump of another server.
	maps.DeleteFunc(targets, func(dump, _ runtimev1.StoreReference) bool { return !hasStore(m.Artifacts, dump) })
	return targets, err
}

func hasStore(all []bundle.Artifact, store runtimev1.StoreReference) bool {
	return slices.ContainsFunc(all, func(a bundle.Artifact) bool { return catalog.StoreOf(a) == store })
}

// loadedSize returns the number of bytes that a mover loads to restore an artifact. The base of a volume is unpacked first, whereas the
// base of a dump is only an input of its delta.
func loadedSize(a bundle.Artifact) int64 {
	if a.Kind == datastores.Volume && a.Base != nil {
		return a.Base.DataSize + a.DataSize
	}
	return a.DataSize
}

// notePassedOver adds a note that explains why the data is older than the newest backup.
func notePassedOver(status *reconciliation.Status, passedOver []string) {
	switch len(passedOver) {
	case 0:
	case 1:
		status.Note("%s", passedOver[0])
	default:
		status.Note("%s (the newest of %d skipped backups)", passedOver[0], len(passedOver))
	}
}

// noteLimits adds notes about the limitations of a bundle that can nevertheless be restored.
func noteLimits(r *reconciliation.Run, m bundle.Manifest) {
	for _, o := range m.NotIncluded {
		switch o.Reason {
		case string(steading.ReasonServerBroken):
			r.Status.Note("the bundle has no %s, since the server was broken at the time of the backup; an earlier export may have the dump", o.Name)
		case string(steading.ReasonVolumeLost), string(steading.ReasonVolumeDeleting):
			r.Status.Note("the bundle has no data of %s, which was lost or being deleted at the time of the backup; an earlier export may have the data", o.Name)
		case string(steading.ReasonRestoreUnfinished):
			r.Status.Note("the bundle's data may be incomplete, since %s", o.Message)
		case v1alpha1.OmissionFilesChanged:
			r.Status.Note("the backup has no %s, since files changed while they were copied", o.Name)
		case decide.VolumeInUse:
			r.Status.Note("the bundle has no data of %s, which was in use at the time of the backup", o.Name)
		case decide.KeysInMemory:
			r.Status.Note("the %s may be missing, since the backup has no dump of that server", o.Name)
		case string(steading.ReasonHookFailed):
			r.Status.Note("%s failed when the bundle was created, so the data does not include the hook's changes", o.Name)
		}
	}
	if m.Tenant == r.Tenant() && m.Environment == r.Claim.Name {
		return
	}
	var moved []string
	for _, a := range m.Artifacts {
		if a.Kind == datastores.Volume && a.Component != names.RuntimeContainer && !slices.Contains(moved, a.Component) {
			moved = append(moved, a.Component)
		}
	}
	if len(moved) > 0 {
		r.Status.Note("the files of %s were written in another namespace: a server that stores its hostname in its data, such as RabbitMQ, may not find the data",
			strings.Join(moved, ", "))
	}
}
