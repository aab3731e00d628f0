package workload

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

func TestCPUWeightAndIOLimitsChangeInPlace(t *testing.T) {
	w := &v1alpha1.Workload{}
	w.Spec.ForProvider.State = v1alpha1.WorkloadRunning
	before := wantedBy(w)
	have := engine.Workload{State: engine.Running, Revision: before.revision(), Limits: before.limits}

	w.Spec.ForProvider.Host = &v1alpha1.HostAccess{CPUWeight: engine.DefaultCPUWeight}
	if got := wantedBy(w).next(have); got != nothing {
		t.Errorf("with the default weight written out, the container is %s", got)
	}

	w.Spec.ForProvider.Host = &v1alpha1.HostAccess{CPUWeight: 50, MemoryReservation: new(resource.MustParse("16Mi")), IO: []v1alpha1.IOLimit{
		{Device: "/dev/sda", ReadIOPS: 10, WriteIOPS: 20, ReadBandwidth: new(resource.MustParse("1Mi")), WriteBandwidth: new(resource.MustParse("2M"))},
	}}
	want := engine.Limits{Tasks: engine.DefaultTasks, CPUWeight: 50, MemoryReservation: 16 << 20, IO: map[string]engine.Rates{
		"/dev/sda": {ReadIOPS: 10, WriteIOPS: 20, ReadBytes: 1 << 20, WriteBytes: 2e6},
	}}
	after := wantedBy(w)
	if diff := cmp.Diff(want, after.limits); diff != "" || after.next(have) != resize {
		t.Errorf("the container is %q, with these limits:\n%s", after.next(have), diff)
	}
}
