package workload

import (
	"net/netip"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/engine/node"
)

func TestAnUpgradeReplacesNoContainer(t *testing.T) {
	p := v1alpha1.WorkloadParameters{
		Node: "a", Image: "redis", Args: []string{"x"}, Publish: []int32{80},
		State: v1alpha1.WorkloadStopped, MaxTasks: 20, PullSecrets: []string{"s"}, Host: &v1alpha1.HostAccess{CPUSet: "0"},
		StopTimeoutSeconds: 5, AcceptLoss: "lost-1", Environment: &v1alpha1.WorkloadEnvironment{Ports: &[]steading.Port{{Port: 80}}},
	}
	const stored = `{"node":"a","image":"redis","args":["x"],"publish":[80],"host":{},"resources":{"cpu":"0","memory":"0"}}`
	if settingsOf(p) != digest([]byte(stored)) {
		t.Error("the digest of the settings has changed: keep the order of the fields, and make new ones omitempty")
	}
}

func TestASingleRunStartsOnlyOnceItIsRecorded(t *testing.T) {
	created := engine.Workload{ID: "1", State: engine.Stopped}
	for name, tc := range map[string]struct {
		recorded     string
		have         engine.Workload
		ends, exited bool
	}{
		"New":      {},
		"Created":  {have: created, ends: true},
		"Recorded": {recorded: "1", have: created},
		"Ran":      {"1", engine.Workload{ID: "1", State: engine.Stopped, StartedAt: time.Now()}, true, true},
		"Removed":  {recorded: "1", ends: true, exited: true},
	} {
		w, e := &v1alpha1.Workload{}, &external{have: tc.have, engines: &node.Engines{Ledger: ledger.New(nil)}}
		record(w, wanted{}, tc.have)
		if ends := e.observeOnce(t.Context(), w, tc.recorded); ends != tc.ends || (w.Status.AtProvider.ExitCode != nil) != tc.exited {
			t.Errorf("%s: the reconcile ends: %t, with %+v", name, ends, w.Status.AtProvider)
		}
	}
}

func TestOnlyAnotherAddressReplacesAContainerWithPorts(t *testing.T) {
	ports := map[uint16]netip.AddrPort{80: netip.MustParseAddrPort("192.0.2.1:20000")}
	for name, tc := range map[string]struct {
		address string
		ports   map[uint16]netip.AddrPort
		want    step
	}{
		"Unchanged": {"192.0.2.1", ports, nothing},
		"Changed":   {"192.0.2.2", ports, create},
		"NoPorts":   {"192.0.2.2", nil, nothing},
	} {
		if got := (wanted{address: netip.MustParseAddr(tc.address)}).next(engine.Workload{State: engine.Running, Ports: tc.ports}); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
