package release

import (
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
)

// The status names a volume that cannot be provisioned. See kubernetes-sigs/gcp-compute-persistent-disk-csi-driver#2038.
func TestAVolumeThatCannotBeProvisionedIsReported(t *testing.T) {
	w := newWorld(t, &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "acme-devops-home", Labels: map[string]string{names.LabelEnvironment: "dev"}},
		Status:     corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimPending},
	})
	w.said = []corev1.Event{{Reason: "ProvisioningFailed", Message: "Disk size cannot be smaller than 4 GB"}, {Reason: "Provisioning"}}
	w.runs(&corev1.PodStatus{Phase: corev1.PodPending})
	w.settle()
	w.clock.Step(2 * time.Minute)
	w.settle()
	if got := w.mg.Status.AtProvider.Message; !strings.Contains(got, "acme-devops-home") || !strings.Contains(got, "smaller than 4 GB") {
		t.Errorf("the status says %q", got)
	}
}

func TestAVolumeThatCannotBeMountedIsNamed(t *testing.T) {
	noSandbox := []corev1.PodCondition{{Type: corev1.PodReadyToStartContainers, Status: corev1.ConditionFalse}}
	hasSandbox := []corev1.PodCondition{{Type: corev1.PodReadyToStartContainers, Status: corev1.ConditionTrue}}
	for name, tc := range map[string]struct {
		pod   corev1.PodStatus
		named bool
	}{
		"a new pod":                       {corev1.PodStatus{Phase: corev1.PodPending}, true},
		"a pod that ran before a reboot":  {corev1.PodStatus{Phase: corev1.PodRunning, Conditions: noSandbox}, true},
		"a pod that has mounted it since": {corev1.PodStatus{Phase: corev1.PodRunning, Conditions: hasSandbox}, false},
	} {
		t.Run(name, func(t *testing.T) {
			home := boundHome("first")
			home.Spec.VolumeName = "pvc-1"
			w := newWorld(t, home)
			w.said = []corev1.Event{{Reason: "FailedMount", Message: `MountVolume.NewMounter initialization failed for volume "pvc-1" : path "/disks/pvc-1" does not exist`}}
			w.runs(&tc.pod)
			w.settle()
			pods := &corev1.PodList{}
			must(t, w.List(t.Context(), pods))
			for i := range pods.Items {
				pods.Items[i].Spec.NodeName = "node-0"
				must(t, w.Update(t.Context(), &pods.Items[i]))
			}
			w.clock.Step(2 * time.Minute)
			w.settle()
			got := w.mg.Status.AtProvider.Message
			if named := strings.Contains(got, "volume acme-devops-home cannot be mounted on node node-0") && strings.Contains(got, "reattach the disk"); named != tc.named {
				t.Errorf("the status says %q", got)
			}
		})
	}
}

const homeTemplate = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: acme-devops-home}}"

// bound returns a PersistentVolumeClaim that a pod uses.
func bound(name string, uid types.UID, labels map[string]string) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: name, UID: uid, Labels: labels, Finalizers: []string{"kubernetes.io/pvc-protection"}},
		Status:     corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound},
	}
}

func boundHome(uid types.UID) *corev1.PersistentVolumeClaim {
	return bound("acme-devops-home", uid, helm.IdentityLabels(id))
}

func servingOnAHome(t *testing.T) *world {
	t.Helper()
	w := newWorld(t, boundHome("first"))
	w.template = homeTemplate
	w.runs(nil)
	w.settle()
	w.wantVolume("first", "", 1)
	return w
}

// lose deletes a PersistentVolumeClaim, and completes the deletion as the termination of its last pod would.
func (w *world) lose(c *corev1.PersistentVolumeClaim) {
	w.t.Helper()
	must(w.t, w.Delete(w.t.Context(), c))
	must(w.t, w.Patch(w.t.Context(), c, client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"finalizers": null}}`))))
}

// wantVolume expects the record of the only volume, and the number of Helm's last revision.
func (w *world) wantVolume(uid types.UID, fate v1alpha1.VolumeFate, revision int64) {
	w.t.Helper()
	st := w.mg.Status.AtProvider
	if have := st.Volumes.With(fate); len(have) != 1 || have[0].UID != uid || st.Revision != revision {
		w.t.Fatalf("have %+v at revision %d, want %s %s at %d", st.Volumes, st.Revision, uid, fate, revision)
	}
}

// stopOnALostHome stops the release. Helm applies nothing in these tests, so this function creates the empty replacement volume.
func (w *world) stopOnALostHome() {
	w.t.Helper()
	must(w.t, w.Create(w.t.Context(), boundHome("second")))
	w.want(fixture.Parameters("1", fixture.Stopped))
	w.runs(nil)
	w.settle()
}

// After a volume is lost, nothing starts on an empty volume until the loss is accepted. See devfile/devworkspace-operator#1258.
func TestNothingStartsOnAnEmptyVolumeUntilTheLossIsAccepted(t *testing.T) {
	w := servingOnAHome(t)
	must(t, w.Delete(t.Context(), boundHome("first")))
	w.settle()
	w.wantVolume("first", v1alpha1.VolumeDeleting, 1)
	w.want(fixture.Parameters("2"))
	w.settle()
	w.wantVolume("first", v1alpha1.VolumeDeleting, 1)
	if st := w.mg.Status.AtProvider; st.Reason != string(steading.ReasonVolumeDeleting) {
		t.Errorf("a change that waits says %s: %s", st.Reason, st.Message)
	}

	w.lose(boundHome("first"))
	w.stopOnALostHome()
	w.wantVolume("first", v1alpha1.VolumeReplaced, 2)
	w.restart()
	w.want(fixture.Parameters("1"))
	w.settle()
	w.wantVolume("first", v1alpha1.VolumeReplaced, 2)

	w.want(fixture.Parameters("1", fixture.Stopped, func(p *v1alpha1.ReleaseParameters) { p.AcceptLoss = w.mg.Status.AtProvider.Volumes.Loss }))
	w.settle()
	w.wantVolume("second", "", 2)
	w.want(fixture.Parameters("1"))
	w.runs(nil)
	w.settle()
	w.wantVolume("second", "", 3)
}

// The Release's record of its volumes survives the deletion of the namespace. See crossplane-contrib/provider-helm#309.
func TestTheRecordOutlivesTheNamespace(t *testing.T) {
	w := servingOnAHome(t)
	w.lose(boundHome("first"))
	w.reinstalled()
	w.settle()
	if st := w.mg.Status.AtProvider; len(w.records()) > 0 || st.Reason != string(steading.ReasonVolumeLost) {
		t.Fatalf("it was installed again: %v, %+v", w.records(), st)
	}
	w.stopOnALostHome()
	w.wantVolume("first", v1alpha1.VolumeReplaced, 1)
}

func TestAStoppedReleaseClaimsAVolumeForTheRestoreToFill(t *testing.T) {
	w := servingOnAHome(t)
	w.want(fixture.Parameters("1", fixture.Stopped))
	w.runs(nil)
	w.settle()
	w.lose(boundHome("first"))
	w.pass()
	<-w.enqueued
	successor := boundHome("second")
	must(t, w.Create(t.Context(), successor))
	w.settle()
	w.wantVolume("first", v1alpha1.VolumeReplaced, 3)

	successor.Annotations = map[string]string{names.AnnotationReplaces: "first"}
	must(t, w.Update(t.Context(), successor))
	w.settle()
	w.wantVolume("second", "", 3)
}

func TestAVolumeThatAChangeRemovesIsNotReportedAsLost(t *testing.T) {
	w := servingOnAHome(t)
	w.template = fixture.ConfigMap
	w.want(fixture.Parameters("2"))
	w.pass()
	w.lose(boundHome("first"))
	w.settle()
	if st := w.mg.Status.AtProvider; st.Volumes != nil || st.State != v1alpha1.ReleaseDeployed {
		t.Errorf("have %+v with %+v", st, st.Volumes)
	}
}

func TestAFailedStartIsRolledBackOnlyIfTheEarlierVolumesExist(t *testing.T) {
	withVolumes := func(p *v1alpha1.ReleaseParameters) {
		p.Workspace = &v1alpha1.Workspace{Stack: &v1alpha1.Stack{Volumes: []steading.Volume{{Name: "data"}, {Name: "unbound"}}}}
	}
	for name, tc := range map[string]struct {
		purge bool
		want  v1alpha1.ReleaseState
	}{
		"Retained": {want: v1alpha1.ReleaseRolledBack},
		"Purged":   {purge: true, want: v1alpha1.ReleaseFailed},
	} {
		t.Run(name, func(t *testing.T) {
			labels := helm.IdentityLabels(id)
			labels[names.LabelVolume] = "data"
			data := bound("acme-devops-volume-data", "data", labels)
			w := newWorld(t, data)
			w.want(fixture.Parameters("1", withVolumes))
			w.runs(nil)
			w.settle()
			if got := w.mg.Status.AtProvider.Deployed.GetVolumes(); !slices.Equal(got, []string{data.Name}) {
				t.Fatalf("the deployment records the volumes %v, want only %s", got, data.Name)
			}
			w.want(fixture.Parameters("2", fixture.Stopped))
			w.runs(nil)
			w.settle()
			if tc.purge {
				w.lose(data)
				w.settle()
			}

			w.want(fixture.Parameters("2"))
			w.pass()
			<-w.enqueued
			w.runs(new(fixture.WaitingFor("ErrImagePull", "r/devops:2: not found", nil)))
			w.pass()
			w.clock.Step(2 * time.Minute)
			w.settle()
			if st := w.mg.Status.AtProvider; st.State != tc.want || !strings.Contains(st.Message, "not found") {
				t.Errorf("got the state %s with the message %q, want %s with the cause", st.State, st.Message, tc.want)
			}
		})
	}
}

func TestAReleaseWithoutARecordAdoptsItsVolumesAndDeploysNothing(t *testing.T) {
	for _, p := range []v1alpha1.ReleaseParameters{fixture.Parameters("1"), fixture.Parameters("1", fixture.Stopped)} {
		w := newWorld(t, boundHome("first"))
		w.want(p)
		w.runs(nil)
		w.settle()
		w.mg.Status.AtProvider.Volumes = nil
		w.restart()
		w.settle()
		w.wantVolume("first", "", 1)
	}
}

func TestTheClaimsOfAStatefulSetAreRecordedAndWatched(t *testing.T) {
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "db", Labels: map[string]string{names.LabelComponent: "db"}}}
	set.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data"}}}
	claim := bound("data-db-0", "first", nil)
	w := newWorld(t, set, claim, boundHome("of-the-runtime"))
	w.template = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {volumeClaimTemplates: [{metadata: {name: data}}]}}"
	w.want(fixture.Component("1"))
	w.runs(nil)
	w.settle()
	w.wantVolume("first", "", 1)
	must(t, w.Get(t.Context(), client.ObjectKeyFromObject(claim), claim))
	if claim.Labels[names.LabelEnvironment] != "dev" || claim.Labels[names.LabelComponent] != "db" {
		t.Errorf("no watch would see a claim with the labels %v", claim.Labels)
	}
	w.lose(claim)
	must(t, w.Create(t.Context(), bound("data-db-0", "second", nil)))
	w.settle()
	w.wantVolume("first", v1alpha1.VolumeReplaced, 1)
}

func TestAComponentsDeploymentListsOnlyTheVolumesThatItUses(t *testing.T) {
	w := newWorld(t,
		bound("data", "old", map[string]string{names.LabelComponent: "db", names.LabelEnvironment: "dev", names.LabelKept: names.KeptUnused}),
		bound("storage", "new", map[string]string{names.LabelComponent: "db", names.LabelEnvironment: "dev"}))
	w.want(fixture.Component("1"))
	w.runs(nil)
	w.settle()
	if have := w.mg.Status.AtProvider.Deployed.GetVolumes(); !slices.Equal(have, []string{"storage"}) {
		t.Errorf("a rollback would need the volumes %q", have)
	}
}

func TestAChangeWithoutRoomIsRetriedWithinAMinute(t *testing.T) {
	s := observation{
		parameters: fixture.Parameters("2"), usable: true, now: now,
		operation: &operation{kind: deploying, request: two, err: &helm.RefusedError{Err: &retainedvolumes.NoRoomError{}}, attempts: 20, ended: now},
		status:    v1alpha1.ReleaseObservation{Deployed: &v1alpha1.Deployed{Version: "1", Power: steading.PowerRunning, Revision: 1}},
	}
	if v := s.evaluate(); v.state != v1alpha1.ReleaseRolledBack || v.reason != steading.ReasonQuotaExceeded || v.again != time.Minute {
		t.Errorf("have %+v", v)
	}
}

func TestAVolumeMissingFromTheCacheIsNotReportedAsLost(t *testing.T) {
	w := servingOnAHome(t)
	w.e.cache = newWorld(t)
	w.settle()
	w.wantVolume("first", "", 1)
}

func TestACacheThatStillHasALostVolumeStartsNoPod(t *testing.T) {
	w := servingOnAHome(t)
	w.e.cache = servingOnAHome(t)
	w.lose(boundHome("first"))
	w.want(fixture.Parameters("2"))
	w.settle()
	w.wantVolume("first", v1alpha1.VolumeGone, 1)
}

func TestAMeasuredFaultIsRecordedUntilTheVolumeGrows(t *testing.T) {
	w := servingOnAHome(t)
	fault := func() *v1alpha1.VolumeFault {
		w.settle()
		return w.mg.Status.AtProvider.Volumes.Claims[0].Fault
	}
	w.e.faults = map[types.UID]*v1alpha1.VolumeFault{"first": {Reason: "VolumeFull", Capacity: resource.MustParse("2Gi")}}
	if fault() == nil {
		t.Fatal("the measured fault is not in the status")
	}
	w.restart()
	if fault() == nil {
		t.Fatal("a restart of the provider has removed the fault")
	}
	home := boundHome("first")
	must(t, w.Status().Patch(t.Context(), home, client.RawPatch(types.MergePatchType, []byte(`{"status": {"capacity": {"storage": "3Gi"}}}`))))
	if got := fault(); got != nil {
		t.Errorf("the enlarged volume has the fault %+v", got)
	}
}
