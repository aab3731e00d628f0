package helm

import (
	"fmt"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func rejectedVolumeDoesNotPreventAStop(t *testing.T, s site) {
	volume := func(name, size string) string {
		return fmt.Sprintf(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s},
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: %q}}}}`, name, size)
	}
	deploy := func(power steading.Power, volumes ...string) error {
		d := of("1", append(volumes, halfway("0 0 1 1 *", ""))...)
		d.Labels[LabelPower] = string(power)
		s.stopped = power == steading.PowerStopped
		return s.Deploy(t.Context(), d)
	}
	data, expanded, invalid, added := volume("data", "1Gi"), volume("data", "2Gi"), volume("empty", "0"), volume("added", "1Gi")
	must(t, deploy(steading.PowerRunning, data))

	must(t, deploy(steading.PowerStopped, expanded, invalid, added))
	workload, err := s.admin.AppsV1().Deployments(s.namespace).Get(t.Context(), "a", metav1.GetOptions{})
	must(t, err)
	if got := *workload.Spec.Replicas; got != 0 {
		t.Errorf("the Deployment has %d replicas after the stop", got)
	}
	if !s.exists(t, data) {
		t.Error("the stop deleted the volume that cannot be expanded")
	}
	if !s.exists(t, added) {
		t.Error("the stop did not create the valid volume")
	}

	wantError(t, deploy(steading.PowerRunning, data, invalid), `"empty" is invalid`)
	wantError(t, deploy(steading.PowerRunning, expanded), `cannot patch "data"`)
	must(t, deploy(steading.PowerStopped, expanded)) // This stop follows a failed start.
	must(t, deploy(steading.PowerRunning, data))
}
