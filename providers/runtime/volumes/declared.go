package volumes

import (
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"
)

// Declared are the volumes of a Helm revision.
type Declared struct {
	// Claims names the volume claims of its manifest. Each deployment makes those that are missing.
	Claims []string
	// Hooks names the volume claims that its hooks make.
	Hooks []string
	// Sets are its StatefulSets, which claim their volumes themselves.
	Sets []appsv1.StatefulSet
}

// Wants reports whether the revision keeps data in a volume claim.
func (d Declared) Wants(claim string) bool {
	return slices.Contains(d.Claims, claim) || slices.Contains(d.Hooks, claim) ||
		slices.ContainsFunc(d.Sets, func(set appsv1.StatefulSet) bool { return keepsDataIn(set, claim) })
}

// keepsDataIn is false for a replica that was scaled away, and for a StatefulSet whose volumes go at each stop.
func keepsDataIn(set appsv1.StatefulSet, claim string) bool {
	ordinal, claimed := ordinalOf(set, claim)
	policy := ptr.Deref(set.Spec.PersistentVolumeClaimRetentionPolicy, appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{})
	if !claimed || policy.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
		return false
	}
	// The manifest of a stopped or autoscaled StatefulSet does not tell how many replicas run.
	replicas, first := ptr.Deref(set.Spec.Replicas, 0), ptr.Deref(set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start
	return replicas == 0 || ordinal < int64(first)+int64(replicas)
}

// ordinalOf returns the replica for which a StatefulSet makes a volume claim of this name, and whether it does.
func ordinalOf(set appsv1.StatefulSet, claim string) (ordinal int64, claimed bool) {
	for _, template := range set.Spec.VolumeClaimTemplates {
		rest, fits := strings.CutPrefix(claim, template.Name+"-"+set.Name+"-")
		if n, err := strconv.ParseInt(rest, 10, 32); fits && err == nil && n >= 0 {
			return n, true
		}
	}
	return 0, false
}

// ClaimedBy reports whether one of the StatefulSets makes a volume claim of this name.
func ClaimedBy(sets []appsv1.StatefulSet, claim string) bool {
	return slices.ContainsFunc(sets, func(set appsv1.StatefulSet) bool {
		_, claimed := ordinalOf(set, claim)
		return claimed
	})
}
