package home

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/metadata"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/deletionblockers"
)

const fieldOwner = names.ProviderRuntime

// recount is how long a new quota may have no usage in its status before it is recreated. Recreating it avoids a long wait: if a quota is
// created before Kubernetes has discovered a kind, the quota controller next counts that kind five minutes later.
const recount = 5 * time.Second

type connector struct {
	client     client.Client
	reader     client.Reader // uncached
	claims     *framework.ClaimReporter
	dependents framework.Dependents
	backoff    framework.Backoff
	clock      clock.PassiveClock
	// metadata and mapper list the objects that remain in a terminating namespace.
	metadata metadata.Interface
	mapper   deletionblockers.ResourceMapper
}

// Connect returns the state for one reconcile. It needs no credential, because a Home's objects are on the control plane.
func (c *connector) Connect(context.Context, *v1alpha1.Home) (framework.External[*v1alpha1.Home], error) {
	return &external{connector: c}, nil
}

// external holds the state of one reconcile of a Home.
type external struct {
	framework.Requeue
	*connector
	ns   *corev1.Namespace // nil if it does not exist
	todo []ensure.Change   // planned by Observe

	unadmitted unadmitted
}

// Observe compares the namespace and its objects with the desired state.
func (e *external) Observe(ctx context.Context, h *v1alpha1.Home) (framework.State, error) {
	if err := e.readNamespace(ctx, h.Spec.ForProvider.Namespace); err != nil {
		return framework.Unknown, err
	}
	if meta.WasDeleted(h) {
		return e.observeDeletion(ctx, h)
	}
	if e.ns == nil {
		h.Status.AtProvider.Namespace = ""
		return framework.Missing, nil
	}
	if err := e.claims.Ours(ctx, e.ns, h.Spec.ForProvider.Identity, claimOf(h)); err != nil {
		framework.MarkNotReady(h, steading.ReasonForeignNamespace, err.Error())
		return framework.Unknown, err
	}
	if e.ns.DeletionTimestamp != nil {
		framework.MarkNotReady(h, steading.ReasonNamespaceBlocked, fmt.Sprintf("namespace %s is being deleted, but not by Steading; it will be recreated after the deletion", e.ns.Name))
		return framework.Current, nil
	}
	return e.observeParts(ctx, h)
}

func (e *external) observeParts(ctx context.Context, h *v1alpha1.Home) (framework.State, error) {
	var err error
	e.unadmitted, err = e.countUnadmitted(ctx, h)
	if err != nil {
		return framework.Unknown, err
	}
	e.todo, err = ensure.Diff(ctx, e.reader, partsOf(h, e.unadmitted)...)
	if err != nil {
		return framework.Unknown, err
	}
	former, err := e.formerTeam(ctx, h)
	if err != nil {
		return framework.Unknown, err
	}
	e.todo = append(e.todo, former...)
	h.Status.AtProvider.Namespace = e.ns.Name
	if len(e.todo) > 0 || ensure.Differs(namespaceOf(h, e.unadmitted), e.ns) {
		return framework.Differs, nil
	}
	e.todo, err = e.markReady(ctx, h)
	return framework.CurrentIf(len(e.todo) == 0), err
}

// markReady sets Ready once the quota counts every kind that it limits. If that takes too long, it returns changes that recreate the quota.
func (e *external) markReady(ctx context.Context, h *v1alpha1.Home) ([]ensure.Change, error) {
	q, _, err := ensure.Find(ctx, e.reader, quotaOf(h, e.unadmitted))
	if err != nil {
		return nil, err
	}
	if counts(q) {
		framework.MarkReady(h)
		return nil, nil
	}
	framework.MarkNotReady(h, xpv2.ReasonCreating, "quota "+names.Quota+" does not count claims yet; the API server rejects new claims until the quota's status is initialized")
	e.RequeueAfter(recount)
	if made := q.CreationTimestamp; !made.IsZero() && e.clock.Since(made.Time) >= recount {
		return []ensure.Change{{Have: q}, {Want: quotaOf(h, e.unadmitted)}}, nil
	}
	return nil, nil
}

func (e *external) readNamespace(ctx context.Context, name string) error {
	ns := &corev1.Namespace{}
	switch err := e.reader.Get(ctx, client.ObjectKey{Name: name}, ns); {
	case kerrors.IsNotFound(err):
		e.ns = nil
	case err != nil:
		return errors.Wrapf(err, "cannot get namespace %s", name)
	default:
		e.ns = ns
	}
	return nil
}

// Apply creates or repairs the namespace and its objects. It fails if somebody else created the namespace since Observe.
func (e *external) Apply(ctx context.Context, h *v1alpha1.Home) error {
	ns := ensure.Change{Want: namespaceOf(h, e.unadmitted)}
	if e.ns == nil {
		e.todo = ensure.Missing(partsOf(h, e.unadmitted)...)
	} else {
		ns.Have = e.ns
	}
	if e.ns == nil || ensure.Differs(ns.Want, ns.Have) {
		if err := ns.Write(ctx, e.client); err != nil {
			return err
		}
	}
	if err := ensure.Force(ctx, e.client, fieldOwner, e.todo...); err != nil {
		return err
	}
	h.Status.AtProvider.Namespace = ns.Want.GetName()
	_, err := e.markReady(ctx, h)
	return err
}
