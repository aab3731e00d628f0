package secrets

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
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/chartsecrets"
)

// saveOfCharts adds to a bundle the Secrets that Helm charts have rendered, as collected by the Task.
func saveOfCharts(ctx context.Context, r *reconciliation.Run, m *bundle.Manifest) error {
	if r.Task.Seen().Inventory.Secrets == 0 {
		return nil
	}
	found, err := chartsecrets.Read(ctx, r.Uncached, names.FoundSecrets(r.Task.Object.Name, string(r.Task.Object.UID)))
	if err != nil {
		return err
	}
	if len(found) == 0 {
		return failure.New(runtimev1.ReasonInterrupted, "the copy of the components' Secrets was deleted")
	}
	plain, err := found.Marshal()
	if err != nil {
		return err
	}
	return put(ctx, r, m, catalog.ChartSecrets, plain)
}

// readOfCharts returns the charts' Secrets in a bundle, under the names that they have in this tenant.
func readOfCharts(ctx context.Context, r *reconciliation.Run, b *bundle.Bundle) (chartsecrets.List, error) {
	plain, err := read(ctx, b, catalog.ChartSecrets)
	if err != nil || plain == nil {
		return nil, err
	}
	saved, err := chartsecrets.Parse(plain)
	if err != nil {
		return nil, failure.New(xpv2.ConditionReason(bundle.BundleInvalid), "%s: %v", bundle.Path(catalog.SecretsKind, "", catalog.ChartSecrets), err)
	}
	saved.Move(b.Tenant, r.Tenant())
	return saved, nil
}

// HandToReleases copies a bundle's chart Secrets into the Secret named by names.OriginSecrets. The Releases of a new environment read them
// from there before their charts are first rendered.
func HandToReleases(ctx context.Context, r *reconciliation.Run, b *bundle.Bundle, origin *v1alpha1.Origin) error {
	saved, err := readOfCharts(ctx, r, b)
	if err != nil {
		return err
	}
	noteMissingGenerated(r, saved.Generated())
	if len(saved) == 0 {
		return nil
	}
	owner := metav1.OwnerReference{APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.OriginKind, Name: origin.Name, UID: origin.UID}
	err = saved.Write(ctx, r.Client, names.OriginSecrets(string(origin.Spec.ForProvider.Identity.UID)), owner)
	return errors.Wrap(err, "cannot pass the components' Secrets to the Task")
}

// HandToTask copies a bundle's chart Secrets into the Secret named by names.SavedSecrets, from which the Task reads them. It copies only
// the generated secrets, and the Secrets of components whose data is replaced.
func HandToTask(ctx context.Context, r *reconciliation.Run, b *bundle.Bundle) error {
	saved, err := readOfCharts(ctx, r, b)
	if err != nil {
		return err
	}
	if err := checkGenerated(ctx, r, b.ID, saved.Generated()); err != nil {
		return err
	}
	noteMissingGenerated(r, saved.Generated())
	saved = slices.DeleteFunc(saved, func(secret corev1.Secret) bool {
		replaced := func(s v1alpha1.StoreProgress) bool { return s.Component == secret.Labels[names.LabelComponent] }
		return secret.Name != names.GeneratedSecrets && !slices.ContainsFunc(r.Status.Stores, replaced)
	})
	if len(saved) == 0 {
		return nil
	}
	task := r.Task.Object
	err = saved.Write(ctx, r.Client, names.SavedSecrets(task.Name, string(task.UID)), r.Task.Owner())
	return errors.Wrap(err, "cannot pass the components' Secrets to the Task")
}
