package cli

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
)

// Requesting a different node type for a running platform must fail. Otherwise the user would assume that the requested type is in use.
func TestRunningNodeTypeCannotChange(t *testing.T) {
	s := &supervisor{node: local.NodeKWOK, platform: &platform.Platform{}}
	m := s.install(t.Context(), upRequest{Node: local.NodeContainerd})
	if !m.Last || !strings.Contains(m.Error, "cannot switch to NODE=containerd while the platform runs with kwok: run `make down` first") || !strings.Contains(m.Error, "make down") {
		t.Errorf("got %+v", m)
	}
}
