package boundary

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
)

// keptBy maps a retained PersistentVolumeClaim to the Boundary of its namespace.
func keptBy(_ string, claim client.Object) []reconcile.Request {
	if claim.GetLabels()[names.LabelKept] == "" {
		return nil
	}
	return framework.Requests(claim.GetNamespace())
}

// observeKept lists the retained volumes from the cache into the Boundary's status. If the cache has not synced, it leaves the previous
// list in the status, so that reconciling the namespace is not delayed.
func (e *external) observeKept(ctx context.Context, mg *v1alpha1.Boundary) {
	p := mg.Spec.ForProvider
	all, err := retainedvolumes.List(ctx, e.cache, e.system, p.Identity, p.Namespace)
	if err != nil {
		e.o.Log.Debug("Cannot list the retained volumes", "boundary", mg.Name, "error", err)
		return
	}
	mg.Status.AtProvider.KeptVolumes = all
	e.purging = slices.ContainsFunc(all, func(v steading.KeptVolume) bool { return slices.Contains(p.Purge, string(v.UID)) })
}

func (e *external) purge(ctx context.Context, mg *v1alpha1.Boundary) error {
	if !e.purging {
		return nil
	}
	p := mg.Spec.ForProvider
	cfg, err := e.deployer(ctx, p.Namespace)
	if err != nil {
		return err
	}
	deployer, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
	return retainedvolumes.Purge(ctx, deployer, p.Namespace, mg.Status.AtProvider.KeptVolumes, p.Purge)
}
