package volumetracking

import (
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"
)

// Declared holds the volumes that a Helm revision declares.
type Declared struct {
	// Claims lists the names of the PersistentVolumeClaims in the revision's manifest. Each deployment creates those that are missing.
	Claims []string
	// Hooks lists the names of the PersistentVolumeClaims that the revision's hooks create.
	Hooks []string
	// Mounted lists the names of the PersistentVolumeClaims that the revision's pods mount, whether or not the revision creates them.
	Mounted []string
	// Sets holds the revision's StatefulSets, which create their own PersistentVolumeClaims.
	Sets []appsv1.StatefulSet
}

// Wants reports whether the revision stores data in the named PersistentVolumeClaim.
func (d Declared) Wants(claim string) bool {
	return slices.Contains(d.Claims, claim) || slices.Contains(d.Hooks, claim) || slices.Contains(d.Mounted, claim) ||
		slices.ContainsFunc(d.Sets, func(set appsv1.StatefulSet) bool { return keepsDataIn(set, claim) })
}

// keepsDataIn reports whether a StatefulSet stores data in the named PersistentVolumeClaim. It returns false for a replica that was removed
// by scaling down, and for a StatefulSet whose volumes are deleted at each stop.
func keepsDataIn(set appsv1.StatefulSet, claim string) bool {
	ordinal, claimed := ordinalOf(set, claim)
	policy := ptr.Deref(set.Spec.PersistentVolumeClaimRetentionPolicy, appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{})
	if !claimed || policy.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
		return false
	}
	// If replicas is zero or unset, count every ordinal: the manifest of a stopped or autoscaled StatefulSet does not show how many
	// replicas run.
	replicas, first := ptr.Deref(set.Spec.Replicas, 0), ptr.Deref(set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start
	return replicas == 0 || ordinal < int64(first)+int64(replicas)
}

// ordinalOf returns the ordinal of the replica for which a StatefulSet creates the named PersistentVolumeClaim, and whether there is such a
// replica.
func ordinalOf(set appsv1.StatefulSet, claim string) (ordinal int64, claimed bool) {
	for _, template := range set.Spec.VolumeClaimTemplates {
		rest, fits := strings.CutPrefix(claim, template.Name+"-"+set.Name+"-")
		if n, err := strconv.ParseInt(rest, 10, 32); fits && err == nil && n >= 0 {
			return n, true
		}
	}
	return 0, false
}

// ClaimedBy reports whether one of the StatefulSets creates the named PersistentVolumeClaim.
func ClaimedBy(sets []appsv1.StatefulSet, claim string) bool {
	return slices.ContainsFunc(sets, func(set appsv1.StatefulSet) bool {
		_, claimed := ordinalOf(set, claim)
		return claimed
	})
}
