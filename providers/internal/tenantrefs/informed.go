// Package tenantrefs lets a provider read and watch the objects that a claim refers to in its tenant's namespace. The provider
// binds itself to a role there only while the claim refers to something.
package tenantrefs

import (
	"context"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/metadata/metadatainformer"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Resources that claims refer to.
var (
	Secrets    = schema.GroupVersionResource{Version: "v1", Resource: "secrets"}
	ConfigMaps = schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}
)

// A Subject is a tenant's object that a managed resource depends on.
type Subject struct {
	Resource schema.GroupVersionResource
	Key      client.ObjectKey
}

// Watches enqueues a managed resource when an object that its claim refers to changes. Each object is watched by name and as metadata only,
// so the provider does not cache a namespace's Secrets. Add Watches to the manager, which stops the watches at shutdown.
type Watches struct {
	client  metadata.Interface
	enqueue func(name string)

	mu     sync.Mutex
	ended  bool
	byName map[string]map[Subject]context.CancelFunc
}

// NewWatches returns an empty set of watches. The callback enqueues a managed resource by name.
func NewWatches(c metadata.Interface, enqueue func(name string)) *Watches {
	return &Watches{client: c, enqueue: enqueue, byName: map[string]map[Subject]context.CancelFunc{}}
}

// Empty reports whether nothing is watched.
func (w *Watches) Empty() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.byName) == 0
}

// Of sets the subjects that are watched for a managed resource, and stops its other watches.
func (w *Watches) Of(ctx context.Context, name string, subjects ...Subject) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.ended {
		return
	}
	have := w.byName[name]
	want := make(map[Subject]context.CancelFunc, len(subjects))
	for _, s := range subjects {
		if want[s] != nil {
			continue // The claim refers to two keys of one object.
		}
		if cancel, ok := have[s]; ok {
			want[s] = cancel
			continue
		}
		want[s] = w.start(ctx, name, s)
	}
	for s, cancel := range have {
		if want[s] == nil {
			cancel()
		}
	}
	w.byName[name] = want
	if len(want) == 0 {
		delete(w.byName, name)
	}
}

// start starts a watch, which outlives the reconcile that requests it.
func (w *Watches) start(ctx context.Context, name string, s Subject) context.CancelFunc {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	only := func(o *metav1.ListOptions) {
		o.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, s.Key.Name).String()
	}
	informer := metadatainformer.NewFilteredMetadataInformer(w.client, s.Resource, s.Key.Namespace, 0, cache.Indexers{}, only).Informer()
	enqueue := func() { w.enqueue(name) }
	// Ignore the error: AddEventHandler fails only on a stopped informer.
	_, _ = informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(any) { enqueue() },
		UpdateFunc: func(any, any) { enqueue() },
		DeleteFunc: func(any) { enqueue() },
	})
	go informer.RunWithContext(ctx)
	return cancel
}

// Start blocks until ctx is done, and then stops the watches.
func (w *Watches) Start(ctx context.Context) error {
	<-ctx.Done()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ended = true
	for _, of := range w.byName {
		for _, cancel := range of {
			cancel()
		}
	}
	return nil
}
