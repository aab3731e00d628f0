package framework

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
)

// A State describes how the external resource compares with its managed resource.
type State int

const (
	// Unknown means that the state cannot be determined yet. Observe also returns it with an error.
	Unknown State = iota
	// Missing means that the external resource does not exist.
	Missing
	// Differs means that the external resource exists, and Apply has work to do.
	Differs
	// Current means that the external resource exists, and Apply has nothing to do now.
	Current
)

// CurrentIf returns [Current] if ok, else [Differs].
func CurrentIf(ok bool) State {
	if ok {
		return Current
	}
	return Differs
}

// An External manages the external resource of one managed resource. It lasts for one reconcile, so Observe can store its findings in
// fields for Apply and Delete. An implementation embeds [Requeue].
type External[T resource.ModernManaged] interface {
	// Observe compares the external resource with mg, and records its observations in mg's status.
	Observe(ctx context.Context, mg T) (State, error)
	// Apply creates what is missing and changes what differs.
	Apply(ctx context.Context, mg T) error
	// Delete takes the next step of a deletion. It is called until Observe returns [Missing].
	Delete(ctx context.Context, mg T) error
	// Delay returns the time until the next reconcile, or zero for the default.
	Delay() time.Duration
	// Silent reports whether this reconcile's changes to the status are discarded. See [Requeue.StaySilent].
	Silent() bool
}

// Requeue lets an [External] choose the time of the next reconcile.
type Requeue struct {
	delay  time.Duration
	silent bool
}

// RequeueAfter requests the next reconcile after d. The last call wins. A failed reconcile is retried with the usual backoff.
func (r *Requeue) RequeueAfter(d time.Duration) { r.delay = d }

// RequeueNow requests the next reconcile immediately.
func (r *Requeue) RequeueNow() { r.delay = time.Millisecond }

// Delay returns the last requested delay.
func (r *Requeue) Delay() time.Duration { return r.delay }

// StaySilent discards this reconcile's changes to the status, unless the reconcile fails or recovers from a failure. This avoids a status
// write, which would trigger a reconcile of the composite and take tokens from Crossplane's circuit breaker for that composite. Readers can
// use [Behind] to detect that the spec is still being applied.
func (r *Requeue) StaySilent() { r.silent = true }

// Silent reports whether StaySilent was called.
func (r *Requeue) Silent() bool { return r.silent }

// Managed is the controller of a kind of managed resource.
type Managed[T resource.ModernManaged] struct {
	// Claim returns the claim that an object serves, with an empty name if it serves none. It is nil if the kind serves no claims.
	Claim func(T) Claim
	// Connect returns a new External for one reconcile.
	Connect func(ctx context.Context, mg T) (External[T], error)
	// Watches enqueue objects when their dependencies change.
	Watches []source.Source
	// Share returns the name of an object's group. Objects that can become slow together, such as those on one tenant's clusters, should be
	// in the same group. A group gets at most a third of the controller's workers. There is no limit if Share is nil or returns an empty
	// name.
	Share func(T) string
	// Spared reports whether a deleted object must keep working for now. The External then sees the object as not deleted. If Spared is
	// nil, no object is spared.
	Spared func(context.Context, T) (bool, error)
}

// Setup adds the controller to the manager.
func (m Managed[T]) Setup(mgr manager.Manager, o Options) error {
	c := mgr.GetClient()
	watches := slices.Clone(m.Watches)
	if m.Claim != nil {
		serves := func(mg T, claim client.Object) bool { return m.Claim(mg).key() == client.ObjectKeyFromObject(claim) }
		watches = append(watches, Watch(mgr, Metadata(m.Claim(empty[T]()).gvk()), Matching(c, serves), Changed(operatorDecided)))
	}
	name := "managed/" + strings.ToLower(kindOf(c, empty[T]()).Kind)
	return Controller[T]{Name: name, Claim: m.Claim, Watches: watches, Reconciler: m.Reconciler(c, o)}.Setup(mgr, o)
}

// operatorDecided reports whether a claim's adopt-from or abandon annotation has changed.
func operatorDecided(before, now client.Object) bool {
	a, b := before.GetAnnotations(), now.GetAnnotations()
	return a[names.AnnotationAdoptFrom] != b[names.AnnotationAdoptFrom] || a[names.AnnotationAbandon] != b[names.AnnotationAbandon]
}
