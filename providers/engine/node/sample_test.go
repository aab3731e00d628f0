package node

import (
	"context"
	"testing"
	"testing/synctest"

	"k8s.io/utils/clock"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

type readings []engine.Usage

func (r *readings) Usage(context.Context, string) (next engine.Usage, _ error) {
	next, *r = (*r)[0], (*r)[1:]
	return next, nil
}

func TestAWorkloadsCPUIsTheGrowthOfItsCounter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		meter := &readings{{CPUSeconds: 100}, {CPUSeconds: 122.5, Memory: 4096}, {CPUSeconds: 130}, {CPUSeconds: 1}}
		if use, err := measureWorkload(t.Context(), clock.RealClock{}, meter, "id"); err != nil || use != (runtimev1.Use{MilliCPU: 1500, Memory: 4096}) {
			t.Errorf("have %+v, %v", use, err)
		}
		if use, err := measureWorkload(t.Context(), clock.RealClock{}, meter, "id"); err == nil {
			t.Errorf("a workload that restarted has the figure %+v", use)
		}
	})
}
