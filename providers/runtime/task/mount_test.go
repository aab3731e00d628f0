package task

import (
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/test/fakes/apiserver"
)

func TestAPendingStepNamesTheVolumeThatCannotBeMounted(t *testing.T) {
	api := apiserver.New(t,
		&corev1.PersistentVolumeClaim{ObjectMeta: inEnvironment("data"), Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "pv"}},
		&corev1.Event{ObjectMeta: inEnvironment("event"), Reason: "FailedMount", Message: `MountVolume.Setup failed while expanding volume "pv"`},
	)
	pod := corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(apiserver.Start)},
		Spec:       corev1.PodSpec{NodeName: "node", Volumes: []corev1.Volume{claimed("volume", "data")}},
		Status:     corev1.PodStatus{Phase: corev1.PodPending},
	}
	e := &external{deployer: inNamespace{api}, now: apiserver.Start.Add(time.Minute)}
	if why := e.whyPending(t.Context(), &batchv1.Job{}, []corev1.Pod{pod}); !strings.Contains(why, "volume data cannot be mounted on node node") {
		t.Errorf("got %q", why)
	}
}
