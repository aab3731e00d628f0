package doctor

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// checkNotifications reports the Tenants whose notifications are not delivered, and suggests notifications for those without any.
func (c cluster) checkNotifications(ctx context.Context) finding {
	tenants, err := client.List[steading.Tenant](ctx, c.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("Tenants", err)
	}
	return evaluateNotifications(tenants)
}

func evaluateNotifications(tenants []steading.Tenant) finding {
	const suggestion = "set spec.notifications of a Tenant, as described in docs/operate/notifications.md"
	var (
		problems []string
		working  int
	)
	for _, t := range tenants {
		switch notified := t.Status.GetCondition(steading.ConditionNotified); {
		case t.Spec.Notifications == nil:
		case notified.Status == corev1.ConditionTrue:
			working++
		default:
			problems = append(problems, strings.TrimSuffix(fmt.Sprintf("tenant %s may miss notifications: %s", t.Name, notified.Message), ": "))
		}
	}
	switch {
	case len(problems) > 0:
		return warning("%s", strings.Join(problems, "; "))
	case working == 0:
		return absent("failed backups and other problems are sent to nobody: %s", suggestion)
	case working < len(tenants):
		return good("%d of %d tenants are notified of their problems; for the others, %s", working, len(tenants), suggestion)
	default:
		return good("every tenant is notified of its problems")
	}
}
