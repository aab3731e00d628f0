package home

import (
	"context"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/deletionblockers"
)

// claimKinds lists the kinds of Crossplane claims that are deleted with a tenant under the deletion policy Delete. Kinds that are not
// served are skipped.
var claimKinds = []string{steading.EnvironmentKind, steading.ContextKind, steading.RunnerPoolKind}

// servedElsewhere lists the kinds of Crossplane claims whose managed resources may belong to another provider. For these kinds the Home
// waits for the claims themselves, which are deleted after their managed resources.
var servedElsewhere = []string{steading.ContextKind, steading.RunnerPoolKind}

// observeDeletion is Observe during deletion. It returns Missing once nothing is left to wait for or to delete.
func (e *external) observeDeletion(ctx context.Context, h *v1alpha1.Home) (framework.State, error) {
	if doomed, err := e.deletesNamespace(ctx, h); doomed || err != nil {
		return framework.Current, err
	}
	if standing, err := e.remainingDependents(ctx, h); len(standing) > 0 || err != nil {
		return framework.Current, err
	}
	if rights, err := e.remainingRBAC(ctx, h); len(rights) > 0 || err != nil {
		return framework.Current, err
	}
	if e.inUse(h) {
		return framework.Current, nil
	}
	return framework.Missing, nil
}

// Delete waits for the tenant's resources, revokes the owners' permissions, and deletes or retains the namespace. This takes several
// reconciles. The deletion of each resource that the Home waits for enqueues the Home.
func (e *external) Delete(ctx context.Context, h *v1alpha1.Home) error {
	e.RequeueAfter(e.backoff.Next(h.DeletionTimestamp.Time, e.clock.Now()))
	doomed, err := e.deletesNamespace(ctx, h)
	if err != nil {
		return err
	}
	if doomed {
		protected, err := e.deleteClaims(ctx)
		if err != nil {
			return err
		}
		if len(protected) > 0 {
			return e.blocked(ctx, h, steading.ReasonWaitingForDependents, fmt.Sprintf(
				"deletion protection is enabled for %s: remove the annotation %s, and delete the claim", protected, names.AnnotationProtected))
		}
	}
	standing, err := e.remainingDependents(ctx, h)
	if err != nil {
		return err
	}
	if len(standing) > 0 {
		return e.waitFor(ctx, h, standing)
	}
	if err := e.withdraw(ctx, h); err != nil {
		return err
	}
	if !deletes(h) {
		if err := e.release(ctx, h); err != nil {
			return err
		}
		e.retained(ctx, h)
		// Nothing is left, so the next reconcile removes the finalizer.
		e.RequeueNow()
		return e.clearDeletionBlocked(ctx, h)
	}
	if !doomed {
		return e.clearDeletionBlocked(ctx, h)
	}
	return e.deleteNamespace(ctx, h)
}

func deletes(h *v1alpha1.Home) bool {
	return h.Spec.ForProvider.Settings.DeletionPolicy == steading.DeletionDelete
}

// deletesNamespace reports whether the namespace is to be deleted: it exists, belongs to the tenant, and the deletion policy is Delete.
func (e *external) deletesNamespace(ctx context.Context, h *v1alpha1.Home) (bool, error) {
	if e.ns == nil || !deletes(h) {
		return false, nil
	}
	err := e.claims.Ours(ctx, e.ns, h.Spec.ForProvider.Identity, claimOf(h))
	if errors.As(err, new(*framework.NotOursError)) {
		return false, nil
	}
	return err == nil, err
}

// remainingDependents lists the managed resources and claims that must be gone before the Home is deleted. Workloads need not be listed,
// because each Workload is deleted before its Placement.
func (e *external) remainingDependents(ctx context.Context, h *v1alpha1.Home) (framework.Standing, error) {
	s, err := e.dependents.Standing(ctx, names.LabelTenant, h.Spec.ForProvider.Identity.Tenant)
	if err != nil {
		return nil, err
	}
	for _, kind := range servedElsewhere {
		claims, err := e.claimsOf(ctx, kind, h.Spec.ForProvider.Namespace)
		if err != nil {
			return nil, err
		}
		for i := range claims {
			if name := kind + " " + claims[i].Name; !slices.Contains(s, name) {
				s = append(s, name)
			}
		}
	}
	return s, nil
}

// deleteClaims deletes the tenant's claims, except for protected Environments, which it returns. The namespace must outlive the claims,
// because their deletion still reads from the namespace and writes events to it.
func (e *external) deleteClaims(ctx context.Context) (protected framework.Standing, _ error) {
	for _, kind := range claimKinds {
		claims, err := e.claimsOf(ctx, kind, e.ns.Name)
		if err != nil {
			return nil, err
		}
		for i := range claims {
			if claims[i].DeletionTimestamp != nil {
				continue
			}
			if kind == steading.EnvironmentKind && claims[i].Annotations[names.AnnotationProtected] == "true" {
				protected = append(protected, kind+" "+claims[i].Name)
				continue
			}
			if err := client.IgnoreNotFound(e.client.Delete(ctx, &claims[i])); err != nil {
				return nil, errors.Wrapf(err, "cannot delete %s %s/%s", kind, e.ns.Name, claims[i].Name)
			}
		}
	}
	return protected, nil
}

func (e *external) claimsOf(ctx context.Context, kind, namespace string) ([]metav1.PartialObjectMetadata, error) {
	l := &metav1.PartialObjectMetadataList{}
	l.SetGroupVersionKind(steading.GroupVersion.WithKind(kind + "List"))
	err := e.reader.List(ctx, l, client.InNamespace(namespace))
	if meta.IsNoMatchError(err) {
		return nil, nil
	}
	return l.Items, errors.Wrapf(err, "cannot list the claims of kind %s in namespace %s", kind, namespace)
}

// waitFor reports the remaining dependents on the Tenant. With the deletion policy Retain, the deletion shows as blocked, because only the
// owners will delete those dependents.
func (e *external) waitFor(ctx context.Context, h *v1alpha1.Home, standing framework.Standing) error {
	message := fmt.Sprintf("waiting for the deletion of %s", standing)
	if deletes(h) {
		framework.MarkDeletionBlocked(h, steading.ReasonWaitingForDependents, message)
		return e.claims.WaitingFor(ctx, claimOf(h), message)
	}
	return e.blocked(ctx, h, steading.ReasonWaitingForDependents, message+
		"; the deletion policy is Retain, so delete the tenant's claims yourself. That destroys the environments' volumes, so to keep their data, "+
		"first run kubectl steading backup and kubectl steading download for each. "+
		"Then run: kubectl delete environments,contexts,runnerpools --all -n "+h.Spec.ForProvider.Namespace)
}

// deleteNamespace deletes the namespace and reports any blockers.
func (e *external) deleteNamespace(ctx context.Context, h *v1alpha1.Home) error {
	if e.ns.DeletionTimestamp == nil {
		if err := ensure.Delete(ctx, e.client, e.ns); err != nil {
			return err
		}
		return e.clearDeletionBlocked(ctx, h)
	}
	f := deletionblockers.Find(ctx, e.ns, e.metadata, e.mapper, e.clock.Now())
	if f.Blocked {
		return e.blocked(ctx, h, steading.ReasonNamespaceBlocked, f.Message(e.ns.Name))
	}
	if f.Settled > 0 {
		e.RequeueAfter(f.Settled)
	}
	return e.clearDeletionBlocked(ctx, h)
}

func (e *external) blocked(ctx context.Context, h *v1alpha1.Home, reason xpv2.ConditionReason, message string) error {
	return e.claims.DeletionBlocked(ctx, h, claimOf(h), reason, message)
}

func (e *external) clearDeletionBlocked(ctx context.Context, h *v1alpha1.Home) error {
	framework.MarkDeletionUnblocked(h)
	return e.claims.Deleting(ctx, claimOf(h))
}

// inUse reports whether a namespace that is to be retained still has the annotation that prevents its deletion.
func (e *external) inUse(h *v1alpha1.Home) bool {
	return !deletes(h) && e.ns != nil && metav1.HasAnnotation(e.ns.ObjectMeta, names.AnnotationInUse) &&
		framework.Ours(e.ns, h.Spec.ForProvider.Identity, "") == nil
}

// release removes the in-use annotation, so that operators can delete the retained namespace.
func (e *external) release(ctx context.Context, h *v1alpha1.Home) error {
	if !e.inUse(h) {
		return nil
	}
	patch := client.MergeFrom(e.ns.DeepCopy())
	delete(e.ns.Annotations, names.AnnotationInUse)
	return errors.Wrapf(client.IgnoreNotFound(e.client.Patch(ctx, e.ns, patch)), "cannot release namespace %s", e.ns.Name)
}

// retained emits an event that the namespace is retained.
func (e *external) retained(ctx context.Context, h *v1alpha1.Home) {
	if e.ns == nil {
		return
	}
	e.claims.Event(ctx, claimOf(h), event.Normal("NamespaceRetained",
		fmt.Sprintf("namespace %s and its contents are kept, because the deletion policy is Retain", e.ns.Name)))
}

// remainingRBAC returns deletions for the objects of rbacObjectsOf that still exist.
func (e *external) remainingRBAC(ctx context.Context, h *v1alpha1.Home) ([]ensure.Change, error) {
	former, err := e.formerTeam(ctx, h)
	if err != nil {
		return nil, err
	}
	left, err := deletionsOf(ctx, e.reader, h, rbacObjectsOf(h))
	return append(left, former...), err
}

// deletionsOf returns deletions for the RBAC objects that exist and belong to the Home.
func deletionsOf(ctx context.Context, from client.Reader, h *v1alpha1.Home, rights []client.Object) ([]ensure.Change, error) {
	var left []ensure.Change
	for _, right := range rights {
		have, found, err := ensure.Find(ctx, from, right)
		if err != nil {
			return nil, err
		}
		if found && framework.Ours(have, h.Spec.ForProvider.Identity, "") == nil {
			left = append(left, ensure.Change{Have: have})
		}
	}
	return left, nil
}

func (e *external) withdraw(ctx context.Context, h *v1alpha1.Home) error {
	left, err := e.remainingRBAC(ctx, h)
	if err != nil {
		return err
	}
	return ensure.Force(ctx, e.client, fieldOwner, left...)
}
