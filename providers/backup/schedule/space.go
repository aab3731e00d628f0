package schedule

import steading "github.com/steading-dev/steading/apis/v1alpha1"

// warnOfSpace adds the warning about a nearly full store, unless it is empty.
func (p *plan) warnOfSpace(warning string) {
	if warning != "" {
		p.problem(steading.ReasonStoreNearlyFull, "%s", warning)
	}
}
