package workload

import (
	"strings"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

func TestEachLossHasToBeAccepted(t *testing.T) {
	w, e := &v1alpha1.Workload{}, &external{}
	w.Spec.ForProvider.Volumes = []v1alpha1.Volume{{Name: "home", Path: "/home"}}
	data := engine.ImageVolume("/data")
	all := map[string]string{"home": "/home", data: "/data", "dropped": "/dropped"}
	sees := func(have engine.Workload, want string) string {
		t.Helper()
		e.have = have
		record(w, wanted{}, have)
		loss := e.loss(w)
		if !strings.Contains(loss, want) || (loss == "") != (want == "") {
			t.Fatalf("got %q, want %q", loss, want)
		}
		_, value, _ := strings.Cut(loss, "acceptLoss: ")
		return value
	}
	sees(engine.Workload{State: engine.Stopped, Volumes: all}, "")
	sees(engine.Workload{}, "") // The container never ran.
	for run := range int64(2) {
		sees(engine.Workload{State: engine.Stopped, Volumes: all, StartedAt: time.Unix(run, 0)}, "")
		sees(engine.Workload{Volumes: map[string]string{"home": "", data: ""}}, "")
		w.Spec.ForProvider.AcceptLoss = sees(engine.Workload{Volumes: map[string]string{"home": ""}}, "files in /data, as")
		w.Spec.ForProvider.AcceptLoss = sees(engine.Workload{}, "files in /home, /data, as")
		sees(engine.Workload{}, "")
	}
}
