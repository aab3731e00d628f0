package workload

import (
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/internal/framework"
)

func TestReadiness(t *testing.T) {
	now := time.Now()
	for name, tc := range map[string]struct {
		have   engine.Workload
		reason xpv2.ConditionReason
		again  time.Duration
	}{
		"JustStarted":   {engine.Workload{State: engine.Running, StartedAt: now}, xpv2.ReasonAvailable, 0},
		"BeingResized":  {engine.Workload{State: engine.Running, Limits: engine.Limits{Memory: 1}}, xpv2.ReasonAvailable, 0},
		"Exited":        {engine.Workload{State: engine.Stopped}, v1alpha1.ReasonUpdating, 0},
		"JustRestarted": {engine.Workload{State: engine.Running, Restarts: 1, StartedAt: now.Add(-time.Second)}, steading.ReasonContainerCrashing, 9 * time.Second},
		"Recovered":     {engine.Workload{State: engine.Running, Restarts: 1, StartedAt: now.Add(-steadyAfter)}, xpv2.ReasonAvailable, 0},
		"ClockFarAhead": {engine.Workload{State: engine.Running, Restarts: 1, StartedAt: now.Add(time.Hour)}, xpv2.ReasonAvailable, 0},
	} {
		w := &v1alpha1.Workload{}
		framework.MarkReady(w)
		again := report(w, wanted{}, tc.have, now)
		if got := w.GetCondition(xpv2.TypeReady).Reason; got != tc.reason || again != tc.again {
			t.Errorf("%s: got %s, again in %s; want %s, again in %s", name, got, again, tc.reason, tc.again)
		}
	}
}

func TestAKillForMemoryIsReportedAfterTheRestart(t *testing.T) {
	w, now := &v1alpha1.Workload{}, time.Now()
	framework.MarkNotReady(w, steading.ReasonContainerCrashing, "the container exited with code 137")
	report(w, wanted{}, engine.Workload{State: engine.Running, Restarts: 1, StartedAt: now, OutOfMemory: true}, now)
	if got := w.GetCondition(xpv2.TypeReady).Message; !strings.Contains(got, "ran out of memory: raise") {
		t.Errorf("got %q", got)
	}
}
