// Package pull pulls images to nodes. Pulls run in the background, because a large image takes longer than a reconcile may.
package pull

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

const (
	timeout = 30 * time.Minute
	// retryDelay is the delay before a failed pull is retried.
	retryDelay = time.Minute
)

// ErrInProgress means that the node is still pulling.
var ErrInProgress = errors.New("the node is pulling image")

// A Request identifies a pull of an image to a node. Requests of different objects are tracked separately, because each object has its own
// logins.
type Request struct {
	For         client.ObjectKey
	Node, Image string
	// Refresh, if set, pulls the image even if the node has it, so that the node gets the tag's current image. Requests with the same
	// value share one pull.
	Refresh string
}

// Pulls runs and tracks the image pulls of one controller.
type Pulls struct {
	// Pulled, if set, is called after a pull has given a node an image that the node did not have under that name.
	Pulled func(node string, image v1alpha1.PulledImage)

	enqueue func(client.ObjectKey)
	recent  sync.Map // outcomes by Request
	slots   slots
}

// New returns a Pulls that calls enqueue for an object when the object's pull finishes, and again when a failed pull may be retried.
func New(enqueue func(client.ObjectKey)) *Pulls { return &Pulls{enqueue: enqueue} }

// An outcome is the result of a recent pull, or ErrInProgress.
type outcome struct{ err error }

// Ensure returns nil if the node has the image. Otherwise it returns [ErrInProgress], or the error of the last pull. If a refresh fails,
// the node keeps its image, and Ensure returns nil. An image that did not come from a registry is never refreshed.
func (p *Pulls) Ensure(ctx context.Context, on engine.Images, r Request, logins func() (engine.Logins, error)) error {
	have, err := on.Image(ctx, r.Image)
	present := err == nil
	if !errors.Is(err, engine.ErrNotFound) && (!present || r.Refresh == "" || len(have.Digests) == 0) {
		return err
	}
	stored, _ := p.recent.Load(r)
	switch last, known := stored.(outcome); {
	case known && present && !errors.Is(last.err, ErrInProgress):
		return nil
	case last.err != nil:
		return last.err
	}
	var before string
	if present {
		before = have.ID
	}
	with, err := logins()
	if err != nil {
		return err
	}
	err = fmt.Errorf("%w %s", ErrInProgress, r.Image)
	if p.slots.take(r) {
		p.recent.Store(r, outcome{err})
		go p.fetch(context.WithoutCancel(ctx), on, r, with, before)
	}
	return err
}

// fetch pulls an image. before is the ID of the image that the name referred to on the node, if any.
func (p *Pulls) fetch(ctx context.Context, on engine.Images, r Request, logins engine.Logins, before string) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var image engine.Image
	err := withEachLogin(ctx, on, r.Image, logins)
	if err == nil {
		image, err = on.Image(ctx, r.Image) // Verify, to avoid a busy loop if the node falsely reports success.
	}
	if err == nil && image.ID != before && p.Pulled != nil {
		p.Pulled(r.Node, v1alpha1.PulledImage{Name: r.Image, ID: image.ID})
	}
	for key := range p.slots.release(r.Node) {
		p.enqueue(key)
	}
	if err == nil && r.Refresh == "" {
		p.recent.Delete(r)
		p.enqueue(r.For)
		return
	}
	// Remember the outcome, so that the next reconciles do not repeat the pull.
	p.recent.Store(r, outcome{err})
	p.enqueue(r.For)
	time.Sleep(retryDelay)
	p.recent.Delete(r)
	if err != nil {
		p.enqueue(r.For)
	}
}

// ImagesOf returns the images that a workload needs.
func ImagesOf(w *v1alpha1.Workload) []string {
	images := []string{ImageOf(w)}
	for _, f := range w.Spec.ForProvider.Files {
		if f.FromImage != nil {
			images = append(images, f.FromImage.Image)
		}
	}
	return images
}

// ImageOf returns the image of a workload's container, with its digest once that is pinned.
func ImageOf(w *v1alpha1.Workload) string {
	if pinned := w.Status.AtProvider.PinnedImage; strings.HasPrefix(pinned, w.Spec.ForProvider.Image+"@") {
		return pinned
	}
	return w.Spec.ForProvider.Image
}
