package edge

import (
	"context"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// justChanged makes old objects look recently updated, as an API server does after an update.
type justChanged struct{ client.Reader }

func (r justChanged) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	err := r.Reader.Get(ctx, key, obj, opts...)
	obj.SetGeneration(2)
	obj.SetManagedFields([]metav1.ManagedFieldsEntry{{Time: &metav1.Time{Time: now}}})
	return err
}

func TestExternalDNSIsNotReportedWithinItsInterval(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge()
	w.converge(mg)
	w.e.system = justChanged{w}
	for after, blamed := range map[time.Duration]bool{70 * time.Second: false, 3 * time.Minute: true} {
		w.clock.SetTime(now.Add(after))
		w.converge(mg)
		if m := mg.Status.AtProvider.Exposed.Message; strings.Contains(m, "external-dns has not") != blamed {
			t.Errorf("%s after a change it says %q", after, m)
		}
	}
}
