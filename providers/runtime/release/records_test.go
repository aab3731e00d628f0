package release

import (
	"context"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestRecordsAreAdoptedOnce(t *testing.T) {
	for name, event := range map[string]func(*world){
		"an upgrade, also after a rollback": func(w *world) { w.mg.Status.AtProvider.RecordKey = "" },
		"a new key":                         func(w *world) { w.key = helm.RecordKey("another") },
		"a recovery": func(w *world) {
			w.mg.Status = v1alpha1.ReleaseStatus{}
			claim := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev"}}
			must(t, w.Delete(t.Context(), claim))
			claim.Annotations = map[string]string{names.AnnotationAdoptFrom: "uid-0"}
			must(t, w.Create(t.Context(), claim))
		},
	} {
		w := newWorld(t)
		w.runs(nil)
		w.settle()
		w.settle()
		if w.adoptions != 0 {
			t.Fatal("a new Release adopts records, which only a tenant can have written")
		}
		event(w)
		w.restart()
		w.settle()
		w.settle()
		if w.adoptions != 1 || len(w.records()) != 1 {
			t.Errorf("after %s, there are %d adoptions and the records %q", name, w.adoptions, w.records())
		}
	}
}

type panickingSource struct{ fakeSource }

func (panickingSource) chart(context.Context, v1alpha1.ReleaseParameters) func() ([]byte, error) {
	panic("a secret value")
}

func TestAPanicFailsOnlyItsRelease(t *testing.T) {
	w := newWorld(t)
	w.e.source = panickingSource{fakeSource{w}}
	w.settle()
	st := w.mg.Status.AtProvider
	if st.Reason != string(steading.ReasonDeployFailed) || !strings.Contains(st.Message, "crashed") || strings.Contains(st.Message, "secret value") {
		t.Errorf("the status is %+v", st)
	}
	w.e.source = fakeSource{w}
	w.want(fixture.Parameters("2"))
	w.runs(nil)
	w.settle()
	if st := w.mg.Status.AtProvider; st.State != v1alpha1.ReleaseDeployed {
		t.Errorf("after the panic, the status stays %+v", st)
	}
}
