package helm

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/task"
)

func restoredDataIsMigratedAndNotSeeded(t *testing.T, s site) {
	s.wantHooks(t, "", s.deploying(t, "1", steading.PowerStopped))
	if !s.exists(t, "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}") {
		t.Error("the server could not start for the restore: its settings are missing")
	}
	_, err := s.admin.CoreV1().PersistentVolumeClaims(s.namespace).Create(t.Context(), &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{
			Name: names.HomeClaim(s.identity.Tenant), Annotations: map[string]string{task.AnnotationRestoredComponents: "other " + s.component},
		},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}, metav1.CreateOptions{})
	must(t, err)
	s.wantHooks(t, "migrate+ announce+", s.deploying(t, "1", steading.PowerRunning))
}

func retriedInstallKeepsDataAndPassword(t *testing.T, s site) {
	const password = `{apiVersion: v1, kind: Secret, metadata: {name: login, annotations: {helm.sh/hook: pre-install}}, stringData: {password: %s}}`
	volume := s.claimOfSet(t, "db", new("missing"))
	for _, attempt := range []struct{ content, generated, want string }{{"same", "one", "one"}, {"same", "two", "one"}, {"changed", "three", "three"}} {
		d := of("1", fmt.Sprintf(password, attempt.generated), statefulSet("db"), halfway("never", ""))
		d.Content = attempt.content
		wantError(t, s.Deploy(t.Context(), d), "never")
		login, err := s.admin.CoreV1().Secrets(s.namespace).Get(t.Context(), "login", metav1.GetOptions{})
		must(t, err)
		if got := string(login.Data["password"]); got != attempt.want {
			t.Errorf("%+v: the password is %q", attempt, got)
		}
		if claim := s.claim(t, volume); claim.Labels[names.LabelComponent] != s.component {
			t.Errorf("%+v: the volume of the deleted StatefulSet has the labels %v", attempt, claim.Labels)
		}
	}
}
