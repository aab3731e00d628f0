package install

import (
	"fmt"
	"strings"
	"testing"
)

func TestAPIServerPortsReachPoliciesAndProviders(t *testing.T) {
	changed := 0
	before := template(t, "")
	for id, object := range template(t, "apiServerPorts: [8443, 16443]") {
		added := " map[name:API_SERVER_PORTS value:8443,16443]"
		if strings.Contains(id, "NetworkPolicy") {
			added = " map[port:8443 protocol:TCP] map[port:16443 protocol:TCP]"
		}
		head, tail, found := strings.Cut(fmt.Sprint(object), added)
		if head+tail != fmt.Sprint(before[id]) || found && !strings.Contains(id, "provider") {
			t.Errorf("%s is now %v", id, object)
		}
		if found {
			changed++
		}
	}
	if changed != 5 {
		t.Errorf("%d objects have the ports, want the egress policy, and the runtime of each provider", changed)
	}
	if _, err := render(loadChart(t), "apiServerPorts: [80]"); err == nil {
		t.Error("the port of metadata services is taken")
	}
}

func TestRelaysCanBeTurnedOff(t *testing.T) {
	for values, want := range map[string]int{"": 0, "relay: {enabled: false}": 2} {
		off := 0
		for _, object := range template(t, values) {
			off += strings.Count(fmt.Sprint(object), "map[name:RELAY_ADDRESS value:0]")
		}
		if off != want {
			t.Errorf("%q turns off %d relays, want %d", values, off, want)
		}
	}
}
