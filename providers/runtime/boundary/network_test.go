package boundary

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
)

// Network policies are additive, so isolating an environment must replace the permissive egress rules instead of adding rules.
func TestIsolationReplacesTheEgressRules(t *testing.T) {
	w, b := newWorld(t, nil, claim()), boundary()
	allow := []steading.Destination{{Namespace: "git"}}
	for i, step := range []struct {
		network *steading.Network
		want    []networkingv1.NetworkPolicyEgressRule
	}{
		{nil, addressfilter.Egress()},
		{&steading.Network{Isolated: true, Allow: allow}, addressfilter.IsolatedEgress(allow)},
		{&steading.Network{Isolated: true}, addressfilter.IsolatedEgress(nil)},
		{&steading.Network{}, addressfilter.Egress()},
	} {
		b.Spec.ForProvider.Network = step.network
		converge(t, w, b)
		got := &networkingv1.NetworkPolicy{}
		must(t, w.Get(t.Context(), client.ObjectKey{Namespace: "acme-dev", Name: egressPolicy}, got))
		if diff := cmp.Diff(step.want, got.Spec.Egress); diff != "" {
			t.Errorf("step %d: -want +got:\n%s", i, diff)
		}
	}
}
