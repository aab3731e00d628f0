package access

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/relay"
)

const (
	pushTimeout = 30 * time.Minute
	// pushesAtOnce is the maximum number of concurrent image pushes for one tenant.
	pushesAtOnce = 4
	// imageRetryDelay is the delay before an image request is retried if its status could not be written.
	imageRetryDelay = 10 * time.Second
)

// lifetimeOf returns how long a request is retained before it is deleted. For a push, this includes pushTimeout.
func lifetimeOf(q *v1alpha1.AccessRequest) time.Duration {
	if isPush(q) {
		return pushTimeout + relay.RequestTTL
	}
	return relay.RequestTTL
}

func isPush(q *v1alpha1.AccessRequest) bool { return q.Spec.Image != nil && q.Spec.Image.Digest != "" }

// pushes tracks image requests. They are handled outside the controller's workers, since a push can take minutes.
type pushes struct {
	mu sync.Mutex
	// begun holds each started request until the AccessRequest is deleted. This prevents a second start while the cache still shows the
	// request as unanswered.
	begun map[types.NamespacedName]startedPush
	// turns holds a semaphore for each namespace, which limits its concurrent pushes to pushesAtOnce.
	turns map[string]chan struct{}
}

type startedPush struct {
	uid    types.UID
	cancel context.CancelFunc
}

// answerImage answers a request in the background, unless the request has already been started.
func (r *reconciler) answerImage(ctx context.Context, q *v1alpha1.AccessRequest) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	turn, first := r.pushes.begin(q, cancel)
	if !first {
		cancel()
		return
	}
	go func() {
		defer cancel()
		var err error
		q.Status.Image, err = r.imageWithSemaphore(ctx, q, turn)
		if err != nil {
			q.Status.Refusal = fmt.Sprintf("%.1000s", err)
		}
		if r.client.Status().Update(ctx, q) != nil {
			r.pushes.end(client.ObjectKeyFromObject(q))
		}
	}()
}

func (r *reconciler) imageWithSemaphore(ctx context.Context, q *v1alpha1.AccessRequest, turn chan struct{}) (*v1alpha1.BuiltImage, error) {
	ctx, cancel := context.WithTimeout(ctx, pushTimeout)
	defer cancel()
	if isPush(q) {
		select {
		case turn <- struct{}{}:
			defer func() { <-turn }()
		case <-ctx.Done():
			return nil, fmt.Errorf("timed out after %s waiting for the tenant's other pushes: run kubectl steading up again", pushTimeout)
		}
	}
	return r.image(ctx, q)
}

// begin records a request as started, and returns the semaphore of its namespace. If the request was already started, first is false.
func (p *pushes) begin(q *v1alpha1.AccessRequest, cancel context.CancelFunc) (turn chan struct{}, first bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.begun == nil {
		p.begun = map[types.NamespacedName]startedPush{}
		p.turns = map[string]chan struct{}{}
	}
	key := client.ObjectKeyFromObject(q)
	if earlier, found := p.begun[key]; found && earlier.uid == q.UID {
		return nil, false
	}
	p.begun[key] = startedPush{q.UID, cancel}
	if p.turns[q.Namespace] == nil {
		p.turns[q.Namespace] = make(chan struct{}, pushesAtOnce)
	}
	return p.turns[q.Namespace], true
}

// end stops tracking a request, and cancels its push.
func (p *pushes) end(key types.NamespacedName) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if b, found := p.begun[key]; found {
		b.cancel()
		delete(p.begun, key)
	}
}
