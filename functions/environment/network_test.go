package environment_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestIsolationFollowsTheClaimExceptWhilePlanned(t *testing.T) {
	isolated := &steading.Network{Isolated: true, Allow: []steading.Destination{{Namespace: "git"}}}
	l := provisioned(t)
	for i, step := range []struct {
		state       steading.EnvironmentState
		asked, want *steading.Network
	}{
		{steading.StatePlanned, isolated, nil},
		{steading.StateRunning, isolated, isolated},
		{steading.StatePlanned, nil, isolated},
		{steading.StateRunning, &steading.Network{}, nil},
	} {
		l.setSpec(func(s *steading.EnvironmentSpec) { s.State, s.Network = step.state, step.asked }).run()
		edit(t, l.in, boundary, func(b *runtimev1.Boundary) {
			if diff := cmp.Diff(step.want, b.Spec.ForProvider.Network); diff != "" {
				t.Errorf("step %d: -want +got:\n%s", i, diff)
			}
		})
	}
}
