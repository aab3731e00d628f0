package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/adoption"
)

// A Recovery creates a kit's objects on a newly installed platform. Its first run adds the kit's backup keys and settings to the
// existing configs and Tenants. A later run only creates missing objects, so it never brings back a revoked member or recipient.
type Recovery struct {
	Client Cluster
	// Backups holds the bundles in the bucket. It is nil if the platform has no backups.
	Backups *Backups
	// Patience is how long to wait for a tenant's namespace.
	Patience time.Duration
	// Say is called with a line of output for each object, except for usage records.
	Say func(string)
}

// Run creates the kit's objects. It continues after a failure, and returns all errors. It does not wait for environments to become ready.
func (r Recovery) Run(ctx context.Context, k *Kit) error {
	keys, err := r.addKeys(ctx, k)
	if err != nil {
		return fmt.Errorf("cannot add the kit's backup keys to the platform's keys: %w", err)
	}
	failures := r.createAccounts(ctx, k)
	ready := map[string]bool{"": true, names.SystemNamespace: true}
	for _, item := range k.Items {
		namespace := item.GetNamespace()
		if _, awaited := ready[namespace]; !awaited {
			err := awaitNamespace(ctx, r.Client, namespace, r.Patience)
			ready[namespace], failures = err == nil, append(failures, err)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if !ready[namespace] {
			continue
		}
		if item.GroupVersionKind() == secretKind && namespace == names.SystemNamespace && item.GetName() == keys {
			continue
		}
		switch outcome, err := r.recoverItem(ctx, k, item.DeepCopy()); {
		case err != nil:
			failures = append(failures, fmt.Errorf("%s: %w", describe(item), err))
		case item.GetKind() != eventKind && item.GetKind() != dayKind:
			r.Say(describe(item) + ": " + outcome)
		}
	}
	if err := errors.Join(failures...); err != nil {
		return err
	}
	return r.finish(ctx)
}

func (r Recovery) recoverItem(ctx context.Context, k *Kit, o *unstructured.Unstructured) (outcome string, err error) {
	if o.GetKind() != configKind && o.GroupVersionKind() != tenantKind {
		return r.create(ctx, o)
	}
	err = retry.RetryOnConflict(retry.DefaultBackoff, func() (err error) {
		outcome, err = r.addSettings(ctx, k, o.DeepCopy())
		return err
	})
	return outcome, err
}

func awaitNamespace(ctx context.Context, c Cluster, namespace string, patience time.Duration) error {
	err := wait.PollUntilContextTimeout(ctx, time.Second, patience, true, func(ctx context.Context) (bool, error) {
		_, err := c.Get(ctx, corev1.SchemeGroupVersion.WithKind("Namespace"), "", namespace)
		if kerrors.IsNotFound(err) {
			return false, nil
		}
		return true, err
	})
	if err != nil {
		return fmt.Errorf("namespace %s was not created: check the conditions of its Tenant, and run this command again: %w", namespace, err)
	}
	return nil
}

func (r Recovery) create(ctx context.Context, o *unstructured.Unstructured) (outcome string, _ error) {
	switch existing, err := r.Client.Get(ctx, o.GroupVersionKind(), o.GetNamespace(), o.GetName()); {
	case err == nil:
		return compare(o, existing)
	case !kerrors.IsNotFound(err):
		return "", err
	}
	outcome = "created"
	if spec, ok := o.Object["spec"].(map[string]any); ok && o.GetKind() == steading.EnvironmentKind && text(o, "spec", "type") == "runtime" {
		switch from, gets, err := r.source(ctx, o); {
		case err != nil:
			return "", err
		case from != nil:
			spec["from"] = from
			outcome = "created; if its data is gone, it is restored from " + gets
		case spec["from"] != nil:
			outcome = "created; if its data is gone, it is restored from the bundle in its original spec.from"
		default:
			outcome = "created; has no bundle, and starts empty if its data is gone"
		}
	}
	_, err := r.Client.in(o.GroupVersionKind(), o.GetNamespace()).Create(ctx, o, metav1.CreateOptions{})
	return outcome, err
}

func compare(wanted, existing *unstructured.Unstructured) (outcome string, _ error) {
	uids := wanted.GetAnnotations()[names.AnnotationAdoptFrom]
	if newest, _, _ := strings.Cut(uids, ","); newest != "" && !slices.Contains(adoption.UIDs(existing.GetAnnotations()[names.AnnotationAdoptFrom]), newest) {
		return "", fmt.Errorf("the object exists without the annotation %s: %s, so it does not adopt existing resources; see docs/reference/recovery.md", names.AnnotationAdoptFrom, uids)
	}
	if !reflect.DeepEqual(wanted.Object["data"], existing.Object["data"]) {
		return "exists with data that differs from the kit, and is left unchanged", nil
	}
	return "exists", nil
}

// source returns the spec.from for a claim, and a description of what it restores. from is nil if the claim has no bundle. Bundles older
// than the claim are ignored, because they belong to an earlier environment with the same name.
func (r Recovery) source(ctx context.Context, claim *unstructured.Unstructured) (from map[string]any, gets string, _ error) {
	if r.Backups == nil {
		return nil, "", nil
	}
	tenant, _ := names.TenantOf(claim.GetNamespace())
	var newest *bundle.Bundle
	good, _, err := r.Backups.choose(ctx, tenant, claim.GetName(), func(b *bundle.Bundle) error {
		if b.CreatedAt.Before(claim.GetCreationTimestamp().Time) || b.IsSafetyCopy() {
			return bundle.ErrSkip
		}
		newest = cmp.Or(newest, b)
		return nil
	})
	from = newestGood()
	switch reason := bundle.ReasonOf(err); {
	case err != nil && reason == "":
		return nil, "", err
	case good != nil && good.Defect() == nil:
		gets, err = r.describeNewest(ctx, good)
		return from, gets, err
	case err != nil && reason != bundle.BundleNotFound:
		return from, fmt.Sprintf("a bundle only after this error is fixed: %v", err), nil
	case newest == nil:
		return nil, "", nil
	}
	// No bundle is complete, so name an incomplete one explicitly. Restoring part of the data is better than starting empty.
	export := cmp.Or(good, newest).Export
	from["export"] = export
	return from, "backup " + export + ", which is incomplete", nil
}

// describeNewest describes what an environment gets if its newest good bundle is b. The Tenant cannot read that bundle if it was written by
// a Tenant that was created after the kit. Only an operator can tell whether that was the same team.
func (r Recovery) describeNewest(ctx context.Context, b *bundle.Bundle) (string, error) {
	tenant, err := r.Client.Get(ctx, tenantKind, names.SystemNamespace, b.Tenant)
	if err != nil {
		return "", err
	}
	uid, err := compositeUID(ctx, r.Client, tenant)
	adopted := tenant.GetAnnotations()[names.AnnotationAdoptFrom]
	if adopted == "" || b.BelongsTo(append(adoption.UIDs(adopted), uid)...) == nil {
		return "its newest good bundle", err
	}
	return fmt.Sprintf("an older bundle, if there is one. Warning: its newest backup, %s, belongs to a later Tenant of the same name. "+
		"If that was the same team, set the Tenant's annotation %s: %s, and restore that backup", b.Export, names.AnnotationAdoptFrom, adoption.Join(adopted, b.TenantUID)), err
}
