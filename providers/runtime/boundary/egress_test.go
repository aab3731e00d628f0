package boundary

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/internal/addressfilter"
)

func TestAnotherAPIServerPortReachesExistingNamespaces(t *testing.T) {
	w, b := newWorld(t, nil, claim()), boundary()
	converge(t, w, b)
	w.e.o.APIServerPorts = []uint16{16443}
	converge(t, w, b)
	got := &networkingv1.NetworkPolicy{}
	if err := w.Get(t.Context(), client.ObjectKey{Namespace: "acme-dev", Name: egressPolicy}, got); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(addressfilter.Egress(16443), got.Spec.Egress); diff != "" {
		t.Errorf("-want +got\n%s", diff)
	}
}
