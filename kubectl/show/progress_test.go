package show

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/kubectl/chain"
)

func TestAFailureFromBeforeTheWaitIsNoProgress(t *testing.T) {
	with := func(state chain.State) *chain.Chain {
		web := chain.Part{Kind: chain.KindService, Name: "web", State: state, Message: "it keeps crashing"}
		c := &chain.Chain{Summary: chain.Summary{Phase: "Provisioning", State: chain.Waiting}, Root: chain.Part{Parts: []chain.Part{web}}}
		if state == chain.Broken {
			c.Cause = &chain.Cause{State: state, Reason: "Failed", Message: web.Message, Path: []chain.Part{web}}
		}
		return c
	}
	var lines progressLines
	for i, step := range []struct {
		web  chain.State
		want string
	}{{chain.Broken, "Provisioning"}, {chain.Waiting, ""}, {chain.Broken, "Provisioning: service web: it keeps crashing"}} {
		if got := strings.TrimPrefix(lines.next(with(step.web)), chain.Waiting.Mark()+" "); got != step.want {
			t.Errorf("step %d: got %q, want %q", i, got, step.want)
		}
	}
}
