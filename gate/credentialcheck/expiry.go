package credentialcheck

import (
	"fmt"
	"time"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/shellword"
)

// expiryNotice is how long before the expiry of a CI invitation the warnings begin. Contexts give the same notice for their credentials.
const expiryNotice = 30 * 24 * time.Hour

// ExpiryWarning returns a warning with the remedy if an Account has a CI invitation that expires soon or has expired, and "" otherwise.
// tenants lists the tenants in which the user has a role.
func ExpiryWarning(a *v1alpha1.Account, tenants []string, now time.Time) string {
	invitation := a.Spec.Invitation
	if invitation == nil || !invitation.CI || IsVoid(a) || invitation.ExpiresAt.Sub(now) > expiryNotice {
		return ""
	}
	verb := "expires"
	if now.After(invitation.ExpiresAt.Time) {
		verb = "expired"
	}
	command := "kubectl steading invite " + shellword.QuoteIfNeeded(a.Spec.User) + " --ci --replace"
	if len(tenants) > 0 {
		command += " --tenant " + tenants[0]
	}
	if len(tenants) > 1 {
		command += " --multi-tenant"
	}
	return fmt.Sprintf("the CI invitation of %s %s at %s. To renew it, an operator stores the link that this command prints as the CI secret STEADING_LOGIN: %s",
		a.Spec.User, verb, invitation.ExpiresAt.UTC().Format("2006-01-02 15:04 MST"), command)
}
