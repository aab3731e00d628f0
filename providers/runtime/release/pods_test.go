package release

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestAnOutdatedChartKeepsRunningUntilItIsReplaced(t *testing.T) {
	w := newWorld(t)
	w.runs(nil)
	w.settle()
	w.features = "workspace"
	w.want(fixture.Parameters("1", fixture.Stopped))
	w.settle()
	st := w.mg.Status.AtProvider
	if st.Reason != string(steading.ReasonChartRefused) || !strings.Contains(st.Message, "runtimeChart.version") || len(w.records()) != 1 {
		t.Fatalf("the status is %+v, and Helm's records are %q", st, w.records())
	}
	w.features = "single-copy"
	w.want(fixture.Parameters("1", fixture.Stopped, func(p *v1alpha1.ReleaseParameters) { p.Chart.Digest = "sha256:new" }))
	w.runs(nil)
	w.settle()
	if d := w.mg.Status.AtProvider.Deployed; d.Power != steading.PowerStopped {
		t.Errorf("with the new chart, %+v is deployed", d)
	}
}

func TestWritableMountsNeedAChartThatFillsThem(t *testing.T) {
	w := newWorld(t)
	w.want(fixture.Parameters("1", func(p *v1alpha1.ReleaseParameters) {
		web := steading.Service{Name: "web", Image: "nginx"}
		web.Mounts = []steading.Mount{{Path: "/data", Volume: names.MountsVolume}}
		p.Workspace = &v1alpha1.Workspace{Stack: &v1alpha1.Stack{Services: []steading.Service{web}}, Share: p.Caps}
	}))
	w.settle()
	if st := w.mg.Status.AtProvider; !strings.Contains(st.Message, "need runtime chart 0.11.0") {
		t.Errorf("the status is %+v", st)
	}
}
