package usage

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/usage"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// A Log writes and reads the UsageEvents in steading-system.
type Log struct {
	// Client writes events, and reads Tenants, Environments and Placements from its cache.
	Client client.Client
	// Reader must be uncached, so that Provisioned sees every event.
	Reader client.Reader
}

// An Entry holds the data of one transition of an environment.
type Entry struct {
	// Identity of the environment.
	Identity   v1alpha1.Identity
	Transition v1alpha1.Transition
	// Revision is the Helm release's revision, or the Workload's generation, at the transition. It is 0 for Deleted.
	Revision int64
	// Made is the revision's creation time. It distinguishes reinstalls, whose revisions restart at 1. It is zero for Deleted.
	Made time.Time
	// Time is when the transition was observed.
	Time time.Time
	// Version is the deployed version, if any.
	Version string
	// Context is the context that the environment runs on.
	Context string
	Caps    *steading.Resources
	// Class and ExtendedResources are the environment's class and its extended resources. Both may be empty.
	Class             string
	ExtendedResources *map[string]int64
}

// Name returns the event's deterministic name.
func (e Entry) Name() string {
	of := fmt.Appendf(nil, "%s/%s/%d", e.Identity.UID, e.Transition, e.Revision)
	if !e.Made.IsZero() {
		of = fmt.Appendf(of, "/%d", e.Made.Unix())
	}
	sum := sha256.Sum256(of)
	return fmt.Sprintf("%s-%s-%s", names.Environment(e.Identity.Tenant, e.Identity.Environment),
		strings.ToLower(string(e.Transition)), hex.EncodeToString(sum[:5]))
}

// Record creates a transition's event. It is idempotent.
func (l Log) Record(ctx context.Context, e Entry) error {
	tenant := &steading.Tenant{}
	if err := l.Client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: e.Identity.Tenant}, tenant); client.IgnoreNotFound(err) != nil {
		return errors.Wrapf(err, "cannot read tenant %s", e.Identity.Tenant)
	}
	event := &v1alpha1.UsageEvent{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: names.SystemNamespace,
			Name:      e.Name(),
			Labels: map[string]string{
				names.LabelTenant:      e.Identity.Tenant,
				names.LabelEnvironment: e.Identity.Environment,
				names.LabelComposite:   string(e.Identity.UID),
			},
		},
		Spec: v1alpha1.UsageEventSpec{
			Identity:   e.Identity,
			Transition: e.Transition,
			Time:       metav1.NewTime(e.Time),
			Version:    e.Version,
			Context:    e.Context,
			Person:     l.personOf(ctx, e.Identity),
			Caps:       e.Caps,

			TenantUID:         tenant.UID,
			WhileStopped:      whileStopped(tenant),
			Class:             e.Class,
			ExtendedResources: e.ExtendedResources,
		},
	}
	err := l.Client.Create(ctx, event)
	if kerrors.IsAlreadyExists(err) {
		return nil
	}
	return errors.Wrapf(err, "cannot record that environment %s/%s was %s", e.Identity.Tenant, e.Identity.Environment,
		strings.ToLower(string(e.Transition)))
}

// personOf returns the user whom an environment belongs to, as the kubectl plugin shows it, or "". It reads only caches and ignores errors,
// because recording the event is more important than recording its user.
func (l Log) personOf(ctx context.Context, id v1alpha1.Identity) string {
	placement, claim := &v1alpha1.Placement{}, framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	_ = l.Client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(id.Tenant, id.Environment)}, placement)
	_ = l.Client.Get(ctx, client.ObjectKey{Namespace: names.TenantNamespace(id.Tenant), Name: id.Environment}, claim)
	return cmp.Or(placement.Spec.ForProvider.Request.Person, claim.GetAnnotations()[names.AnnotationUpBy])
}

// whileStopped returns the tenant's policy for stopped environments. It is empty only if the Tenant no longer exists.
func whileStopped(t *steading.Tenant) steading.StoppedPolicy {
	if t.Name == "" {
		return ""
	}
	return usage.PolicyOf(t)
}

// Provisioned returns the composite's latest Provisioned event, or nil.
func (l Log) Provisioned(ctx context.Context, composite types.UID) (*v1alpha1.UsageEventSpec, error) {
	events := &v1alpha1.UsageEventList{}
	err := l.Reader.List(ctx, events, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelComposite: string(composite)})
	if err != nil {
		return nil, errors.Wrap(err, "cannot list the usage events of an environment")
	}
	slices.SortFunc(events.Items, newestFirst)
	i := slices.IndexFunc(events.Items, func(e v1alpha1.UsageEvent) bool { return e.Spec.Transition == v1alpha1.TransitionProvisioned })
	if i < 0 {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	return &events.Items[i].Spec, nil
}

// Recent lists the tenant's last n transitions, newest first.
func Recent(ctx context.Context, r client.Reader, tenant string, n int) ([]steading.UsageRecord, error) {
	events := &v1alpha1.UsageEventList{}
	err := r.List(ctx, events, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: tenant})
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list the usage events of tenant %s", tenant)
	}
	slices.SortFunc(events.Items, newestFirst)
	records := make([]steading.UsageRecord, 0, n)
	for _, e := range events.Items[:min(n, len(events.Items))] {
		records = append(records, steading.UsageRecord{
			Time:        e.Spec.Time,
			Environment: e.Spec.Identity.Environment,
			Transition:  string(e.Spec.Transition),
			Version:     e.Spec.Version,
			Context:     e.Spec.Context,
		})
	}
	return records, nil
}

// newestFirst orders events by time, and within one second by lifecycle stage.
func newestFirst(a, b v1alpha1.UsageEvent) int {
	return cmp.Or(
		b.Spec.Time.Compare(a.Spec.Time.Time),
		cmp.Compare(stage[b.Spec.Transition], stage[a.Spec.Transition]),
		cmp.Compare(a.Name, b.Name),
	)
}

var stage = map[v1alpha1.Transition]int{
	v1alpha1.TransitionProvisioned: 1,
	v1alpha1.TransitionStarted:     2,
	v1alpha1.TransitionStopped:     3,
	v1alpha1.TransitionDeleted:     4,
}
