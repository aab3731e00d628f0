package workload

import (
	"errors"
	"net"
	"testing"

	"golang.org/x/sync/singleflight"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/virt"
	"github.com/steading-dev/steading/test/fakes/yavirtd"
)

// newVM returns a virtual machine Workload that has been reconciled to the given state, and its reconciler.
func newVM(t *testing.T, state v1alpha1.WorkloadState) (*external, *v1alpha1.Workload) {
	t.Helper()
	on, err := virt.New(virt.Options{Address: yavirtd.Start(t, yavirtd.Options{}), Dialer: &net.Dialer{}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = on.Close() })
	e, w := &external{engine: on, stops: &singleflight.Group{}}, &v1alpha1.Workload{}
	w.Name, w.UID, w.Spec.ForProvider = "vm", "1", v1alpha1.WorkloadParameters{
		Group: "kvm", Image: "debian", State: state, Resources: v1alpha1.Resources{CPU: resource.MustParse("1"), Memory: resource.MustParse("1Gi")},
	}
	host, err := on.Node(t.Context())
	e.node.Spec.ForProvider.Address, e.node.Status.AtProvider.Type = "127.0.0.1", host.Type
	if err := errors.Join(err, on.Pull(t.Context(), "debian", nil), converge(t, e, w)); err != nil {
		t.Fatal(err)
	}
	return e, w
}

// converge takes steps until one fails or none is left.
func converge(t *testing.T, e *external, w *v1alpha1.Workload) error {
	t.Helper()
	e.want = wantedBy(w)
	e.want.sources = &sources{}
	for range quickSteps {
		e.have, _ = e.engine.Inspect(t.Context(), refOf(w))
		if record(w, e.want, e.have); e.want.next(e.have) == nothing {
			return nil
		}
		if err := e.takeStep(t.Context(), w); err != nil {
			return err
		}
	}
	return errors.New("the steps do not end")
}

func TestARefusedChangeKeepsAVM(t *testing.T) {
	type parameters = v1alpha1.WorkloadParameters
	for name, edit := range map[string]func(*parameters){
		"Arguments": func(p *parameters) { p.Args = []string{"x"} },
		"FileMode":  func(p *parameters) { p.Files = []v1alpha1.File{{Path: "/x", Mode: 0o600}} },
		"FromImage": func(p *parameters) {
			p.Files = []v1alpha1.File{{Path: "/x", Mode: 0o644, FromImage: &v1alpha1.ImageFile{Image: "debian"}}}
		},
	} {
		e, w := newVM(t, v1alpha1.WorkloadRunning)
		id := e.have.ID
		edit(&w.Spec.ForProvider)
		if err := converge(t, e, w); !errors.Is(err, engine.ErrNotImplemented) {
			t.Errorf("%s: got %v", name, err)
		}
		if have, err := e.engine.Inspect(t.Context(), refOf(w)); have.ID != id || have.State != engine.Running {
			t.Errorf("%s: guest %s is now %+v, %v", name, id, have, err)
		}
	}
}

func TestAVMStaysOnADrainedNode(t *testing.T) {
	e, w := newVM(t, v1alpha1.WorkloadRunning)
	if e.node.Spec.ForProvider.Availability = v1alpha1.NodeDrain; e.draining(w) {
		t.Error("it would move without its disk")
	}
}

func TestAResizeReplacesOnlyAVMThatNeverRan(t *testing.T) {
	for first, kept := range map[v1alpha1.WorkloadState]bool{v1alpha1.WorkloadStopped: false, v1alpha1.WorkloadRunning: true} {
		e, w := newVM(t, first)
		id := e.have.ID
		w.Spec.ForProvider.State, w.Spec.ForProvider.Resources.CPU = v1alpha1.WorkloadStopped, resource.MustParse("2")
		if err := converge(t, e, w); err != nil || e.have.Limits.MilliCPU != 2000 || (e.have.ID == id) != kept {
			t.Errorf("%s at first: guest %s is now %+v, %v", first, id, e.have, err)
		}
	}
}
