package decide

import (
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// A Dump lists the contents of a bundle.
type Dump struct {
	// Stores are in the order in which they are copied.
	Stores      []v1alpha1.StoreProgress
	NotIncluded []runtimev1.Omission
}

// ExportDump chooses the data stores of an export. omitted holds the omissions that are already in the export's status. A server that has
// failed once counts as failed in all later attempts, and its volumes are copied instead of its dump. If files is true, the volumes of all
// servers are copied instead of their dumps, where that loses no data.
func ExportDump(in Inventory, omitted []runtimev1.Omission, files bool) Dump {
	failed := slices.DeleteFunc(slices.Clone(omitted), func(o runtimev1.Omission) bool {
		return o.Reason != string(steading.ReasonServerBroken) && o.Reason != mover.DatabaseLocked && o.Reason != mover.DumpInexact
	})
	var broken, alwaysDumped []string
	for _, s := range in.Stores {
		if notDumped(failed, s) && !mustKeepRunning(s) && !s.Declaration.External() {
			broken = append(broken, groupOf(s))
		}
		if !s.Declaration.External() && needsDump(in, s) {
			alwaysDumped = append(alwaysDumped, groupOf(s))
		}
	}
	served := func(s runtimev1.FoundStore) bool {
		return s.Declaration.External() || !in.Stopped && (!files || slices.Contains(alwaysDumped, groupOf(s)))
	}
	d := planDump(in, failed, served, broken)
	for _, s := range in.Stores {
		if !in.Stopped && !Includes(d.Stores, s.StoreReference) && onlyAsDump(in, s) {
			d.NotIncluded = append(d.NotIncluded, runtimev1.Omission{
				Name: "volume of " + s.Describe(), Reason: string(steading.ReasonVolumeDeleting), Message: "the volume is being deleted, and there is no dump",
			})
		}
	}
	return d
}

// needsDump reports whether a copy of a running server's volumes would be missing some of its data.
func needsDump(in Inventory, s runtimev1.FoundStore) bool {
	return datastores.TraitsOf(s.Kind).AlwaysDumped() || WithoutVolume(s) || onlyAsDump(in, s)
}

// onlyAsDump reports whether a server has volumes that cannot be copied. The Task omits volumes that are being deleted, and relies on the
// dump instead. Those volumes still count toward the server's capacity.
func onlyAsDump(in Inventory, s runtimev1.FoundStore) bool {
	if s.Host == "" || dumpedFirst(s) {
		return false
	}
	var copyable int64
	for _, v := range in.Stores {
		if v.CoveredBy == s.Workload || slices.Contains(v.Users, s.Workload) {
			copyable += v.Capacity
		}
	}
	return copyable < s.Capacity
}

// SafetyDump chooses the data stores of a safety copy. A safety copy copies the volumes of stopped servers, which also works for a database
// that no longer starts. Only the servers that would restart empty, sealed or without their recent keys keep running, and are dumped.
func SafetyDump(in Inventory, restored []v1alpha1.StoreProgress) Dump {
	var running []string
	for _, s := range in.Stores {
		sealed := datastores.TraitsOf(s.Kind).StaysUp && Includes(restored, s.StoreReference)
		if !in.Stopped && s.Broken == "" && (WithoutVolume(s) || sealed || mayNotSave(in, s)) {
			running = append(running, groupOf(s))
		}
	}
	served := func(s runtimev1.FoundStore) bool {
		if s.Declaration.External() { // An external bucket is saved only if the restore changes it.
			return Includes(restored, s.StoreReference)
		}
		return slices.Contains(running, groupOf(s))
	}
	return planDump(in, nil, served, nil)
}

// BucketsDump chooses the stores of a clone's safety copy. A clone's volumes are new, so only its external buckets have data to lose.
func BucketsDump(in Inventory, restored []v1alpha1.StoreProgress) (d Dump) {
	for _, s := range in.Stores {
		if s.Declaration.External() && Includes(restored, s.StoreReference) {
			d.Stores = append(d.Stores, v1alpha1.StoreProgress{StoreReference: s.StoreReference, State: v1alpha1.StoreWaiting})
		}
	}
	return d
}

// planDump selects the dumps of the data stores for which served returns true, except those whose group is listed as broken. It also
// selects the volumes that those dumps do not cover.
func planDump(in Inventory, failed []runtimev1.Omission, served func(runtimev1.FoundStore) bool, broken []string) Dump {
	// Drop the FurtherReplica omissions for servers that are stopped, because their copy includes the volumes of all replicas.
	omitted := slices.DeleteFunc(slices.Concat(failed, in.NotIncluded), func(o runtimev1.Omission) bool {
		return o.Reason == datastores.FurtherReplica && !slices.ContainsFunc(in.Stores, func(s runtimev1.FoundStore) bool {
			return o.Name == "volume "+s.VolumeClaim && served(s)
		})
	})
	var first, rest []v1alpha1.StoreProgress
	for _, s := range in.Stores {
		p := v1alpha1.StoreProgress{StoreReference: s.StoreReference, State: v1alpha1.StoreWaiting}
		switch dumped := served(s) && (s.Declaration.External() || !slices.Contains(broken, groupOf(s))); {
		case s.Kind == datastores.Check, notDumped(failed, s):
		case dumped && dumpedFirst(s):
			first = append(first, p)
		case dumped && !s.Covered, !dumped && s.Kind == datastores.Volume:
			rest = append(rest, p)
		case WithoutVolume(s):
			omitted = append(omitted, runtimev1.Omission{Name: s.Describe(), Reason: NoVolume, Message: "a cold copy includes only volumes, and this store has no volume"})
		}
	}
	return Dump{Stores: slices.Concat(first, rest), NotIncluded: omitted}
}

// LeaveOut records in an export's status that a server has failed. It reports whether the failure was not recorded before.
func LeaveOut(p *v1alpha1.Progress, s runtimev1.FoundStore, why string) bool {
	if notDumped(p.NotIncluded, s) {
		return false
	}
	instead := "its volumes are copied as they are"
	missing := mustKeepRunning(s) || WithoutVolume(s) || s.Declaration.External()
	if missing {
		instead = "the bundle lacks its data"
	}
	p.NotIncluded = append(p.NotIncluded, runtimev1.Omission{
		Name: dumpOf(s), Reason: string(steading.ReasonServerBroken), Message: strings.TrimSuffix(why, ".") + "; " + instead, DataMissing: missing,
	})
	return true
}

// LeaveOutLocked records in an export's status that a server's volumes are copied, because its dump waits for a lock. It reports whether
// such a copy has all of the server's data.
func LeaveOutLocked(in Inventory, p *v1alpha1.Progress, s runtimev1.FoundStore, why string) bool {
	return !needsDump(in, s) && copyFilesInstead(p, s, mover.DatabaseLocked, why)
}

// LeaveOutInexact records in an export's status that a server's volumes are copied, because its dump would lose data. It reports whether
// that was not recorded before.
func LeaveOutInexact(p *v1alpha1.Progress, s runtimev1.FoundStore, why string) bool {
	return copyFilesInstead(p, s, mover.DumpInexact, why)
}

// FilesSuffice reports whether a copy of the volumes has all data of a server, and of the other stores in its group.
func FilesSuffice(in Inventory, server runtimev1.FoundStore) bool {
	return !slices.ContainsFunc(in.Stores, func(s runtimev1.FoundStore) bool {
		return groupOf(s) == groupOf(server) && !s.Declaration.External() && needsDump(in, s)
	})
}

func copyFilesInstead(p *v1alpha1.Progress, s runtimev1.FoundStore, reason, why string) bool {
	if notDumped(p.NotIncluded, s) {
		return false
	}
	p.NotIncluded = append(p.NotIncluded, runtimev1.Omission{Name: dumpOf(s), Reason: reason, Message: why + "; the database is copied as files instead"})
	return true
}

func dumpOf(s runtimev1.FoundStore) string { return "dump of " + s.Describe() }

// notDumped reports whether a store's server has failed during this export.
func notDumped(omissions []runtimev1.Omission, s runtimev1.FoundStore) bool {
	return slices.ContainsFunc(omissions, func(o runtimev1.Omission) bool { return o.Name == dumpOf(s) })
}

// mustKeepRunning reports whether a server that cannot be dumped must keep running, because it would restart empty or sealed.
func mustKeepRunning(s runtimev1.FoundStore) bool {
	return s.Broken == "" && (WithoutVolume(s) || datastores.TraitsOf(s.Kind).StaysUp)
}
