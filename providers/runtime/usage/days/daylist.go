package days

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/usage"
)

// A dayList holds a tenant's most recent UsageDays in one namespace.
type dayList struct {
	namespace string
	days      []v1alpha1.UsageDay
}

func (r *Reconciler) listDays(ctx context.Context, namespace, tenant string, since time.Time) (dayList, error) {
	selector, err := labels.Parse(names.LabelTenant + "=" + tenant + "," + usage.Since(since))
	list := &v1alpha1.UsageDayList{}
	if err == nil {
		err = r.Uncached.List(ctx, list, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector})
	}
	return dayList{namespace, list.Items}, errors.Wrapf(err, "cannot list the usage days of tenant %s", tenant)
}

// completeUntil returns the time from which the tenant's copies of its UsageDays may be missing. The result is never later than the
// parameter "since".
func (s dayList) completeUntil(tenant types.UID, since time.Time) time.Time {
	found := false
	for i := range s.days {
		if d := &s.days[i].Spec; d.TenantUID == tenant {
			found = true
			if d.Start.Time.Before(since) {
				since = d.Start.Time
			}
		}
	}
	if !found {
		return time.Unix(0, 0)
	}
	return since
}

// write creates the new UsageDays before it updates the existing ones. The previously newest UsageDay therefore stays marked as the newest
// until all later days exist. After a crash, the work resumes from that day.
func (r *Reconciler) write(ctx context.Context, s dayList, days []v1alpha1.UsageDay) error {
	var changed []*v1alpha1.UsageDay
	for _, want := range days {
		i := slices.IndexFunc(s.days, func(d v1alpha1.UsageDay) bool { return d.Name == want.Name })
		if i < 0 {
			created := want.DeepCopy()
			created.Namespace = s.namespace
			if err := client.IgnoreAlreadyExists(r.Client.Create(ctx, created)); err != nil {
				return errors.Wrapf(err, "cannot create usage day %s/%s", s.namespace, want.Name)
			}
			continue
		}
		have := &s.days[i]
		if have.Labels[names.LabelNextDay] != want.Labels[names.LabelNextDay] || !equality.Semantic.DeepEqual(have.Spec, want.Spec) {
			updated := have.DeepCopy()
			maps.Copy(updated.Labels, want.Labels)
			want.Spec.DeepCopyInto(&updated.Spec)
			changed = append(changed, updated)
		}
	}
	for _, d := range changed {
		if err := r.Client.Update(ctx, d); err != nil {
			return errors.Wrapf(err, "cannot update usage day %s/%s", s.namespace, d.Name)
		}
	}
	return nil
}

// namespaceGone reports whether a write failed because the tenant's namespace is deleted, or does not exist yet.
func namespaceGone(err error) bool {
	return kerrors.IsNotFound(err) || kerrors.HasStatusCause(err, corev1.NamespaceTerminatingCause)
}
