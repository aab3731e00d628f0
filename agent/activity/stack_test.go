package activity

import (
	"net"
	"testing"
	"time"
)

func TestServicesDoNotKeepEachOtherAwake(t *testing.T) {
	checked := Check{Period: 10 * time.Second}
	for name, tc := range map[string]struct {
		web, db Sample
		want    Use
	}{
		"a worker polls":      {Sample{Dialed: 60, Accepted: 6}, Sample{Accepted: 60}, Use{}},
		"somebody asks":       {Sample{Dialed: 60, Accepted: 9}, Sample{Accepted: 60}, Use{Connections: true}},
		"somebody stays":      {Sample{Connections: 1}, Sample{}, Use{Connections: true}},
		"a shell is open":     {Sample{}, Sample{Sessions: 1}, Use{Sessions: true}},
		"the database labors": {Sample{}, Sample{CPU: 5 * time.Second}, Use{CPU: true}},
	} {
		if got := UseOf([]Pod{{Now: tc.web, Check: checked}, {Now: tc.db}}, time.Minute); got != tc.want {
			t.Errorf("%s: %+v, want %+v", name, got, tc.want)
		}
	}
	in := ParseInternalTraffic(InternalTraffic{Pods: []string{"10.0.0.2", "fd00::2"}, Forwarded: []uint64{5432}}.Command()[len(Command()):])
	for peer, want := range map[string]bool{"10.0.0.2": true, "::ffff:10.0.0.2": true, "fd00::2": true, "10.0.0.3": false, "127.0.0.1": false} {
		if in.has(net.ParseIP(peer), 80, 40000) != want {
			t.Errorf("%s is inside: %t", peer, !want)
		}
	}
	if !in.has(net.IPv6loopback, 5432, 40000) {
		t.Error("a forwarded port counts as use")
	}
}
