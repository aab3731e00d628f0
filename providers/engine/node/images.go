package node

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/imagename"
	"github.com/steading-dev/steading/providers/engine/pull"
)

const (
	// maxPulledImages limits the list in a node's status.
	maxPulledImages = 256
	// pruneTimeout leaves the reconcile enough time to write the node's status.
	pruneTimeout = 20 * time.Second
	// pruneRetry is the delay before a failed removal is repeated.
	pruneRetry = time.Minute
)

// pulledImages holds the pulls that are not yet in the status of their nodes.
type pulledImages struct {
	mu     sync.Mutex
	byNode map[string][]v1alpha1.PulledImage
}

// RecordPull records that an image was pulled onto a node. A Context's node removes such images when they are no longer used.
func (e *Engines) RecordPull(node string, image v1alpha1.PulledImage) {
	if len(image.ID) > maxID {
		return
	}
	defer e.recountLater(node) // Write the status soon, so that a restart of the provider does not lose the record.
	p := &e.pulled
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byNode == nil {
		p.byNode = map[string][]v1alpha1.PulledImage{}
	}
	if !slices.Contains(p.byNode[node], image) {
		p.byNode[node] = newest(append(p.byNode[node], image))
	}
}

// ContainerReplaced enqueues a Context's node, on which the previous container's image may now be unused.
func (e *Engines) ContainerReplaced(node string) { e.recountLater(node) }

// missingFrom returns a node's pulls that its stored status does not list, and forgets the others. A pull is therefore not lost if a
// status write fails.
func (p *pulledImages) missingFrom(n *v1alpha1.EngineNode) []v1alpha1.PulledImage {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.byNode[n.Name]) == 0 {
		return nil
	}
	p.byNode[n.Name] = slices.DeleteFunc(p.byNode[n.Name], func(i v1alpha1.PulledImage) bool { return slices.Contains(n.Status.AtProvider.PulledImages, i) })
	return slices.Clone(p.byNode[n.Name])
}

func (p *pulledImages) forget(node string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.byNode, node)
}

func newest(images []v1alpha1.PulledImage) []v1alpha1.PulledImage {
	return images[max(0, len(images)-maxPulledImages):]
}

// pruneImages removes the unused images that the provider has pulled onto a Context's machine, and adds new pulls to the node's status. A
// failure does not affect the environments, so it is only retried.
func (e *tenantNode) pruneImages(ctx context.Context, n *v1alpha1.EngineNode) {
	o, added := &n.Status.AtProvider, e.engines.pulled.missingFrom(n)
	if Reachable(n) && len(o.PulledImages) > 1 {
		if err := e.removeUnusedImages(ctx, n); err != nil {
			e.RequeueAfter(pruneRetry)
		}
	}
	if len(added) > 0 {
		o.PulledImages = newest(slices.Concat(o.PulledImages, added))
		e.RequeueAfter(recount)
	}
}

func (e *tenantNode) removeUnusedImages(ctx context.Context, n *v1alpha1.EngineNode) error {
	ctx, cancel := context.WithTimeout(ctx, pruneTimeout)
	defer cancel()
	on, err := e.engines.Of(ctx, n)
	if err != nil {
		return err
	}
	needed, err := e.engines.NeededImages(ctx, on, n.Name, nil)
	if err != nil {
		return err
	}
	n.Status.AtProvider.PulledImages, err = prune(ctx, on, n.Status.AtProvider.PulledImages, needed)
	return err
}

// NeededImages returns the IDs of the images that a node's Workloads name, and of the additional named images.
func (e *Engines) NeededImages(ctx context.Context, on engine.Images, node string, named []string) (map[string]bool, error) {
	for _, key := range e.Ledger.On(node) {
		w := &v1alpha1.Workload{}
		if err := e.client.Get(ctx, key, w); client.IgnoreNotFound(err) != nil {
			return nil, errors.Wrap(err, "cannot read the node's Workloads")
		}
		named = append(named, pull.ImagesOf(w)...)
	}
	slices.Sort(named)
	ids := map[string]bool{}
	for _, name := range slices.Compact(named) {
		image, err := on.Image(ctx, name)
		if err != nil && !errors.Is(err, engine.ErrNotFound) && !errors.Is(err, engine.ErrInvalid) {
			return nil, err
		}
		ids[image.ID] = true
	}
	return ids, nil
}

// prune removes the pulled images that are not needed, and returns the remaining ones, least recently used first. It keeps the most
// recently used of them, so that recreating an environment or reverting an update needs no download.
func prune(ctx context.Context, on engine.Images, pulled []v1alpha1.PulledImage, needed map[string]bool) ([]v1alpha1.PulledImage, error) {
	var unused, used []v1alpha1.PulledImage
	for _, p := range pulled {
		if needed[p.ID] {
			used = append(used, p)
		} else {
			unused = append(unused, p)
		}
	}
	if len(unused) <= 1 {
		return slices.Concat(unused, used), nil
	}
	all, err := on.ListImages(ctx)
	if err != nil {
		return pulled, err
	}
	var left []v1alpha1.PulledImage
	last := len(unused) - 1
	for _, p := range unused[:last] {
		switch failure := removePulled(ctx, on, all, p); {
		case failure == nil, errors.Is(failure, engine.ErrNotFound):
		case errors.Is(failure, engine.ErrConflict): // A container that is being replaced, or one of the machine's owner, uses it.
			left = append(left, p)
		default:
			left = append(left, p)
			err = failure
		}
	}
	return slices.Concat(left, unused[last:], used), err
}

// removePulled removes only the name that the provider pulled, so that an image stays if the machine's owner has given it another name.
func removePulled(ctx context.Context, on engine.Images, all []engine.Image, p v1alpha1.PulledImage) error {
	i := slices.IndexFunc(all, func(image engine.Image) bool { return image.ID == p.ID })
	name, err := imagename.Parse(p.Name)
	switch {
	case i < 0:
		return nil
	case len(all[i].Names) == 0: // The image was pulled by its digest, or its tag has moved.
		return on.RemoveImage(ctx, p.ID)
	case err == nil && slices.Contains(all[i].Names, name.String()):
		return on.RemoveImage(ctx, name.String())
	default:
		return nil
	}
}
