package usage

import (
	"maps"

	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Transitions returns the usage transitions between two deployments. The parameter "before" is nil for an environment's first deployment.
func Transitions(before *v1alpha1.Deployed, now v1alpha1.Deployed) []v1alpha1.Transition {
	var ts []v1alpha1.Transition
	power := steading.PowerRunning
	if before == nil || before.Version != now.Version || !before.Caps.Equal(now.Caps) || !sameClass(*before, now) {
		ts = append(ts, v1alpha1.TransitionProvisioned)
	}
	if before != nil {
		power = before.Power
	}
	switch {
	case power == now.Power:
	case now.Power == steading.PowerStopped:
		ts = append(ts, v1alpha1.TransitionStopped)
	default:
		ts = append(ts, v1alpha1.TransitionStarted)
	}
	return ts
}

func sameClass(a, b v1alpha1.Deployed) bool {
	return a.Class == b.Class && maps.Equal(ptr.Deref(a.ExtendedResources, nil), ptr.Deref(b.ExtendedResources, nil))
}
