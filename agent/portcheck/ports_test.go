package portcheck

import (
	"net"
	"strings"
	"testing"
)

func TestLocalhostOnlyListenerIsReported(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close() //nolint:errcheck // The listener never accepts a connection.
	ports, err := Listening("/proc")
	if err != nil {
		t.Fatal(err)
	}
	port := int32(l.Addr().(*net.TCPAddr).Port) //nolint:forcetypeassert // It is a TCP listener.
	if have := ports.Problem([]Port{{"web", port}}); !strings.Contains(have, "(web) is open on localhost only") {
		t.Errorf("have %q", have)
	}
}

func TestProblem(t *testing.T) {
	ports := Ports{Open: []int32{80}, Local: []int32{80}}
	if have := ports.Problem([]Port{{"web", 80}}); have != "" {
		t.Errorf("an open port: %q", have)
	}
	if have := ports.Problem([]Port{{"web", 80}, {"a", 1}, {"b", 2}}); !strings.HasPrefix(have, "nothing listens on port 1 (a), 2 (b):") {
		t.Errorf("silent ports: %q", have)
	}
}
