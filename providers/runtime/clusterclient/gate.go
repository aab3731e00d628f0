package clusterclient

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// GateTable returns the metadata-only object that identifies ConfigMaps for the watch on the gate's namespace.
func GateTable() client.Object {
	return &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: corev1.SchemeGroupVersion.String(), Kind: "ConfigMap"}}
}

// GateDeployment returns the metadata-only object by which the gate's Deployment is watched.
func GateDeployment() client.Object {
	return &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: appsv1.SchemeGroupVersion.String(), Kind: "Deployment"}}
}

// newGateCache creates the cache of the gate's namespace. This cache is separate from the main cache, so that missing permissions in that
// namespace do not break the main cache.
func newGateCache(cfg *rest.Config, mapper meta.RESTMapper, k *informerMemory) (cache.Cache, error) {
	return cache.New(cfg, cache.Options{
		Scheme: scheme.Scheme, Mapper: mapper, DefaultTransform: slim, NewInformer: k.newInformer,
		DefaultNamespaces: map[string]cache.Config{names.GateNamespace: {}},
	})
}

// WatchGate starts to send subscribers the events of [GateTable] and [GateDeployment]. Further calls do nothing.
func (c *Cluster) WatchGate() { c.wantGate() }

// watchGate runs the gate's informers from the first call of WatchGate until ctx is done.
func (c *Cluster) watchGate(ctx context.Context) {
	select {
	case <-ctx.Done():
		return
	case <-c.gateWanted:
	}
	c.inform(ctx, c.gate, GateTable())
	c.inform(ctx, c.gate, GateDeployment())
	_ = c.gate.Start(ctx) // Start blocks until ctx is done.
}
