package kit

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

// A State is how the outside world compares with a managed resource.
type State int

const (
	// Unknown means that the state cannot be determined yet. Observe also returns it with an error.
	Unknown State = iota
	// Missing means that nothing exists outside.
	Missing
	// Differs means that something exists, and Apply has work to do.
	Differs
	// Current means that something exists, and Apply has nothing to do now.
	Current
)

// CurrentIf returns [Current] if ok, else [Differs].
func CurrentIf(ok bool) State {
	if ok {
		return Current
	}
	return Differs
}

// An External is the outside world of one managed resource during one reconcile, so Observe can leave its findings in fields
// for Apply and Delete. An implementation embeds [Requeue].
type External[T resource.ModernManaged] interface {
	// Observe compares the outside world with mg, and notes what it sees in mg's status.
	Observe(ctx context.Context, mg T) (State, error)
	// Apply creates what is missing and changes what differs.
	Apply(ctx context.Context, mg T) error
	// Delete takes the next step of a deletion. It is called until Observe returns [Missing].
	Delete(ctx context.Context, mg T) error
	// Delay is the time until the next reconcile, or zero for the default.
	Delay() time.Duration
	// Silent reports whether the status stays as it was before this reconcile.
	Silent() bool
}

// Requeue lets an [External] choose the time of the next reconcile.
type Requeue struct {
	delay  time.Duration
	silent bool
}

// RequeueAfter asks for the next reconcile in d. The last call counts. A failed reconcile is retried with the usual backoff.
func (r *Requeue) RequeueAfter(d time.Duration) { r.delay = d }

// RequeueNow asks for the next reconcile at once.
func (r *Requeue) RequeueNow() { r.delay = time.Millisecond }

// Delay returns what was asked for last.
func (r *Requeue) Delay() time.Duration { return r.delay }

// StaySilent drops what this reconcile does to the status, unless it fails or ends a failure. Each write of a status reconciles the
// composite, and takes tokens from its circuit breaker. Readers tell by [Behind] that the spec is still being worked on.
func (r *Requeue) StaySilent() { r.silent = true }

// Silent reports whether StaySilent was called.
func (r *Requeue) Silent() bool { return r.silent }

// Managed is the controller of a kind of managed resource.
type Managed[T resource.ModernManaged] struct {
	// Claim returns the claim that an object serves, without a name if it serves none. Nil: the kind serves no claims.
	Claim func(T) Claim
	// Connect returns a new External for one reconcile.
	Connect func(ctx context.Context, mg T) (External[T], error)
	// Watches enqueue objects when something changes that they depend on.
	Watches []source.Source
	// Share names a group of objects that can be slow together, such as those on one tenant's clusters. A group gets at most a
	// third of the controller's workers. Nil, or an empty name: no limit.
	Share func(T) string
	// Spared reports whether a deleted object has to go on working for now. The External then sees an object that lives. Nil: none has.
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

// operatorDecided reports whether an operator changed what a claim may adopt or abandon.
func operatorDecided(before, now client.Object) bool {
	a, b := before.GetAnnotations(), now.GetAnnotations()
	return a[names.AnnotationAdoptFrom] != b[names.AnnotationAdoptFrom] || a[names.AnnotationAbandon] != b[names.AnnotationAbandon]
}
