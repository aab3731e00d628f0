package release

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// continueTimeout limits how long a deployment waits for the execs that let its early pods continue.
const continueTimeout = 10 * time.Second

// startsEarly reports whether a deployment creates pods that wait for a restore. Only the first install does, because no container has run before it.
func (e *external) startsEarly(p v1alpha1.ReleaseParameters) bool {
	return p.StartsEarly && p.Power == steading.PowerStopped && len(e.history) == 0
}

// onlyEndsWait reports whether a deployment starts the environment exactly as it was installed for its restore.
func (e *external) onlyEndsWait(p v1alpha1.ReleaseParameters) bool {
	p.Power, p.StartsEarly = steading.PowerStopped, true
	return len(e.history) == 1 && e.history[0].Request == digest(p, e.settings.version.from()...)
}

// continueEarlyPods lets the pods that have waited for a restore continue, if a deployment starts the environment.
func (e *external) continueEarlyPods(ctx context.Context, p v1alpha1.ReleaseParameters) {
	// The context is canceled instead of timing out, so that one slow node does not trip the whole cluster's breaker.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer time.AfterFunc(continueTimeout, cancel).Stop()
	cached, whole := &corev1.PodList{}, &corev1.PodList{}
	if p.Power == steading.PowerStopped || rollout.List(ctx, e.cache, p, cached) != nil || !slices.ContainsFunc(cached.Items, earlystart.IsWaiting) {
		return
	}
	if rollout.List(ctx, e.client, p, whole) == nil {
		earlystart.EndWait(ctx, whole.Items, e.cluster.Exec)
	}
}
