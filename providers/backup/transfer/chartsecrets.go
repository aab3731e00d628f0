package transfer

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/chartsecrets"
)

// The names of the artifacts with the Secrets that the claim names, and with those that charts have rendered.
const (
	ofClaim  = "claim"
	ofCharts = "charts"
)

// saveChartSecrets adds the Secrets that the Task has found to a bundle.
func (r *run) saveChartSecrets(ctx context.Context, m *bundle.Manifest) error {
	if r.task.Status.AtProvider.Inventory.Secrets == 0 {
		return nil
	}
	found, err := chartsecrets.Read(ctx, r.uncached, names.FoundSecrets(r.task.Name, string(r.task.UID)))
	if err != nil {
		return err
	}
	if len(found) == 0 {
		return fail(runtimev1.ReasonInterrupted, "the copy of the components' Secrets was deleted")
	}
	plain, err := found.Marshal()
	if err != nil {
		return err
	}
	return r.putSecrets(ctx, m, ofCharts, plain)
}

// chartSecrets returns those of a bundle, under the names that they have in this tenant.
func (r *run) chartSecrets(ctx context.Context, b *bundle.Bundle) (chartsecrets.List, error) {
	plain, err := readSecrets(ctx, b, ofCharts)
	if err != nil || plain == nil {
		return nil, err
	}
	saved, err := chartsecrets.Parse(plain)
	if err != nil {
		return nil, fail(xpv2.ConditionReason(bundle.BundleInvalid), "%s: %v", bundle.Path(catalog.SecretsKind, "", ofCharts), err)
	}
	saved.Move(b.Tenant, r.catalog.Tenant.Tenant)
	return saved, nil
}

// seedChartSecrets leaves a bundle's Secrets where the Releases of a new environment look before their charts first render.
func (r *run) seedChartSecrets(ctx context.Context, b *bundle.Bundle) error {
	origin, isNew := r.owner.(*v1alpha1.Origin)
	if !isNew {
		return nil
	}
	saved, err := r.chartSecrets(ctx, b)
	if len(saved) == 0 {
		return err
	}
	owner := metav1.OwnerReference{APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.OriginKind, Name: origin.Name, UID: origin.UID}
	err = saved.Write(ctx, r.client, names.OriginSecrets(string(origin.Spec.ForProvider.Identity.UID)), owner)
	return errors.Wrap(err, "cannot hand over the components' Secrets")
}

// handOverChartSecrets leaves the Secrets of the components whose data is replaced where the Task looks for them.
func (r *run) handOverChartSecrets(ctx context.Context, b *bundle.Bundle) error {
	saved, err := r.chartSecrets(ctx, b)
	saved = slices.DeleteFunc(saved, func(secret corev1.Secret) bool {
		return !slices.ContainsFunc(r.Stores, func(s v1alpha1.StoreProgress) bool { return s.Component == secret.Labels[names.LabelComponent] })
	})
	if len(saved) == 0 {
		return err
	}
	owner := metav1.OwnerReference{APIVersion: runtimev1.GroupVersion.String(), Kind: runtimev1.TaskKind, Name: r.task.Name, UID: r.task.UID}
	return errors.Wrap(saved.Write(ctx, r.client, names.SavedSecrets(r.task.Name, string(r.task.UID)), owner), "cannot hand over the components' Secrets")
}
