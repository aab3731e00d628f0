package update

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/update/catalog"
	"github.com/steading-dev/steading/providers/runtime/update/decide"
)

// transferPoll is the poll interval for an export or a restore. These objects are polled instead of watched, because provider-backup may
// not be installed.
const transferPoll = 2 * time.Second

// Setup adds the controller.
func Setup(mgr manager.Manager, o framework.Options) error {
	answers := catalog.New(o.Clock)
	return framework.Managed[*v1alpha1.Updater]{
		Claim: func(mg *v1alpha1.Updater) framework.Claim {
			return framework.EnvironmentClaim(mg.Spec.ForProvider.Claim)
		},
		Share: func(mg *v1alpha1.Updater) string { return mg.Spec.ForProvider.Identity.Tenant },
		Connect: func(context.Context, *v1alpha1.Updater) (framework.External[*v1alpha1.Updater], error) {
			return &external{client: mgr.GetClient(), uncached: mgr.GetAPIReader(), catalog: answers, clock: o.Clock}, nil
		},
	}.Setup(mgr, o)
}

type external struct {
	framework.Requeue
	client   client.Client
	uncached client.Reader
	catalog  *catalog.Catalog
	clock    clock.PassiveClock
	// missing is the export or restore that the attempt's step needs and that does not exist yet, or nil.
	missing client.Object
}

// Observe computes and sets the Updater's next status.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.Updater) (framework.State, error) {
	if meta.WasDeleted(mg) {
		return framework.Missing, nil
	}
	f := decide.Facts{}
	if err := e.readBackups(ctx, mg, &f); err != nil {
		return framework.Unknown, err
	}
	expiry, err := e.readOffers(ctx, mg, &f)
	if err != nil {
		return framework.Unknown, err
	}
	f.Now = e.clock.Now()
	before := mg.Status.AtProvider
	next, again := decide.Next(mg.Spec.ForProvider, before, f)
	mg.Status.AtProvider = next
	framework.MarkReady(mg)

	switch a := next.Attempt; {
	case next.StepID() != before.StepID():
		e.RequeueNow()
		return framework.Current, nil
	case a != nil && (a.Step == v1alpha1.StepExporting || a.Step == v1alpha1.StepRestoring):
		e.RequeueAfter(transferPoll)
	default:
		if at := earliest(expiry, again); !at.IsZero() {
			e.RequeueAfter(max(at.Sub(f.Now), time.Millisecond))
		}
	}
	return framework.CurrentIf(e.missing == nil), nil
}

// Delete does nothing. An export or a restore that has started continues.
func (*external) Delete(context.Context, *v1alpha1.Updater) error { return nil }

// earliest returns the earlier time. The zero time means never.
func earliest(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
