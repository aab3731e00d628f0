package volumehealth

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/internal/podselect"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// A survey holds the results of one round for one Release.
type survey struct {
	// faults has an entry for each volume whose state is known, by the UID of its PersistentVolumeClaim. The entry is nil if it is healthy.
	faults map[types.UID]*v1alpha1.VolumeFault
	// disks holds the disk of each volume that is a directory, by the name of its PersistentVolumeClaim.
	disks map[string]disk
	// sites is passed on to the next round, because cached pods have no spec.
	sites map[types.UID][]*site
}

// A disk is a file system that several volumes share.
type disk struct {
	node  string
	fault xpv2.ConditionReason
}

// A surveyor measures the volumes of one Release.
type surveyor struct {
	Cluster
	survey
	release *v1alpha1.Release
	before  survey
	// pending holds the PersistentVolumeClaims that have no result yet, by name.
	pending map[string]*corev1.PersistentVolumeClaim
}

// surveyOf measures a Release's volumes. Except for new pods, it reads only the cache.
func surveyOf(ctx context.Context, c Cluster, r *v1alpha1.Release, before survey) (survey, error) {
	s := &surveyor{Cluster: c, release: r, before: before, pending: map[string]*corev1.PersistentVolumeClaim{}}
	s.survey = survey{faults: map[types.UID]*v1alpha1.VolumeFault{}, disks: map[string]disk{}, sites: map[types.UID][]*site{}}
	pods, err := s.read(ctx)
	if err != nil {
		return before, err
	}
	for i := range pods {
		s.measure(ctx, &pods[i])
	}
	for i := range pods {
		s.readCrashes(&pods[i])
	}
	for name, claim := range s.pending {
		if d, known := before.disks[name]; known && len(pods) > 0 {
			s.disks[name] = d
		}
		if len(pods) == 0 && s.recorded(name) == steading.ReasonVolumeReadOnly { // The next start mounts the volume again.
			s.faults[claim.UID] = nil
		}
	}
	return s.survey, nil
}

// read sets the pending volumes and the sites, and returns the Release's pods. The pod that receives synced files comes last, because it has
// little memory and mounts only one volume.
func (s *surveyor) read(ctx context.Context) ([]corev1.Pod, error) {
	p, claims, pods := s.release.Spec.ForProvider, &corev1.PersistentVolumeClaimList{}, &corev1.PodList{}
	in, own := client.InNamespace(p.Namespace), client.MatchingLabels{"app.kubernetes.io/instance": p.ReleaseName}
	if p.Component != nil {
		own = client.MatchingLabels{names.LabelComponent: p.Component.Name}
	}
	if err := errors.Join(s.Cache.List(ctx, claims, in), s.Cache.List(ctx, pods, in, own)); err != nil {
		return nil, err
	}
	intact := s.release.Status.AtProvider.Volumes.With("")
	for i, c := range claims.Items {
		if slices.ContainsFunc(intact, func(v v1alpha1.RecordedVolume) bool { return v.UID == c.UID }) {
			s.pending[c.Name] = &claims.Items[i]
		}
	}
	all := slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool { return pod.DeletionTimestamp != nil || podselect.IsSimulated(&pod) })
	order := func(pod corev1.Pod) string {
		if pod.Labels[names.LabelService] == names.SyncService {
			return "~"
		}
		return pod.Name
	}
	slices.SortFunc(all, func(a, b corev1.Pod) int { return strings.Compare(order(a), order(b)) })
	return all, s.findSites(ctx, all, in, own)
}

// findSites sets the sites of the pods. If a pod is new, it lists the pods with their specs, because the provider may not get a single pod.
func (s *surveyor) findSites(ctx context.Context, pods []corev1.Pod, selection ...client.ListOption) error {
	var whole *corev1.PodList
	for _, pod := range pods {
		if sites, known := s.before.sites[pod.UID]; known {
			s.sites[pod.UID] = sites
			continue
		}
		if whole == nil {
			whole = &corev1.PodList{}
			if err := s.Reader.List(ctx, whole, selection...); err != nil {
				return err
			}
		}
		if i := slices.IndexFunc(whole.Items, func(p corev1.Pod) bool { return p.UID == pod.UID }); i >= 0 {
			s.sites[pod.UID] = sitesOf(&whole.Items[i])
		}
	}
	return nil
}

// measure measures the pending volumes that the running containers of a pod mount.
func (s *surveyor) measure(ctx context.Context, pod *corev1.Pod) {
	for _, at := range s.sites[pod.UID] {
		claims := slices.DeleteFunc(slices.Sorted(maps.Keys(at.paths)), func(claim string) bool { return s.pending[claim] == nil })
		if len(claims) == 0 || podselect.Status(pod, at.container).State.Running == nil {
			continue
		}
		for claim, u := range at.measure(ctx, s.Exec, pod, claims) {
			s.note(pod, claim, u.Bytes, classify(u, s.previous(claim, u)))
		}
	}
}

// readCrashes takes the state of pending volumes from the termination messages of a pod's containers.
func (s *surveyor) readCrashes(pod *corev1.Pod) {
	for _, at := range s.sites[pod.UID] {
		v, found := rollout.FailedVolumeOf(podselect.Status(pod, at.container))
		for claim, paths := range at.paths {
			if found && s.pending[claim] != nil && slices.Contains(paths, v.Path) {
				s.note(pod, claim, v.Mebibytes<<20, crashReasons[v.State])
			}
		}
	}
}

// note records the result for a pending volume.
func (s *surveyor) note(pod *corev1.Pod, name string, fileSystemBytes int64, reason xpv2.ConditionReason) {
	claim := s.pending[name]
	delete(s.pending, name)
	s.faults[claim.UID] = nil
	switch {
	case isDirectory(fileSystemBytes, claim):
		s.disks[name] = disk{node: pod.Spec.NodeName, fault: reason}
	case reason != "":
		s.faults[claim.UID] = &v1alpha1.VolumeFault{Reason: string(reason), Capacity: *claim.Status.Capacity.Storage()}
	}
}

// previous returns the last fault of a pending volume's file system.
func (s *surveyor) previous(name string, u diskspace.Usage) xpv2.ConditionReason {
	if isDirectory(u.Bytes, s.pending[name]) {
		return s.before.disks[name].fault
	}
	return s.recorded(name)
}

// recorded returns the reason of a volume's fault in the Release's status.
func (s *surveyor) recorded(name string) xpv2.ConditionReason {
	for _, v := range s.release.Status.AtProvider.Volumes.With("") {
		if v.Name == name && v.Fault != nil {
			return xpv2.ConditionReason(v.Fault.Reason)
		}
	}
	return ""
}
