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
}

// Pulls runs and tracks the image pulls of one controller.
type Pulls struct {
	enqueue func(client.ObjectKey)
	recent  sync.Map // errors by Request
	slots   slots
}

// New returns a Pulls that calls enqueue for an object when the object's pull finishes, and again when a failed pull may be retried.
func New(enqueue func(client.ObjectKey)) *Pulls { return &Pulls{enqueue: enqueue} }

// Ensure returns nil if the node has the image. Otherwise it returns [ErrInProgress], or the error of the last pull.
func (p *Pulls) Ensure(ctx context.Context, on engine.Images, r Request, logins func() (engine.Logins, error)) error {
	if _, err := on.Image(ctx, r.Image); !errors.Is(err, engine.ErrNotFound) {
		return err
	}
	last, _ := p.recent.Load(r)
	if err, ok := last.(error); ok {
		return err
	}
	with, err := logins()
	if err != nil {
		return err
	}
	err = fmt.Errorf("%w %s", ErrInProgress, r.Image)
	if p.slots.take(r) {
		p.recent.Store(r, err)
		go p.fetch(context.WithoutCancel(ctx), on, r, with)
	}
	return err
}

func (p *Pulls) fetch(ctx context.Context, on engine.Images, r Request, logins engine.Logins) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := withEachLogin(ctx, on, r.Image, logins)
	if err == nil {
		_, err = on.Image(ctx, r.Image) // Verify, to avoid a busy loop if the node falsely reports success.
	}
	for key := range p.slots.release(r.Node) {
		p.enqueue(key)
	}
	if err != nil {
		p.recent.Store(r, err)
		p.enqueue(r.For)
		time.Sleep(retryDelay)
	}
	p.recent.Delete(r)
	p.enqueue(r.For)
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
