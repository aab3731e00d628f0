package placement

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// readClaims reads the metadata of the tenant's Environments from the cache. Protection and the marks of previews and agents are not part
// of a request, because a changed request would start an idle environment.
func (p *reconciliation) readClaims(ctx context.Context) error {
	l := &metav1.PartialObjectMetadataList{}
	l.SetGroupVersionKind(steading.GroupVersion.WithKind(steading.EnvironmentKind + "List"))
	if err := p.client.List(ctx, l, client.InNamespace(names.TenantNamespace(p.tenant))); err != nil {
		return errors.Wrapf(err, "cannot list the environments of tenant %s", p.tenant)
	}
	p.claims = make(map[string]*metav1.ObjectMeta, len(l.Items))
	for i, c := range l.Items {
		p.claims[c.Name] = &l.Items[i].ObjectMeta
	}
	return nil
}

// claimOf returns the metadata of a Placement's Environment. If the cache does not have the Environment, only the creation time is set.
func (p *reconciliation) claimOf(pl *v1alpha1.Placement) *metav1.ObjectMeta {
	if claim := p.claims[pl.Spec.ForProvider.Claim.Name]; claim != nil {
		return claim
	}
	return &metav1.ObjectMeta{CreationTimestamp: pl.CreationTimestamp}
}

func isProtected(claim metav1.Object) bool {
	return claim.GetAnnotations()[names.AnnotationProtected] == "true"
}

// watchClaims enqueues a tenant when metadata that admission reads changes on one of its Environments.
func watchClaims(mgr manager.Manager) source.Source {
	toTenant := func(_ context.Context, claim client.Object) []reconcile.Request {
		tenant, _ := names.TenantOf(claim.GetNamespace())
		return framework.Requests(tenant)
	}
	changed := framework.Changed(func(before, now client.Object) bool {
		return isProtected(before) != isProtected(now) || backupdefaults.SkipsClaim(before) != backupdefaults.SkipsClaim(now)
	})
	return framework.Watch(mgr, framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind)), toTenant, changed)
}
