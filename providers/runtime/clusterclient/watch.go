package clusterclient

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// watched lists the kinds that are watched on every cluster. Secrets are excluded, because the provider may read only its own Secrets.
func watched() []client.Object {
	return []client.Object{
		&corev1.Namespace{}, &corev1.ResourceQuota{}, &corev1.LimitRange{}, &corev1.ServiceAccount{},
		&networkingv1.NetworkPolicy{}, &networkingv1.Ingress{}, &rbacv1.RoleBinding{},
		&corev1.Pod{}, &corev1.PersistentVolumeClaim{}, &appsv1.Deployment{}, &appsv1.ReplicaSet{}, &appsv1.StatefulSet{},
	}
}

// HTTPRoute returns the metadata-only object that is watched on clusters that serve the kind.
func HTTPRoute() client.Object {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(schema.GroupVersionKind{Group: "gateway.networking.k8s.io", Version: "v1", Kind: "HTTPRoute"})
	return m
}

// newCache creates a cluster's cache. It holds all Namespaces, because a namespace that Steading did not create may have an environment's
// name.
func newCache(cfg *rest.Config, mapper meta.RESTMapper, k *informerMemory) (cache.Cache, error) {
	environment, err := labels.NewRequirement(names.LabelEnvironment, selection.Exists, nil)
	if err != nil {
		return nil, err
	}
	ours := labels.NewSelector().Add(*environment)
	return cache.New(cfg, cache.Options{
		Scheme: scheme.Scheme, Mapper: mapper, DefaultTransform: slim, NewInformer: k.newInformer,
		DefaultLabelSelector: ours, ByObject: map[client.Object]cache.ByObject{&corev1.Namespace{}: {Label: labels.Everything()}},
		// Reads must not start informers: an informer without permission to watch would keep the cache from ever syncing.
		ReaderFailOnMissingInformer:  true,
		DefaultUnsafeDisableDeepCopy: ptr.To(false),
	})
}

// slim drops unused fields before an object is cached.
func slim(in any) (any, error) {
	obj, ok := in.(client.Object)
	if !ok {
		return in, nil
	}
	obj.SetManagedFields(nil)
	switch o := obj.(type) {
	case *corev1.Pod:
		o.Spec = corev1.PodSpec{NodeName: o.Spec.NodeName}
	case *appsv1.ReplicaSet:
		o.Spec.Template = corev1.PodTemplateSpec{}
	case *appsv1.Deployment:
		o.Spec.Template = corev1.PodTemplateSpec{}
	case *appsv1.StatefulSet:
		o.Spec.Template = corev1.PodTemplateSpec{}
	}
	return obj, nil
}

// watch runs the informers until ctx is done or a memory limit is exceeded.
func (c *Cluster) watch(ctx context.Context) {
	c.watched.Store(new(c.Mapper.clock.Now()))
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-c.exceeded:
			cancel()
		case <-ctx.Done():
		}
	}()
	defer closeIdle(c.anonymous.Transport)
	defer c.memory.giveBack()
	for _, obj := range watched() {
		c.inform(ctx, c.informers, obj)
	}
	go c.inform(ctx, c.informers, HTTPRoute())
	go c.watchGate(ctx)
	_ = c.informers.Start(ctx) // Start blocks until ctx is done.
}

// inform adds the event handler for a kind, retrying until the kind is discovered.
func (c *Cluster) inform(ctx context.Context, informers cache.Cache, obj client.Object) {
	for ctx.Err() == nil {
		i, err := informers.GetInformer(ctx, obj, cache.BlockUntilSynced(false))
		if err == nil {
			if _, err = i.AddEventHandler(c.handler()); err == nil {
				return
			}
		}
		select {
		case <-ctx.Done():
		case <-time.After(breakerPause):
		}
	}
}

func (c *Cluster) handler() toolscache.ResourceEventHandler {
	notify := func(in any) {
		if obj, ok := in.(client.Object); ok {
			c.dispatch(c.Name, obj)
		}
	}
	return toolscache.ResourceEventHandlerFuncs{
		AddFunc: func(in any) {
			c.memory.store(nil, in)
			notify(in)
		},
		UpdateFunc: func(before, after any) {
			c.memory.store(before, after)
			b, ok1 := before.(client.Object)
			a, ok2 := after.(client.Object)
			if ok1 && ok2 && b.GetResourceVersion() == a.GetResourceVersion() {
				return
			}
			notify(after)
		},
		DeleteFunc: func(in any) {
			if gone, ok := in.(toolscache.DeletedFinalStateUnknown); ok {
				in = gone.Obj
			}
			c.memory.store(in, nil)
			if gone, ok := in.(*corev1.Namespace); ok {
				c.tokens.drop(gone.Name)
			}
			notify(in)
		},
	}
}
