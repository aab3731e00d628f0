package node

import (
	"errors"
	"testing"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/mock"
)

func TestANewEndpointMustBelongToTheSameMachine(t *testing.T) {
	const before, after = "tcp://192.0.2.1:2376", "ssh://192.0.2.2"
	for name, tc := range map[string]struct {
		endpoint, storedID, seenID string
		workloads                  int
		want                       error
	}{
		"SameMachine":     {after, "a", "a", 1, nil},
		"OtherMachine":    {after, "a", "b", 1, errOtherMachine},
		"NoWorkloads":     {after, "a", "b", 0, nil},
		"NeverIdentified": {after, "", "b", 1, nil},
		"Reinstalled":     {before, "a", "b", 1, nil},
	} {
		n := &v1alpha1.EngineNode{}
		n.Spec.ForProvider.Endpoint = tc.endpoint
		n.Status.AtProvider = v1alpha1.EngineNodeObservation{Endpoint: before, MachineID: tc.storedID}
		report(n, nil)
		if Reachable(n) != (tc.endpoint == before) {
			t.Errorf("%s: before the check, Reachable returns %t", name, Reachable(n))
		}
		err := acceptEndpoint(n, engine.Node{ID: tc.seenID}, tc.workloads)
		if !errors.Is(err, tc.want) || Reachable(n) != (tc.want == nil) || (n.Status.AtProvider.MachineID == tc.seenID) != (tc.want == nil) {
			t.Errorf("%s: got %v and %+v", name, err, n.Status.AtProvider)
		}
		if tc.want == nil {
			continue
		}
		if _, err := (&Engines{}).Open(t.Context(), n); !errors.Is(err, errUnverified) {
			t.Errorf("%s: the relay gets %v", name, err)
		}
	}
}

func TestWorkloadsDoNotUseTheConnectionToARevertedEndpoint(t *testing.T) {
	const verified, mistyped = "ssh://192.0.2.1", "ssh://192.0.2.11"
	n := &v1alpha1.EngineNode{}
	n.Spec.ForProvider.Endpoint = verified
	n.Status.AtProvider.Endpoint = verified
	for endpoint, want := range map[string]error{verified: nil, mistyped: errUnverified} {
		engines := &Engines{open: map[string]*connection{n.Name: {engine: mock.New(nil), endpoint: endpoint}}}
		if _, err := engines.Of(t.Context(), n); !errors.Is(err, want) {
			t.Errorf("with a connection to %s: got %v, want %v", endpoint, err, want)
		}
	}
}
