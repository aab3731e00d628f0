package podsecurity

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestVolumesBesideClaims(t *testing.T) {
	volumes := []corev1.Volume{
		{Name: "empty"},
		{Name: "own", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "own"}}},
	}
	if got := NonClaimVolumes(volumes); got != "" {
		t.Errorf("a claim and an emptyDir are refused: %s", got)
	}
	volumes = append(volumes, corev1.Volume{Name: "all", VolumeSource: corev1.VolumeSource{NFS: &corev1.NFSVolumeSource{Server: "10.0.0.7", Path: "/"}}})
	if got, want := NonClaimVolumes(volumes), `volume "all" uses restricted volume type "nfs"`; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
