package edge

import (
	"context"
	"strings"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// definitions maps the CRD names of external-dns and cert-manager to their kinds.
var definitions = map[string]schema.GroupVersionKind{
	"dnsendpoints.externaldns.k8s.io":     dnsEndpointKind,
	"certificates.cert-manager.io":        certificateKind,
	"certificaterequests.cert-manager.io": requestKind,
	"challenges.acme.cert-manager.io":     challengeKind,
}

var definitionKind = schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}

// crdRetryInterval is the retry interval for watching a kind whose CRD is new.
const crdRetryInterval = time.Second

// addons watches the CRDs of external-dns and cert-manager. While a CRD exists, it also watches the objects of that kind in steading-edge.
// Both addons are optional, and can be installed later without restarting the provider.
type addons struct {
	log logging.Logger
	// definitions caches the metadata of CRDs.
	definitions cache.Cache
	// objects caches namespace steading-edge.
	objects cache.Cache

	mu          sync.Mutex
	watched     map[schema.GroupVersionKind]context.CancelFunc
	subscribers []func(obj client.Object)
}

// newAddons creates the watches of the addons, and adds them to the manager.
func newAddons(mgr manager.Manager, o framework.Options) (*addons, error) {
	mine := labels.SelectorFromSet(labels.Set{names.LabelManagedBy: names.ManagedBy})
	secret := &metav1.PartialObjectMetadata{}
	secret.SetGroupVersionKind(secretKind)
	objects, err := cache.New(mgr.GetConfig(), cache.Options{
		Scheme:            mgr.GetScheme(),
		Mapper:            mgr.GetRESTMapper(),
		DefaultNamespaces: map[string]cache.Config{names.EdgeNamespace: {}},
		ByObject:          map[client.Object]cache.ByObject{secret: {Label: mine}},
		DefaultTransform:  cache.TransformStripManagedFields(),
	})
	if err != nil {
		return nil, errors.Wrap(err, "cannot create the cache for namespace "+names.EdgeNamespace)
	}
	addonWatch := &addons{
		log: o.Log.WithValues("controller", "operators"), definitions: mgr.GetCache(), objects: objects,
		watched: map[schema.GroupVersionKind]context.CancelFunc{},
	}
	return addonWatch, errors.Wrap(mgr.Add(addonWatch), "cannot add the watch for external-dns and cert-manager")
}

// Installed reports whether the kind's CRD exists on the control plane.
func (a *addons) Installed(ctx context.Context, kind schema.GroupVersionKind) (bool, error) {
	for name, k := range definitions {
		if k != kind {
			continue
		}
		d := newMetadata(definitionKind)
		err := a.definitions.Get(ctx, client.ObjectKey{Name: name}, d)
		if kerrors.IsNotFound(err) {
			return false, nil
		}
		return err == nil && d.GetDeletionTimestamp() == nil, errors.Wrapf(err, "cannot look up the CRD of kind %s", kind.Kind)
	}
	return false, nil
}

func newMetadata(kind schema.GroupVersionKind) *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(kind)
	return m
}

// NeedLeaderElection returns true, because only the leader reconciles.
func (a *addons) NeedLeaderElection() bool { return true }

// Start watches until ctx is done.
func (a *addons) Start(ctx context.Context) error {
	informer, err := a.definitions.GetInformer(ctx, newMetadata(definitionKind), cache.BlockUntilSynced(false))
	if err != nil {
		return errors.Wrap(err, "cannot watch for the CRDs of external-dns and cert-manager")
	}
	_, err = informer.AddEventHandler(eventHandler(func(obj client.Object, gone bool) {
		if kind, ok := definitions[obj.GetName()]; ok {
			a.defined(ctx, kind, !gone && obj.GetDeletionTimestamp() == nil)
			a.notify(obj)
		}
	}))
	if err != nil {
		return errors.Wrap(err, "cannot watch for the CRDs of external-dns and cert-manager")
	}
	go a.watch(ctx, newMetadata(secretKind))
	return a.objects.Start(ctx)
}

// defined starts or stops the watch of a kind's objects when its CRD appears or disappears.
func (a *addons) defined(ctx context.Context, kind schema.GroupVersionKind, there bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	cancel, watched := a.watched[kind]
	switch {
	case there && !watched:
		ctx, cancel := context.WithCancel(ctx)
		a.watched[kind] = cancel
		go a.watch(ctx, observable(kind))
	case !there && watched:
		cancel()
		delete(a.watched, kind)
	}
}

// observable returns the object to watch for a kind. Metadata is enough, except for cert-manager's Challenges, whose domain is only in
// their spec.
func observable(kind schema.GroupVersionKind) client.Object {
	if kind == challengeKind {
		u := &unstructured.Unstructured{}
		u.SetGroupVersionKind(kind)
		return u
	}
	return newMetadata(kind)
}

// watch watches a kind until ctx is done. It retries, because a new CRD is not served immediately.
func (a *addons) watch(ctx context.Context, obj client.Object) {
	for ctx.Err() == nil {
		informer, err := a.objects.GetInformer(ctx, obj, cache.BlockUntilSynced(false))
		if err == nil {
			_, err = informer.AddEventHandler(eventHandler(func(obj client.Object, _ bool) { a.notify(obj) }))
		}
		if err == nil {
			break
		}
		if !apimeta.IsNoMatchError(err) {
			a.log.Info("Cannot watch the objects of external-dns or cert-manager", "kind", obj.GetObjectKind().GroupVersionKind().Kind, "error", err)
		}
		select {
		case <-ctx.Done():
		case <-time.After(crdRetryInterval):
		}
	}
	<-ctx.Done()
	_ = a.objects.RemoveInformer(context.WithoutCancel(ctx), obj) // Ignore the error: the informer may never have started.
}

// Subscribe returns a source for the events of the watched CRDs and objects. For each event, it enqueues the requests that the given
// function returns.
func (a *addons) Subscribe(mapped func(ctx context.Context, obj client.Object) []reconcile.Request) source.Source {
	return source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		a.mu.Lock()
		defer a.mu.Unlock()
		a.subscribers = append(a.subscribers, func(obj client.Object) {
			for _, r := range mapped(ctx, obj) {
				queue.Add(r)
			}
		})
		return nil
	})
}

func (a *addons) notify(obj client.Object) {
	a.mu.Lock()
	subscribers := a.subscribers
	a.mu.Unlock()
	for _, s := range subscribers {
		s(obj)
	}
}

// environmentOf returns the name of the Edge that an object in steading-edge belongs to. It returns false for a CRD, which concerns
// all Edges.
func environmentOf(obj client.Object) (string, bool) {
	if _, ok := definitions[obj.GetName()]; ok && obj.GetNamespace() == "" {
		return "", false
	}
	if u, ok := obj.(*unstructured.Unstructured); ok {
		first, _, _ := strings.Cut(challengedDomain(u), ".")
		return first, true
	}
	l := obj.GetLabels()
	return names.Environment(l[names.LabelTenant], l[names.LabelEnvironment]), true
}

// eventHandler adapts a callback to an informer's event handler, skipping resyncs.
func eventHandler(report func(obj client.Object, gone bool)) toolscache.ResourceEventHandler {
	return toolscache.ResourceEventHandlerFuncs{
		AddFunc: func(in any) {
			if obj, ok := in.(client.Object); ok {
				report(obj, false)
			}
		},
		UpdateFunc: func(before, after any) {
			b, ok1 := before.(client.Object)
			a, ok2 := after.(client.Object)
			if ok1 && ok2 && a.GetResourceVersion() != b.GetResourceVersion() {
				report(a, false)
			}
		},
		DeleteFunc: func(in any) {
			if gone, ok := in.(toolscache.DeletedFinalStateUnknown); ok {
				in = gone.Obj
			}
			if obj, ok := in.(client.Object); ok {
				report(obj, true)
			}
		},
	}
}
