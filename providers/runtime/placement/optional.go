package placement

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/providers/internal/framework"
)

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// An optionalWatch watches the kinds of another provider, which may be installed later or never.
type optionalWatch struct {
	// definition names a CRD of that provider. lists holds an empty list of each watched kind.
	definition string
	lists      []client.ObjectList
	// start starts the watches.
	start source.Func
}

// source returns a source that does not block the controller's start.
func (w optionalWatch) source(mgr manager.Manager, log logging.Logger) source.Source {
	return source.Func(func(ctx context.Context, q queue) error {
		go func() {
			// Poll until the CRD exists. Until then, each attempt reads only from the cache.
			_ = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
				err := w.try(ctx, mgr, q)
				if client.IgnoreNotFound(err) != nil {
					log.Debug("Cannot watch another provider's kinds yet", "definition", w.definition, "error", err)
				}
				return err == nil, nil
			})
		}()
		return nil
	})
}

func (w optionalWatch) try(ctx context.Context, mgr manager.Manager, q queue) error {
	definition := framework.Metadata(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	if err := mgr.GetCache().Get(ctx, client.ObjectKey{Name: w.definition}, definition); err != nil {
		return err
	}
	// Check the permissions first: an informer that may not list would prevent all of the provider's controllers from starting.
	for _, l := range w.lists {
		if err := mgr.GetAPIReader().List(ctx, l, client.Limit(1)); err != nil {
			return err
		}
	}
	return w.start(ctx, q)
}
