package notification

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// maxFaults limits how many faults and failures the condition's message lists. It is generous, because nothing else identifies the
// recipients that get no messages.
const maxFaults = 30

// notifiedCondition returns the condition Notified for the settings and their failed deliveries.
func notifiedCondition(to settings, failures []string) xpv2.Condition {
	c := xpv2.Condition{Type: steading.ConditionNotified, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now()}
	all := slices.Concat(to.faults, failures)
	listed := strings.Join(all[:min(len(all), maxFaults)], "; ")
	if rest := len(all) - maxFaults; rest > 0 {
		listed += fmt.Sprintf("; and %d more", rest)
	}
	switch {
	case len(to.faults) > 0:
		c.Reason, c.Message = steading.ReasonReceiversInvalid, "Secret "+to.secret+", which lists the URLs for notifications, has a problem: "+listed
	case len(failures) > 0:
		c.Reason, c.Message = steading.ReasonDeliveryFailed, "a delivery to a URL of Secret "+to.secret+" has not succeeded: "+listed
	default:
		c.Status, c.Reason = corev1.ConditionTrue, steading.ReasonDelivered
	}
	return c
}

func (r *reconciler) home(ctx context.Context, tenant *steading.Tenant) (*v1alpha1.Home, error) {
	home := &v1alpha1.Home{}
	return home, r.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(tenant.Name)}, home)
}

// report sets the Home's condition Notified if it has changed. If c is nil, it removes the condition.
func (r *reconciler) report(ctx context.Context, tenant *steading.Tenant, c *xpv2.Condition) error {
	home, err := r.home(ctx, tenant)
	if err != nil {
		return client.IgnoreNotFound(err) // A later check reports the result.
	}
	before := home.DeepCopy()
	if c != nil {
		home.SetConditions(*c)
	} else {
		home.Status.Conditions = slices.DeleteFunc(home.Status.Conditions, func(c xpv2.Condition) bool { return c.Type == steading.ConditionNotified })
	}
	if home.Status.Equal(&before.Status.ConditionedStatus) {
		return nil
	}
	err = r.client.Status().Patch(ctx, home, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	return errors.Wrap(client.IgnoreNotFound(err), "cannot report the result of the deliveries")
}
