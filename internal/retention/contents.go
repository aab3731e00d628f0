package retention

import (
	"cmp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// harmless lists the reasons of omissions that lose nothing which an earlier backup has: backups never include such data, or have it in
// another form. Any other reason counts as missing data.
var harmless = []string{
	"DockerVolume", "BlockVolume", "EphemeralVolume", "FurtherReplica", "NotOfAChart", "ChangeNotRunning", "DatabaseLocked", "DumpInexact",
}

const (
	// omissionNotFound is the reason for a Secret or ConfigMap that does not exist.
	omissionNotFound = "NotFound"
	// omissionNoVolume is the reason for a server without a volume, in the backup of a stopped environment.
	omissionNoVolume = "NoVolume"
	// kindVolume is the kind of a store that was copied as files.
	kindVolume = "volume"
	// emptyVolumeSize is the size of the archive of an empty volume, which has the headers of two directories.
	emptyVolumeSize = 3072
)

// newOmissions returns what newer omits, and b may have.
func newOmissions(newer, b Backup) []runtimev1.Omission {
	return slices.DeleteFunc(slices.Clone(newer.NotIncluded), func(o runtimev1.Omission) bool {
		return slices.Contains(harmless, o.Reason) || o.Reason == omissionNotFound && !b.mayHaveObject(o.Name) ||
			slices.ContainsFunc(b.NotIncluded, func(own runtimev1.Omission) bool { return own.Name == o.Name && !slices.Contains(harmless, own.Reason) })
	})
}

// mayHaveObject reports whether a backup may contain a Secret or ConfigMap. A backup from before v0.11.0 lists no objects, so it counts as
// having the object unless its claim is known, and does not mention the name.
func (b Backup) mayHaveObject(name string) bool {
	if len(b.Objects) > 0 {
		return b.object(name) != nil
	}
	return b.Claim == "" || strings.Contains(b.Claim, name[strings.LastIndex(name, " ")+1:])
}

func (b Backup) object(name string) *v1alpha1.SavedObject {
	if i := slices.IndexFunc(b.Objects, func(o v1alpha1.SavedObject) bool { return o.Name == name }); i >= 0 {
		return &b.Objects[i]
	}
	return nil
}

func (b Backup) store(ref runtimev1.StoreReference) *v1alpha1.StoreProgress {
	if i := slices.IndexFunc(b.Stores, func(s v1alpha1.StoreProgress) bool { return s.StoreReference == ref }); i >= 0 {
		return &b.Stores[i]
	}
	return nil
}

// A comparison describes how a later backup differs from an earlier one.
type comparison struct {
	losses []v1alpha1.Loss
	// undecided names the stores that the later backup may have in another form.
	undecided []string
}

// compare returns the data of b that newer does not have.
func compare(newer, b Backup) (c comparison) {
	for _, o := range newOmissions(newer, b) {
		if o.Reason == omissionNoVolume { // The stop has already discarded the data, as the user knows.
			c.add(o.Name, v1alpha1.LossRemoved)
		} else {
			c.add(o.Name, v1alpha1.LossOmitted)
		}
	}
	for _, had := range b.Stores {
		switch has := newer.store(had.StoreReference); {
		case has != nil:
			c.add(had.Describe(), compareSizes(sizeOf(*has), sizeOf(had)))
		case hasOtherForm(newer, b, had.StoreReference):
			c.undecided = append(c.undecided, had.Describe())
		default:
			c.add(had.Describe(), v1alpha1.LossRemoved)
		}
	}
	for _, had := range b.Objects {
		c.add(had.Name, compareObjects(newer.object(had.Name), had))
	}
	return c
}

// add records a loss, unless the reason is empty or the name already has a loss.
func (c *comparison) add(name string, reason v1alpha1.LossReason) {
	if reason != "" && findLoss(c.losses, name) == nil {
		c.losses = append(c.losses, v1alpha1.Loss{Name: name, Reason: reason})
	}
}

func findLoss(losses []v1alpha1.Loss, name string) *v1alpha1.Loss {
	if i := slices.IndexFunc(losses, func(l v1alpha1.Loss) bool { return l.Name == name }); i >= 0 {
		return &losses[i]
	}
	return nil
}

// sizeOf returns the size of all of a store's data before compression, even if the backup is incremental.
func sizeOf(s v1alpha1.StoreProgress) int64 {
	size := cmp.Or(s.WholeDataSize, s.DataSize)
	if s.Kind == kindVolume {
		return max(size-emptyVolumeSize, 0)
	}
	return size
}

func compareSizes(has, had int64) v1alpha1.LossReason {
	switch {
	case had == 0 || has > had/2:
		return ""
	case has > had/10:
		return v1alpha1.LossShrunk
	default:
		return v1alpha1.LossEmptied
	}
}

func compareObjects(has *v1alpha1.SavedObject, had v1alpha1.SavedObject) v1alpha1.LossReason {
	switch {
	case has == nil:
		return v1alpha1.LossRemoved
	case !slices.ContainsFunc(had.Keys, func(key string) bool { return !slices.Contains(has.Keys, key) }):
		return ""
	case len(has.Keys) > 0:
		return v1alpha1.LossShrunk
	default:
		return v1alpha1.LossEmptied
	}
}

// hasOtherForm reports whether newer may have a store of b as files in place of a dump, or the other way round. For example, the backup of
// a stopped environment has the volumes of its databases.
func hasOtherForm(newer, b Backup, ref runtimev1.StoreReference) bool {
	return slices.ContainsFunc(newer.Stores, func(other v1alpha1.StoreProgress) bool {
		return other.Component == ref.Component && (other.Kind == kindVolume) != (ref.Kind == kindVolume) && b.store(other.StoreReference) == nil
	})
}
