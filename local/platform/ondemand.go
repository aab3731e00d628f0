package platform

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/builderimage"
)

// demandInterval is how often the platform polls for the first builder. It also limits how often progress is written to the Tenants.
const demandInterval = 3 * time.Second

// onDemand prepares the builder image once the first builder Environment exists. Until the image is ready, it reports the progress in an
// annotation on all Tenants.
type onDemand struct {
	client  client.Client
	prepare func(ctx context.Context, progress func(string)) error
	cancel  context.CancelFunc
	running sync.WaitGroup

	// publishing keeps an older state from being written after a newer one.
	publishing sync.Mutex

	mu sync.Mutex // protects the fields below
	// pending is nil once the image exists.
	pending *builderimage.Pending
	started bool
}

// startOnDemand starts an onDemand. It polls until the image exists and the annotation is removed from every Tenant, or until stop is
// called.
func startOnDemand(ctx context.Context, c client.Client, interval time.Duration, prepare func(context.Context, func(string)) error) *onDemand {
	d := &onDemand{client: c, prepare: prepare, pending: &builderimage.Pending{}}
	ctx, d.cancel = context.WithCancel(ctx)
	d.running.Go(func() {
		// Ignore the error: polling fails only after stop is called.
		_ = wait.PollUntilContextCancel(ctx, interval, false, func(ctx context.Context) (bool, error) {
			d.startIfNeeded(ctx)
			exists := d.state() == nil
			return d.publish(ctx) == nil && exists, nil
		})
	})
	return d
}

func (d *onDemand) stop() {
	d.cancel()
	d.running.Wait()
}

// retry allows another attempt after a failure.
func (d *onDemand) retry() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.pending != nil && d.pending.Error != "" {
		d.pending = &builderimage.Pending{}
		d.started = false
	}
}

func (d *onDemand) state() *builderimage.Pending {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.pending
}

func (d *onDemand) setState(p *builderimage.Pending) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.pending = p
}

func (d *onDemand) startIfNeeded(ctx context.Context) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.started || !d.hasBuilder(ctx) {
		return
	}
	d.started = true
	d.running.Go(func() {
		if err := d.prepare(ctx, func(line string) { d.setState(&builderimage.Pending{Progress: line}) }); err != nil {
			d.setState(&builderimage.Pending{Error: err.Error()})
			return
		}
		d.setState(nil)
	})
}

// hasBuilder reports whether any Environment is a builder. It returns false if the API server does not respond, and the next poll tries
// again.
func (d *onDemand) hasBuilder(ctx context.Context) bool {
	all, _ := d.list(ctx, steading.EnvironmentKind, metav1.NamespaceAll)
	return slices.ContainsFunc(all, func(e unstructured.Unstructured) bool {
		_, found, _ := unstructured.NestedFieldNoCopy(e.Object, "spec", "builder")
		return found
	})
}

// publish writes the current state to each Tenant whose annotation differs.
func (d *onDemand) publish(ctx context.Context) error {
	d.publishing.Lock()
	defer d.publishing.Unlock()
	var value *string // Nil removes the annotation.
	if state := d.state(); state != nil {
		text, err := json.Marshal(state)
		if err != nil {
			return err
		}
		value = new(string(text))
	}
	patch, err := json.Marshal(map[string]map[string]map[string]*string{"metadata": {"annotations": {builderimage.Annotation: value}}})
	if err != nil {
		return err
	}
	tenants, err := d.list(ctx, steading.TenantKind, names.SystemNamespace)
	for _, t := range tenants {
		if has, ok := t.GetAnnotations()[builderimage.Annotation]; ok != (value != nil) || ok && has != *value {
			err = errors.Join(err, client.IgnoreNotFound(d.client.Patch(ctx, &t, client.RawPatch(types.MergePatchType, patch))))
		}
	}
	return err
}

func (d *onDemand) list(ctx context.Context, kind, namespace string) ([]unstructured.Unstructured, error) {
	all := &unstructured.UnstructuredList{}
	all.SetGroupVersionKind(steading.GroupVersion.WithKind(kind + "List"))
	err := d.client.List(ctx, all, client.InNamespace(namespace))
	return all.Items, err
}
