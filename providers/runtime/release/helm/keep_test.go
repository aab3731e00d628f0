package helm

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientfake "sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
	"github.com/steading-dev/steading/test/harness"
)

func volumeClaim(name string) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s},
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`, name)
}

func secret(name string) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {password: a}}`, name)
}

// mounting returns a Deployment that uses a claim and a Secret.
func mounting(claim, secret string) string {
	return fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: server}, spec: {replicas: 0, selector: {matchLabels: {a: b}},
template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i, envFrom: [{secretRef: {name: %s}}]}],
volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}]}}}}`, secret, claim)
}

// withVolume returns a chart whose server has a claim and a Secret of the given name.
func withVolume(name string) Deployment {
	return of(name, volumeClaim(name), secret(name), mounting(name, name))
}

// statefulSet returns a StatefulSet that asks Kubernetes to delete its volumes.
func statefulSet(name string) string {
	return fmt.Sprintf(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %s}, spec: {replicas: 0,
persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete},
volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],
selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}`, name)
}

// claimOfSet creates the claim of a StatefulSet's first replica, without labels, and returns its name.
func (s site) claimOfSet(t *testing.T, set string, storageClass *string) string {
	t.Helper()
	claim, err := s.admin.CoreV1().PersistentVolumeClaims(s.namespace).Create(t.Context(), &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: "data-" + set + "-0"},
		Spec: corev1.PersistentVolumeClaimSpec{
			StorageClassName: storageClass,
			AccessModes:      []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:        corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}, metav1.CreateOptions{})
	must(t, err)
	return claim.Name
}

// awaitBound waits until a claim has a volume, and returns the claim's UID.
func (s site) awaitBound(t *testing.T, name string) types.UID {
	t.Helper()
	harness.Eventually(t, name+" is bound", func(context.Context) error {
		if phase := s.claim(t, name).Status.Phase; phase != corev1.ClaimBound {
			return fmt.Errorf("the claim is %s", phase)
		}
		return nil
	})
	return s.claim(t, name).UID
}

// claim returns a claim that must exist.
func (s site) claim(t *testing.T, name string) *corev1.PersistentVolumeClaim {
	t.Helper()
	claim, err := s.admin.CoreV1().PersistentVolumeClaims(s.namespace).Get(t.Context(), name, metav1.GetOptions{})
	must(t, err)
	if claim.DeletionTimestamp != nil {
		t.Fatalf("volume %s is being deleted", name)
	}
	return claim
}

// wantRetained expects the Boundary to list the given volumes, and returns its list.
func (s site) wantRetained(t *testing.T, want ...string) []steading.KeptVolume {
	t.Helper()
	kinds := runtime.NewScheme()
	must(t, v1alpha1.AddToScheme(kinds))
	system := clientfake.NewClientBuilder().WithScheme(kinds)
	if len(s.records(t)) > 0 {
		system.WithObjects(&v1alpha1.Release{
			ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "db", Labels: IdentityLabels(s.identity)},
			Spec:       v1alpha1.ReleaseSpec{ForProvider: fixture.Component("1")},
		})
	}
	all, err := retainedvolumes.List(t.Context(), s.target.Client, system.Build(), s.identity, s.namespace)
	must(t, err)
	var have []string
	for _, v := range all {
		have = append(have, v.Name)
	}
	if diff := cmp.Diff(want, have); diff != "" {
		t.Fatalf("retained volumes: -want +got\n%s", diff)
	}
	return all
}

func (s site) wantSecrets(t *testing.T, want string) {
	t.Helper()
	all, err := s.admin.CoreV1().Secrets(s.namespace).List(t.Context(), metav1.ListOptions{LabelSelector: names.LabelComponent})
	must(t, err)
	var have []string
	for _, secret := range all.Items {
		have = append(have, secret.Name)
	}
	if strings.Join(have, " ") != want {
		t.Errorf("the Secrets are %q, want %q", have, want)
	}
}

func (s site) purge(t *testing.T, all []steading.KeptVolume) {
	t.Helper()
	must(t, retainedvolumes.Purge(t.Context(), s.cluster, s.namespace, all, []string{string(all[0].UID)}))
	if s.exists(t, volumeClaim(all[0].Name)) {
		t.Errorf("volume %s is not purged", all[0].Name)
	}
}

func renamedVolumeIsRetainedAndReturns(t *testing.T, s site) {
	must(t, s.Deploy(t.Context(), withVolume("data")))
	uid := s.awaitBound(t, "data")
	must(t, s.Deploy(t.Context(), withVolume("storage")))
	s.awaitBound(t, "storage")
	stale := s.wantRetained(t, "data")
	s.wantSecrets(t, "data storage")

	must(t, s.Rollback(1, map[string]string{LabelRequest: "data", LabelFailed: "storage"}, "it crashed"))
	must(t, retainedvolumes.Purge(t.Context(), s.cluster, s.namespace, stale, []string{string(uid)}))
	if s.claim(t, "data").UID != uid {
		t.Error("the rollback got a new volume")
	}
	s.purge(t, s.wantRetained(t, "storage"))
	s.wantSecrets(t, "data")
}

func existingClaimIsNotDeleted(t *testing.T, s site) {
	must(t, s.Deploy(t.Context(), withVolume("data")))
	s.awaitBound(t, "data")
	must(t, s.Deploy(t.Context(), of("existing", mounting("data", "data"))))
	s.claim(t, "data")
	s.wantRetained(t)
	s.wantSecrets(t, "data")

	must(t, s.Deploy(t.Context(), withVolume("other")))
	s.wantRetained(t, "data")
}

func unboundVolumeIsNotRetained(t *testing.T, s site) {
	for _, name := range []string{"data", "storage"} {
		pending := strings.Replace(volumeClaim(name), "spec: {", "spec: {storageClassName: missing, ", 1)
		must(t, s.Deploy(t.Context(), of(name, pending, secret(name), mounting(name, name))))
	}
	s.wantSecrets(t, "storage")
	must(t, s.Uninstall())
	s.wantSecrets(t, "")
	if s.exists(t, volumeClaim("data")) || s.exists(t, volumeClaim("storage")) {
		t.Error("a claim that never had a volume is left")
	}
}

func removedComponentGetsItsDataBack(t *testing.T, s site) {
	const generated = `{apiVersion: v1, kind: Secret, metadata: {name: login, annotations: {helm.sh/hook: pre-install}}, stringData: {password: %s}}`
	chart := func(password string) Deployment {
		return of("1", volumeClaim("data"), secret("data"), mounting("data", "data"), fmt.Sprintf(generated, password))
	}
	must(t, s.Deploy(t.Context(), chart("one")))
	uid := s.awaitBound(t, "data")
	must(t, s.Uninstall())
	s.wantRetained(t, "data")
	s.wantSecrets(t, "data login")

	must(t, s.Deploy(t.Context(), chart("two")))
	s.wantRetained(t)
	login, err := s.admin.CoreV1().Secrets(s.namespace).Get(t.Context(), "login", metav1.GetOptions{})
	must(t, err)
	if password := string(login.Data["password"]); s.claim(t, "data").UID != uid || password != "one" {
		t.Errorf("the component has a new volume, or the new password %q", password)
	}

	must(t, s.Uninstall())
	s.purge(t, s.wantRetained(t, "data"))
	s.wantSecrets(t, "")
}

func volumesOfStatefulSetsAreRetained(t *testing.T, s site) {
	must(t, s.Deploy(t.Context(), of("1", statefulSet("old"), secret("old"))))
	set, err := s.admin.AppsV1().StatefulSets(s.namespace).Get(t.Context(), "old", metav1.GetOptions{})
	must(t, err)
	if p := set.Spec.PersistentVolumeClaimRetentionPolicy; p.WhenDeleted != "Retain" || p.WhenScaled != "Retain" {
		t.Errorf("the StatefulSet has the policy %+v", p)
	}
	volume := s.claimOfSet(t, "old", nil)
	s.awaitBound(t, volume)

	// v0.10.0 deployed the chart's own policy, with which the StatefulSet owns its claims.
	last, err := s.cfg.Releases.Last(s.name)
	must(t, err)
	last.Manifest = strings.ReplaceAll(last.Manifest, ": Retain", ": Delete")
	must(t, s.cfg.Releases.Update(last))
	_, err = s.admin.AppsV1().StatefulSets(s.namespace).Patch(t.Context(), "old", types.MergePatchType,
		[]byte(`{"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}}`), metav1.PatchOptions{})
	must(t, err)
	_, err = s.admin.CoreV1().PersistentVolumeClaims(s.namespace).Patch(t.Context(), volume, types.MergePatchType,
		fmt.Appendf(nil, `{"metadata": {"ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "old", "uid": %q}]}}`, set.UID), metav1.PatchOptions{})
	must(t, err)

	must(t, s.Deploy(t.Context(), of("2", statefulSet("new"))))
	if owners := s.claim(t, volume).OwnerReferences; len(owners) > 0 {
		t.Errorf("the volume is deleted with %v", owners)
	}
	s.wantRetained(t, volume)
	s.wantSecrets(t, "old")
}

func changeWithoutRoomIsRefused(t *testing.T, s site) {
	s.storage = resource.MustParse("1536Mi")
	must(t, s.Deploy(t.Context(), withVolume("data")))
	s.awaitBound(t, "data")
	for _, d := range []Deployment{withVolume("storage"), of("2", strings.Replace(statefulSet("db"), "replicas: 0", "replicas: 1", 1))} {
		err := s.Deploy(t.Context(), d)
		wantError(t, err, "data (1Gi), which would be retained", "Raise spec.size.storage to 2Gi", "kubectl steading purge acme/dev")
		if !errors.As(err, new(*RefusedError)) || len(s.records(t)) != 1 {
			t.Errorf("Helm has run, and has the records %q", s.records(t))
		}
		s.wantRetained(t)
	}
	stop := withVolume("storage")
	stop.Labels[LabelPower] = string(steading.PowerStopped)
	must(t, s.Deploy(t.Context(), stop))
	s.wantRetained(t, "data")
}

func dockerVolumeIsRetained(t *testing.T, s site) {
	s.component = ""
	docker := names.DockerClaim(s.identity.Tenant)
	must(t, s.Deploy(t.Context(), of("on", volumeClaim(docker), fixture.ConfigMap)))
	s.awaitBound(t, docker)
	must(t, s.Deploy(t.Context(), of("off", fixture.ConfigMap)))
	s.wantRetained(t, docker)
	must(t, s.Deploy(t.Context(), of("on", volumeClaim(docker), fixture.ConfigMap)))
	s.wantRetained(t)
}
