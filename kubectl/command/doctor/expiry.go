package doctor

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/disposable"
	"github.com/steading-dev/steading/kubectl/command/invite"
)

// maxExpiring is the maximum number of expiring environments that a finding describes.
const maxExpiring = 5

// checkExpiry checks for CI invitations, credentials of Contexts and environments that expire soon.
func (c cluster) checkExpiry(ctx context.Context) finding {
	tenants, err := client.List[steading.Tenant](ctx, c.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace})
	if kerrors.IsNotFound(err) {
		return absent("Steading is not installed")
	}
	if err != nil {
		return readFailed("Tenants", err)
	}
	accounts, err := client.List[v1alpha1.Account](ctx, c.Caller, client.Ref{Resource: v1alpha1.GroupVersion.WithResource("accounts")})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("Accounts", err)
	}
	contexts, err := client.List[*steading.Context](ctx, c.Caller, client.Ref{Resource: client.Contexts})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("Contexts", err)
	}
	environments, err := client.List[*steading.Environment](ctx, c.Caller, client.Ref{Resource: client.Environments})
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("Environments", err)
	}
	now := time.Now()
	warnings := slices.Concat(invite.ExpiryWarnings(accounts, tenants, now), expiringCredentials(contexts), c.expiringEnvironments(ctx, environments, now))
	return adviceOr(warnings, good("no CI invitation, Context credential or environment expires soon, apart from previews and sandboxes"))
}

func expiringCredentials(all []*steading.Context) (warnings []string) {
	for _, on := range all {
		if current := on.Status.GetCondition(steading.ConditionCredentialCurrent); current.Status == corev1.ConditionFalse {
			warnings = append(warnings, fmt.Sprintf("Context %s/%s: %s", client.TenantOf(on), on.Name, current.Message))
		}
	}
	return warnings
}

// expiringEnvironments omits previews and the sandboxes of coding agents, because they are meant to expire.
func (c cluster) expiringEnvironments(ctx context.Context, all []*steading.Environment, now time.Time) (warnings []string) {
	all = slices.DeleteFunc(all, func(e *steading.Environment) bool {
		return !client.ExpiresSoon(e, now) || disposable.Is(e)
	})
	slices.SortStableFunc(all, func(a, b *steading.Environment) int {
		return a.Status.Schedule.ExpiresAt.Compare(b.Status.Schedule.ExpiresAt.Time)
	})
	for _, e := range all[:min(len(all), maxExpiring)] {
		warnings = append(warnings, c.Caller.ExpiryWarning(ctx, e))
	}
	if more := len(all) - maxExpiring; more > 0 {
		warnings = append(warnings, fmt.Sprintf("%d more environments expire soon", more))
	}
	return warnings
}
