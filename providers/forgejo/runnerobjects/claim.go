package runnerobjects

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
)

// priorityAnnotation on a PersistentVolumeClaim sets the priority of the pods that fill it. CDI, KubeVirt's importer, reads it.
const priorityAnnotation = "cdi.kubevirt.io/storage.pod.priorityclassname"

// usableClaims checks the PersistentVolumeClaim templates of a pod's ephemeral volumes, because their annotations can request that CDI fill
// them.
func usableClaims(all []corev1.Volume, namespace string) error {
	for i, v := range all {
		if v.Ephemeral == nil || v.Ephemeral.VolumeClaimTemplate == nil {
			continue
		}
		field := fmt.Sprintf("%s.spec.volumes[%d].ephemeral.volumeClaimTemplate", podField, i)
		if err := usableClaim(field, v.Ephemeral.VolumeClaimTemplate.Annotations, namespace); err != nil {
			return err
		}
	}
	return nil
}

// usableClaim checks the annotations that CDI applies to its importer pods.
func usableClaim(field string, annotations map[string]string, namespace string) error {
	field += ".metadata.annotations"
	if err := usablePriority(fmt.Sprintf("%s[%s]", field, priorityAnnotation), annotations[priorityAnnotation]); err != nil {
		return err
	}
	return ownNetworks(field, annotations, namespace)
}
