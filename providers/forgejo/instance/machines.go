package instance

import (
	"context"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/metadata/metadatainformer"
	"k8s.io/client-go/tools/cache"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
	"github.com/steading-dev/steading/providers/internal/framework"
)

var definitionsResource = schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}

// machines watches the metadata of runners' Workloads, VirtualMachines and VirtualMachineInstances while their CRDs exist.
// KubeVirt and provider-engine may be installed after the provider starts.
type machines struct {
	client  metadata.Interface
	trigger framework.Trigger

	mu      sync.Mutex
	watches map[schema.GroupVersionResource]context.CancelFunc
}

func newMachines(c metadata.Interface) *machines {
	return &machines{client: c, watches: map[schema.GroupVersionResource]context.CancelFunc{}}
}

// Start watches until ctx is done.
func (m *machines) Start(ctx context.Context) error {
	resources := []schema.GroupVersionResource{runnerobjects.Workload.GroupVersion().WithResource("workloads")}
	for _, r := range runnerobjects.MachineResources {
		resources = append(resources, runnerobjects.VirtualMachine.GroupVersion().WithResource(r))
	}
	for _, resource := range resources {
		definition := resource.GroupResource().String()
		only := func(o *metav1.ListOptions) {
			o.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, definition).String()
		}
		informer := metadatainformer.NewFilteredMetadataInformer(m.client, definitionsResource, metav1.NamespaceAll, 0, cache.Indexers{}, only).Informer()
		_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc:    func(any) { m.begin(ctx, resource) },
			DeleteFunc: func(any) { m.end(resource) },
		})
		if err != nil {
			return errors.Wrapf(err, "cannot watch for the CustomResourceDefinition %s", definition)
		}
		go informer.RunWithContext(ctx)
	}
	<-ctx.Done()
	return nil
}

// begin starts watching a resource whose CRD has appeared.
func (m *machines) begin(ctx context.Context, resource schema.GroupVersionResource) {
	ours := func(o *metav1.ListOptions) {
		o.LabelSelector = labels.SelectorFromSet(labels.Set{names.LabelManagedBy: names.ManagedBy}).String()
	}
	informer := metadatainformer.NewFilteredMetadataInformer(m.client, resource, metav1.NamespaceAll, 0, cache.Indexers{}, ours).Informer()
	// Ignore the error: AddEventHandler fails only on a stopped informer.
	_, _ = informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    m.enqueue,
		UpdateFunc: func(_, now any) { m.enqueue(now) },
		DeleteFunc: m.enqueue,
	})
	m.end(resource)
	ctx, cancel := context.WithCancel(ctx)
	m.mu.Lock()
	m.watches[resource] = cancel
	m.mu.Unlock()
	go informer.RunWithContext(ctx)
}

// end stops watching a resource.
func (m *machines) end(resource schema.GroupVersionResource) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if cancel := m.watches[resource]; cancel != nil {
		cancel()
		delete(m.watches, resource)
	}
}

// enqueue enqueues the RunnerInstance that an object belongs to.
func (m *machines) enqueue(obj any) {
	if gone, ok := obj.(cache.DeletedFinalStateUnknown); ok {
		obj = gone.Obj
	}
	if o, ok := obj.(metav1.Object); ok {
		m.trigger.Enqueue(o.GetLabels()[names.LabelRunner])
	}
}
