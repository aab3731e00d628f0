package podsecurity

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/pod-security-admission/policy"
)

// NonClaimVolumes describes the volumes that bypass PersistentVolumeClaims to mount a node's path or a storage server, or returns
// "". It uses the Pod Security level restricted, because baseline forbids only hostPath.
func NonClaimVolumes(volumes []corev1.Volume) string {
	// Skip volumes without a source, which default to emptyDir.
	typed := slices.DeleteFunc(slices.Clone(volumes), func(v corev1.Volume) bool { return v.VolumeSource == corev1.VolumeSource{} })
	return policy.CheckRestrictedVolumes().Versions[0].CheckPod(&metav1.ObjectMeta{}, &corev1.PodSpec{Volumes: typed}).ForbiddenDetail
}
