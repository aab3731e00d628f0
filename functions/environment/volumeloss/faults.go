package volumeloss

import (
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/internal/diskspace"
)

// bySeverity lists the reasons of faults, the most severe first.
var bySeverity = []xpv2.ConditionReason{
	steading.ReasonVolumeReadOnly, steading.ReasonVolumeFull, steading.ReasonVolumeOutOfInodes, steading.ReasonVolumeNearlyFull,
}

var faultStates = map[xpv2.ConditionReason]string{
	steading.ReasonVolumeFull: "is full", steading.ReasonVolumeNearlyFull: "is nearly full",
	steading.ReasonVolumeOutOfInodes: "has used nearly all its inodes, which limit the number of files",
}

// faults describes the volumes that are nearly full, out of inodes or read-only. The reason is that of the most severe fault.
func faults(e *observed.Environment) (reason xpv2.ConditionReason, message string) {
	var all []string
	for _, severity := range bySeverity {
		for _, r := range releases(e) {
			for _, v := range r.Status.AtProvider.Volumes.With("") {
				if v.Fault == nil || v.Fault.Reason != string(severity) {
					continue
				}
				if len(all) == 0 {
					reason = severity
				}
				all = append(all, describeFault(e, r, v))
			}
		}
	}
	if len(all) > maxNamedVolumes {
		all = append(all[:maxNamedVolumes], "further volumes are affected too")
	}
	return reason, strings.Join(all, "; ")
}

func describeFault(e *observed.Environment, r *runtimev1.Release, v runtimev1.RecordedVolume) string {
	name := nameOf(e, v)
	if v.Fault.Reason == string(steading.ReasonVolumeReadOnly) {
		return "volume " + name + " is read-only after an error of its file system"
	}
	// Advise from the capacity: where the storage rounds sizes up, a request below it would change nothing.
	size := diskspace.Larger(v.Fault.Capacity.Value())
	isSynced := slices.ContainsFunc(e.Spec.Volumes, func(own steading.Volume) bool { return own.Name == name && own.Synced })
	remedy := diskspace.Enlarge(name, isSynced, size)
	if component := r.Spec.ForProvider.Component; component != nil {
		remedy = "raise its size to " + diskspace.Quantity(size) + " in the Helm values of component " + component.Name
	} else if v.Name == names.HomeClaim(e.ID.Tenant) {
		remedy = diskspace.Enlarge("", false, size)
	}
	state := faultStates[xpv2.ConditionReason(v.Fault.Reason)]
	return "volume " + name + " (" + diskspace.Quantity(v.Fault.Capacity.Value()) + ") " + state + ": to enlarge it, " + remedy
}

// lostKeys describes the last stop if a Redis server could not save its keys, or returns "".
func lostKeys(e *observed.Environment) string {
	if e.Release == nil || e.Release.Status.AtProvider.LostKeys == nil {
		return ""
	}
	lost := e.Release.Status.AtProvider.LostKeys
	return "the stop at " + lost.At.UTC().Format(time.RFC3339) + " discarded recent changes: " + lost.Message
}
