package origin

import (
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// InheritedAccess returns the widest access that the environment gets by default, or "" if its source sets no limit. The status keeps the
// value, because the Origin is deleted when spec.from is removed from the claim, while the source's data stays.
func InheritedAccess(e *observed.Environment) steading.Access {
	if e.Origin != nil && e.Origin.Status.Access.NeedsLogin() {
		return e.Origin.Status.Access
	}
	return e.Status.InheritedAccess
}
