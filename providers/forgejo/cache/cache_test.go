package cache

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func newCache() Cache {
	kube := fake.NewClientBuilder().Build()
	pool := &v1alpha1.Runner{}
	pool.Name = "acme-linux"
	pool.Spec.ForProvider.Identity = runtimev1.Identity{Tenant: "acme", UID: "uid"}
	return Cache{Client: kube, Uncached: kube, Pool: pool, Namespace: "acme-ci"}
}

func config(size, image string) v1alpha1.RunnerConfig {
	pod := &steading.RunnerPod{RunnerImage: image, JobContainer: "job", Cache: &steading.RunnerCache{Size: resource.MustParse(size)}}
	pod.Template.Raw = []byte(`{"spec": {"containers": [{"name": "job", "image": "node"}]}}`)
	return v1alpha1.RunnerConfig{JobNamespace: "acme-ci", Pod: pod}
}

func TestOnlyANewSizeEmptiesTheCache(t *testing.T) {
	ctx, c := t.Context(), newCache()
	volume := &corev1.PersistentVolumeClaim{ObjectMeta: c.meta()}
	server := &appsv1.Deployment{ObjectMeta: c.meta()}
	ensure := func(size, image string) {
		t.Helper()
		if ready, err := c.Ensure(ctx, config(size, image)); ready || err != nil {
			t.Fatalf("without a pod it is ready: %t, %v", ready, err)
		}
		must(t, c.Client.Get(ctx, client.ObjectKeyFromObject(volume), volume))
	}
	ensure("1Gi", "runner:1")
	volume.Finalizers = []string{"kubernetes.io/pvc-protection"}
	must(t, c.Client.Update(ctx, volume))

	ensure("1024Mi", "runner:2")
	must(t, c.Client.Get(ctx, client.ObjectKeyFromObject(server), server))
	if image := server.Spec.Template.Spec.Containers[0].Image; image != "runner:2" || volume.DeletionTimestamp != nil {
		t.Errorf("the server runs %s, and its volume is deleted at %v", image, volume.DeletionTimestamp)
	}

	ensure("2Gi", "runner:2")
	if err := c.Client.Get(ctx, client.ObjectKeyFromObject(server), server); err == nil {
		t.Error("the server keeps the old volume from being deleted")
	}
	volume.Finalizers = nil
	must(t, c.Client.Update(ctx, volume))
	ensure("2Gi", "runner:2")
	if have := volume.Spec.Resources.Requests.Storage().String(); have != "2Gi" {
		t.Errorf("the volume has %s", have)
	}
}

func TestAForeignVolumeIsNeitherUsedNorDeleted(t *testing.T) {
	ctx, c := t.Context(), newCache()
	theirs := &corev1.PersistentVolumeClaim{ObjectMeta: c.meta()}
	must(t, c.Client.Create(ctx, theirs))
	if _, err := c.Ensure(ctx, config("1Gi", "runner:1")); err == nil || !strings.Contains(err.Error(), "is not this pool's cache") {
		t.Errorf("have %v", err)
	}
	must(t, c.Remove(ctx))
	must(t, c.Client.Get(ctx, client.ObjectKeyFromObject(theirs), theirs))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
