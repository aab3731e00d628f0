package framework

import (
	"context"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/definitions"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Claim identifies the claim that a managed resource serves.
type Claim struct {
	// Kind is the claim's kind in the group steading.dev/v1alpha1.
	Kind string
	v1alpha1.ClaimReference
}

// EnvironmentClaim returns the Claim for a reference to an Environment.
func EnvironmentClaim(r v1alpha1.ClaimReference) Claim {
	return Claim{Kind: steading.EnvironmentKind, ClaimReference: r}
}

// TenantClaim returns the Claim for a reference to a Tenant.
func TenantClaim(r v1alpha1.ClaimReference) Claim {
	return Claim{Kind: steading.TenantKind, ClaimReference: r}
}

// ContextClaim returns the Claim for a reference to a Context.
func ContextClaim(r v1alpha1.ClaimReference) Claim {
	return Claim{Kind: steading.ContextKind, ClaimReference: r}
}

// RunnerPoolClaim returns the Claim for a reference to a RunnerPool.
func RunnerPoolClaim(r v1alpha1.ClaimReference) Claim {
	return Claim{Kind: steading.RunnerPoolKind, ClaimReference: r}
}

func (c Claim) gvk() schema.GroupVersionKind { return steading.GroupVersion.WithKind(c.Kind) }

func (c Claim) key() types.NamespacedName {
	return types.NamespacedName{Namespace: c.Namespace, Name: c.Name}
}

// A ClaimReporter writes events and deletion progress to claims.
//
// Normally the composition function writes a claim's status, and providers only add events. Functions do not run while a composite is being
// deleted. Only during a deletion does a provider write the claim's phase and the condition DeletionBlocked, and remove status fields that
// would go stale.
type ClaimReporter struct {
	client client.Client
	reader client.Reader
	record record.EventRecorder
}

// NewClaimReporter returns a reporter that writes status with c and reads claims with r, which must not cache. It relies on rec
// to merge equal events and to limit their rate.
func NewClaimReporter(c client.Client, r client.Reader, rec record.EventRecorder) *ClaimReporter {
	return &ClaimReporter{client: c, reader: r, record: rec}
}

// Metadata returns the claim's metadata, or nil if the claim is gone.
func (r *ClaimReporter) Metadata(ctx context.Context, c Claim) (*metav1.PartialObjectMetadata, error) {
	m := Metadata(c.gvk())
	if err := r.reader.Get(ctx, c.key(), m); err != nil {
		return nil, errors.Wrapf(client.IgnoreNotFound(err), "cannot read the claim %s %s", c.Kind, c.key())
	}
	return m, nil
}

// AdoptFrom returns the UID of the composite whose resources an operator lets the claim adopt, or "". Call it only after finding an object
// with another owner.
func (r *ClaimReporter) AdoptFrom(ctx context.Context, c Claim) (string, error) {
	m, err := r.Metadata(ctx, c)
	if m == nil {
		return "", err
	}
	return m.GetAnnotations()[names.AnnotationAdoptFrom], nil
}

// Abandoned reports whether an operator has annotated the claim to abandon this composite's external resources.
func (r *ClaimReporter) Abandoned(ctx context.Context, c Claim, composite types.UID) (bool, error) {
	m, err := r.Metadata(ctx, c)
	if m == nil {
		return false, err
	}
	return composite != "" && m.GetAnnotations()[names.AnnotationAbandon] == string(composite), nil
}

// Ours calls [Ours], and reads the claim's adopt-from annotation only if the identity does not match.
func (r *ClaimReporter) Ours(ctx context.Context, obj client.Object, id v1alpha1.Identity, c Claim) error {
	if Ours(obj, id, "") == nil {
		return nil
	}
	adopt, err := r.AdoptFrom(ctx, c)
	if err != nil {
		return err
	}
	return Ours(obj, id, adopt)
}

// Event records an event on the claim, if it exists. Failures are ignored.
func (r *ClaimReporter) Event(ctx context.Context, c Claim, e event.Event) {
	m, err := r.Metadata(ctx, c)
	if err != nil || m == nil {
		return
	}
	r.event(m, e)
}

func (r *ClaimReporter) event(m client.Object, e event.Event) {
	r.record.AnnotatedEventf(m, e.Annotations, string(e.Type), string(e.Reason), "%s", CleanMessage(e.Message))
}

// Blocked sets the phase and the condition DeletionBlocked on a deleted claim, and records an event if the condition changed. A
// claim that is not being deleted gets only the event, as when a managed resource was deleted on its own.
func (r *ClaimReporter) Blocked(ctx context.Context, c Claim, reason xpv2.ConditionReason, message string) error {
	return r.blocked(ctx, c, reason, message, func(*claimStatus) bool { return true })
}

// blocked is like Blocked, but does nothing unless the given callback returns true for the claim's current status.
func (r *ClaimReporter) blocked(ctx context.Context, c Claim, reason xpv2.ConditionReason, message string, speaks func(*claimStatus) bool) error {
	message = CleanMessage(message)
	said := false
	claim, err := r.update(ctx, c, func(s *claimStatus) { said = speaks(s) && s.blocked(reason, message) })
	if err != nil || claim == nil || !said {
		return err
	}
	r.event(claim, event.Event{Type: event.TypeWarning, Reason: event.Reason(steading.ConditionDeletionBlocked), Message: message})
	return nil
}

// DeletionBlocked is like Blocked, and also sets the condition on the managed resource.
func (r *ClaimReporter) DeletionBlocked(ctx context.Context, mg resource.Managed, c Claim, reason xpv2.ConditionReason, message string) error {
	MarkDeletionBlocked(mg, reason, message)
	return r.Blocked(ctx, c, reason, message)
}

// HeldUp is like DeletionBlocked, for a cause that blocks several managed resources of one claim. The message is "what: why". The first
// resource to report a reason owns the claim's message and keeps it current, so the resources do not overwrite each other.
func (r *ClaimReporter) HeldUp(ctx context.Context, mg resource.Managed, c Claim, reason xpv2.ConditionReason, what, why string) error {
	what += ": "
	MarkDeletionBlocked(mg, reason, what+why)
	return r.blocked(ctx, c, reason, what+why, func(s *claimStatus) bool {
		said := s.GetCondition(steading.ConditionDeletionBlocked)
		return said.Status != corev1.ConditionTrue || said.Reason != reason || strings.HasPrefix(said.Message, what)
	})
}

// Leaving sets a deleted claim's phase to Deleting, unless it is DeletionBlocked.
func (r *ClaimReporter) Leaving(ctx context.Context, c Claim) error {
	_, err := r.update(ctx, c, func(s *claimStatus) {
		if s.phase != phaseDeletionBlocked {
			s.deleting("")
		}
	})
	return err
}

// Deleting sets a deleted claim's phase to Deleting and removes the condition DeletionBlocked.
func (r *ClaimReporter) Deleting(ctx context.Context, c Claim) error {
	return r.WaitingFor(ctx, c, "")
}

// WaitingFor is like Deleting, with a message that names the dependents that the deletion waits for. Those dependents are being deleted
// too, and report any blocker on their own claims.
func (r *ClaimReporter) WaitingFor(ctx context.Context, c Claim, message string) error {
	_, err := r.update(ctx, c, func(s *claimStatus) { s.deleting(CleanMessage(message)) })
	return err
}

// Saving is like WaitingFor, for an environment's last backup.
func (r *ClaimReporter) Saving(ctx context.Context, c Claim, message string) error {
	_, err := r.update(ctx, c, func(s *claimStatus) {
		s.saving = true
		s.deleting(CleanMessage(message))
	})
	return err
}

// SavingFailed is like Blocked, for an environment's last backup.
func (r *ClaimReporter) SavingFailed(ctx context.Context, c Claim, message string) error {
	return r.blocked(ctx, c, steading.ReasonExportFailed, message, func(s *claimStatus) bool {
		s.saving = true
		return true
	})
}

// reportDefinitions sets DefinitionsCurrent on a deleted claim. Outdated CRDs also set DeletionBlocked, unless another blocker is already
// reported.
func (r *ClaimReporter) reportDefinitions(ctx context.Context, c Claim, v definitions.Verdict) error {
	said := false
	claim, err := r.update(ctx, c, func(s *claimStatus) { said = s.setDefinitionsCurrent(v) })
	if err != nil || claim == nil || claim.GetDeletionTimestamp() == nil || !said {
		return err
	}
	r.event(claim, event.Event{Type: event.TypeWarning, Reason: event.Reason(v.Reason), Message: v.Message})
	return nil
}

// update changes the status of the claim if it is being deleted, and returns the claim if it exists.
func (r *ClaimReporter) update(ctx context.Context, c Claim, change func(*claimStatus)) (*unstructured.Unstructured, error) {
	var found *unstructured.Unstructured
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		u := &unstructured.Unstructured{}
		u.SetGroupVersionKind(c.gvk())
		if err := r.reader.Get(ctx, c.key(), u); err != nil {
			return client.IgnoreNotFound(err)
		}
		found = u
		s, err := statusOf(u)
		if err != nil {
			return err
		}
		change(s)
		if u.GetDeletionTimestamp() == nil || !s.changed {
			return nil
		}
		if err := s.writeTo(u); err != nil {
			return err
		}
		return client.IgnoreNotFound(r.client.Status().Update(ctx, u))
	})
	return found, errors.Wrapf(err, "cannot write the status of the claim %s %s", c.Kind, c.key())
}
