package admission

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAPlanForAnotherEnvironmentMatchesItsOwnPlanAndGrantsNothing(t *testing.T) {
	dev, larger := asks("dev").holds(steading.PlatformContext), sized(sizeOf("8", "20Gi", "4Gi"))
	forDev := func(r *v1alpha1.Request) { r.PlanFor = "dev" }
	own := Decide(tenant(limit(1), with(dev.now(larger, dryRun))))[0]
	got := Decide(tenant(limit(1), with(dev, asks("draft", larger, dryRun, forDev), asks("real", forDev))))
	if diff := cmp.Diff(own.Plan, got[1].Plan); diff != "" || len(own.Plan) == 0 {
		t.Errorf("-own plan, +draft's:\n%s", diff)
	}
	if got[1].Granted != nil || !got[0].Granted.Grant.Caps.Equal(*small()) {
		t.Errorf("the plan changed what is held: %+v", got)
	}
	if got[2].Refusal == nil {
		t.Error("a real request passed the limit under another's name")
	}
}

func TestAPlanCountsRetainedVolumes(t *testing.T) {
	for size, fits := range map[int64]bool{2 << 30: true, 3 << 30: false} {
		retains := func(r *v1alpha1.Request) { r.RetainedVolumes = []int64{size} }
		plan := Decide(tenant(with(asks("draft", sized(sizeOf("8", "20Gi", "4Gi")), dryRun, retains))))[0].Plan
		if last := plan[len(plan)-1]; strings.Contains(last, "the retained volumes (") == fits || strings.Contains(last, "purge") == fits {
			t.Errorf("with %d retained bytes, the plan is %q", size, plan)
		}
	}
}
