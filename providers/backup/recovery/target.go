package recovery

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/adoption"
)

// A targetTenant is the Tenant that an [Import] restores into. It can read its own bundles, and those of its predecessors.
type targetTenant struct {
	// claim is the Tenant object. If the Tenant does not exist yet, claim is nil and uid is empty.
	claim            *unstructured.Unstructured
	uid, predecessor string
}

func (h targetTenant) admit(b *bundle.Bundle) error {
	return b.BelongsTo(append(adoption.UIDs(h.predecessor), h.uid)...)
}

// readTarget reads the target Tenant and determines its predecessor. The predecessor is the tenant UID in the Tenant's adoption annotation.
// Without the annotation, it is the tenant UID of the newest bundle that does not belong to the target Tenant.
func (i Import) readTarget(ctx context.Context, backups *Backups, newestFirst []string) (h targetTenant, err error) {
	switch claim, err := i.Client.Get(ctx, tenantKind, names.SystemNamespace, i.As); {
	case kerrors.IsNotFound(err):
	case err != nil:
		return h, fmt.Errorf("cannot read Tenant %s: %w", i.As, err)
	case claim.GetDeletionTimestamp() != nil:
		return h, fmt.Errorf("tenant %s is being deleted: run this command again when the deletion has finished", i.As)
	default:
		h = targetTenant{claim: claim, predecessor: claim.GetAnnotations()[names.AnnotationAdoptFrom]}
		h.uid, err = compositeUID(ctx, i.Client, claim)
		if err != nil {
			return h, err
		}
	}
	for _, id := range newestFirst {
		if h.predecessor != "" {
			break
		}
		// Skip a rejected bundle here. The rejection is reported later, when bundles are chosen.
		switch b, err := bundle.Open(ctx, backups, backups.keys, id); {
		case err != nil && bundle.ReasonOf(err) == "":
			return h, err
		case err == nil && b.TenantUID != h.uid:
			h.predecessor = b.TenantUID
		}
	}
	return h, nil
}

// declare creates the Tenant, or allows the existing Tenant to read the chosen bundles. It then waits for the tenant's namespace.
func (i Import) declare(ctx context.Context, h targetTenant, chosen []*bundle.Bundle) (err error) {
	outcome := "exists"
	inherits := slices.ContainsFunc(chosen, func(b *bundle.Bundle) bool { return b.TenantUID != h.uid })
	switch {
	case h.claim == nil:
		outcome = i.would("created", "be created")
		h.claim, err = i.savedTenant(ctx, chosen)
		if err != nil {
			return err
		}
		err = i.adopt(ctx, h, true)
	case inherits && h.claim.GetAnnotations()[names.AnnotationAdoptFrom] == "":
		outcome = "exists, and " + i.would("is annotated", "be annotated") + " to read the backups"
		err = i.adopt(ctx, h, false)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", describe(h.claim), err)
	}
	i.Say(describe(h.claim) + ": " + outcome)
	if i.DryRun {
		return nil
	}
	return awaitNamespace(ctx, i.Client, names.TenantNamespace(i.As), i.Patience)
}

// adopt writes the Tenant with the annotation that names its predecessor.
func (i Import) adopt(ctx context.Context, h targetTenant, create bool) error {
	err := unstructured.SetNestedField(h.claim.Object, h.predecessor, "metadata", "annotations", names.AnnotationAdoptFrom)
	switch tenants := i.Client.in(tenantKind, names.SystemNamespace); {
	case err != nil, i.DryRun:
	case create:
		_, err = tenants.Create(ctx, h.claim, metav1.CreateOptions{})
	default:
		_, err = tenants.Update(ctx, h.claim, metav1.UpdateOptions{})
	}
	return err
}

// savedTenant returns the Tenant to create. Its spec comes from the kit, or else from the newest bundle that contains a Tenant spec.
func (i Import) savedTenant(ctx context.Context, newestFirst []*bundle.Bundle) (*unstructured.Unstructured, error) {
	claim := &unstructured.Unstructured{Object: map[string]any{}}
	claim.SetGroupVersionKind(tenantKind)
	claim.SetNamespace(names.SystemNamespace)
	claim.SetName(i.As)
	if i.Kit != nil {
		if saved, err := i.Kit.Get(ctx, tenantKind, names.SystemNamespace, i.Tenant); err == nil {
			claim.Object["spec"] = saved.Object["spec"]
			return claim, nil
		}
	}
	for _, b := range newestFirst {
		var spec map[string]any
		if json.Unmarshal(b.TenantSpec, &spec) == nil {
			claim.Object["spec"] = spec
			return claim, nil
		}
	}
	return nil, fmt.Errorf("backups from before v0.5.0 do not include their Tenant: apply Tenant %s, and run this command again", i.As)
}
