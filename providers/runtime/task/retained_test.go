package task

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/chartsecrets"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func TestARestoreCreatesRetainedVolumesWithTheirSecrets(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	size, modes := resource.MustParse("3Gi"), []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOncePod}
	retained := []v1alpha1.RetainedVolume{
		{Name: "acme-devops-volume-uploads", Volume: "uploads", Size: size, AccessModes: modes},
		{Name: "data-acme-queue-0", Component: "queue", Size: size, AccessModes: modes},
		{Name: "old-acme-db", Component: "db", Unused: true, Size: size, AccessModes: modes},
	}
	saved := chartsecrets.List{}.With(corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "acme-queue", Labels: map[string]string{names.LabelComponent: "queue"}}, Data: map[string][]byte{"key": []byte("old")},
	})
	w.must(saved.Write(t.Context(), w.api, names.OriginSecrets("composite"), metav1.OwnerReference{}))
	e := &external{system: w.api, deployer: w.api, boundary: w.boundary.Spec.ForProvider, want: w.task.Spec.ForProvider}
	e.want.Retained = retained
	in := contents{tenant: "acme"}
	for range 2 {
		w.must(e.createRetained(t.Context(), &in))
	}

	var found []v1alpha1.RetainedVolume
	for _, s := range in.inventory().Stores {
		found = append(found, *s.Retained)
		w.claim(s.VolumeClaim)
	}
	if !equality.Semantic.DeepEqual(found, retained) {
		t.Errorf("the next backup finds %+v", found)
	}
	secret := &corev1.Secret{}
	w.must(w.api.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "acme-queue"}, secret))
	if string(secret.Data["key"]) != "old" || secret.Annotations["meta.helm.sh/release-name"] != "acme-queue" {
		t.Errorf("the Secret is %+v", secret)
	}
}
