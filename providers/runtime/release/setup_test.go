package release

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func TestConfigSetsTheWaits(t *testing.T) {
	w := newWorld(t, &v1alpha1.ClusterProviderConfig{
		ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig},
		Spec:       v1alpha1.ProviderConfigSpec{SchedulingPatience: "3m", HookTimeout: "2h"},
	})
	e := &external{}
	must(t, (&connector{client: w}).configure(t.Context(), e, w.mg))
	hooks := e.circumstancesOf(client.ObjectKeyFromObject(w.mg), observation{}).Wait
	if e.patience != 3*time.Minute || hooks.Patience != 3*time.Minute || hooks.Timeout != 2*time.Hour {
		t.Errorf("pods wait %s for a node, hooks wait %s and run for %s; want 3m, 3m and 2h", e.patience, hooks.Patience, hooks.Timeout)
	}
}
