package blockvolumes

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/test/harness/needs"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openDisks(t *testing.T, dir string) *Disks {
	t.Helper()
	needs.LoopDevices(t)
	disks, err := Open(dir)
	must(t, err)
	t.Cleanup(func() { must(t, disks.Close()) })
	return disks
}

func wantDeviceSize(t *testing.T, path string, want int64) {
	t.Helper()
	device, err := os.Open(path)
	must(t, err)
	size, err := device.Seek(0, io.SeekEnd)
	must(t, errors.Join(err, device.Close()))
	if size != want {
		t.Errorf("%s has %d bytes, want %d", path, size, want)
	}
}

// awaitDetached waits until no loop device has an image in dir.
func awaitDetached(t *testing.T, dir string) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		var attached string
		files, _ := filepath.Glob("/sys/block/loop*/loop/backing_file")
		for _, file := range files {
			if image, _ := os.ReadFile(file); strings.HasPrefix(string(image), dir) {
				attached = file
			}
		}
		if attached == "" {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("%s is still attached", attached)
		}
	}
}

func TestVolumeIsRoundedUpExpandedAndReclaimed(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	claim := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "data", UID: "1", Annotations: map[string]string{selectedNode: "node"}},
		Spec:       corev1.PersistentVolumeClaimSpec{StorageClassName: new("rounded"), Resources: corev1.VolumeResourceRequirements{Requests: storage(8 << 20)}},
	}
	api := fake.NewClientBuilder().WithObjects(claim, StorageClass("rounded", Ext4, "32Mi")).Build()
	p := Provisioner{Client: api, Disks: openDisks(t, dir), Node: "node", Dir: dir, Log: func(line string) { t.Log(line) }}
	must(t, p.reconcile(ctx))
	volume := &corev1.PersistentVolume{}
	must(t, api.Get(ctx, client.ObjectKey{Name: "pvc-1"}, volume))
	wantDeviceSize(t, volume.Spec.Local.Path, 32<<20)

	claim.Spec.VolumeName = volume.Name
	claim.Spec.Resources.Requests = storage(64 << 20)
	must(t, api.Update(ctx, claim))
	claim.Status = corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound, Capacity: volume.Spec.Capacity}
	must(t, api.Status().Update(ctx, claim))
	must(t, p.reconcile(ctx))
	wantDeviceSize(t, volume.Spec.Local.Path, 64<<20)
	must(t, errors.Join(api.Get(ctx, client.ObjectKeyFromObject(claim), claim), api.Get(ctx, client.ObjectKeyFromObject(volume), volume)))
	if claim.Status.AllocatedResourceStatuses[corev1.ResourceStorage] != corev1.PersistentVolumeClaimNodeResizePending || volume.Spec.Capacity.Storage().Value() != 64<<20 {
		t.Errorf("the kubelet would not resize the file system: %+v, %v", claim.Status, volume.Spec.Capacity)
	}

	volume.Status.Phase = corev1.VolumeReleased
	must(t, errors.Join(api.Delete(ctx, claim), api.Status().Update(ctx, volume), p.reconcile(ctx), p.reconcile(ctx)))
	if _, err := os.Stat(p.Disks.image(volume.Name)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the image of a released volume is left: %v", err)
	}
	awaitDetached(t, dir)
}

func TestDisksSurviveACrashWithoutLeavingADevice(t *testing.T) {
	dir := t.TempDir()
	disks := openDisks(t, dir)
	must(t, disks.provide("data", 1<<20))
	_, err := disks.devices["data"].WriteString("kept")
	// The kernel closes the files of a process that has crashed.
	must(t, errors.Join(err, disks.devices["data"].Close()))
	clear(disks.devices)
	awaitDetached(t, dir)

	content, err := os.ReadFile(openDisks(t, dir).link("data"))
	if err != nil || !strings.HasPrefix(string(content), "kept") {
		t.Errorf("the disk starts with %.4q after the restart: %v", content, err)
	}
}
