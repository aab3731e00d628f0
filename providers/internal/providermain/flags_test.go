package providermain

import (
	"slices"
	"testing"

	"github.com/alecthomas/kong"
)

func TestAPIServerPorts(t *testing.T) {
	f := &Flags{}
	t.Setenv("API_SERVER_PORTS", "8443,16443")
	if _, err := kong.Must(f).Parse(nil); err != nil || !slices.Equal(f.APIServerPorts, []uint16{8443, 16443}) {
		t.Errorf("have %v, %v", f.APIServerPorts, err)
	}
	t.Setenv("API_SERVER_PORTS", "80")
	if _, err := kong.Must(&Flags{}).Parse(nil); err == nil {
		t.Error("the port of metadata services is taken")
	}
}
