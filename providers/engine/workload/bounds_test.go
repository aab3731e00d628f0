package workload

import (
	"context"
	"fmt"
	"net/netip"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

// idle is a node that reports success for each step without performing it.
type idle struct{ engine.Engine }

func (idle) Start(context.Context, string) error                            { return nil }
func (idle) Remove(context.Context, engine.Ref, engine.RemoveOptions) error { return nil }

func TestStepsWithoutEffectSlowDownAndFailADeletion(t *testing.T) {
	w, e := &v1alpha1.Workload{}, &external{engine: idle{}, pace: newStepBackoff(), have: engine.Workload{State: engine.Stopped}}
	for i := range 100 {
		if err := e.Apply(t.Context(), w); err != nil || (e.Delay() >= time.Second) != (i >= quickSteps) || e.Delay() > 2*time.Minute {
			t.Fatalf("step %d: got %v, and the next in %s", i, err, e.Delay())
		}
	}
	w.Generation++ // A deletion increments the generation too.
	for i := range 100 {
		if err := e.Delete(t.Context(), w); (err != nil) != (i >= quickSteps) {
			t.Fatalf("removal %d: got %v", i, err)
		}
	}
}

func TestTheStatusIsBounded(t *testing.T) {
	long := strings.Repeat("x", 1<<14)
	w, have := &v1alpha1.Workload{}, engine.Workload{State: engine.Running, ID: long, Ports: map[uint16]netip.AddrPort{}}
	for port := range uint16(1000) {
		have.Ports[port] = netip.AddrPortFrom(netip.IPv6Loopback().WithZone(long), port)
	}
	record(w, wanted{}, have)
	if size := len(fmt.Sprint(w.Status.AtProvider)); size > 4096 {
		t.Errorf("the status has %d bytes", size)
	}
}

// largeMaps is a fake reader that returns 200 KiB of data for each ConfigMap.
type largeMaps struct{ client.Reader }

func (largeMaps) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if m, ok := o.(*corev1.ConfigMap); ok {
		m.Data = map[string]string{key.Name: strings.Repeat("x", 200<<10)}
	}
	return nil
}

func TestEnvFromIsBounded(t *testing.T) {
	w, e := &v1alpha1.Workload{}, &external{uncached: largeMaps{}}
	for i, name := range []string{"a", "b"} {
		w.Spec.ForProvider.EnvFrom = append(w.Spec.ForProvider.EnvFrom, v1alpha1.EnvSource{Kind: "ConfigMap", Name: name})
		if _, err := e.readSources(t.Context(), w); (err != nil) != (i > 0) {
			t.Errorf("%d ConfigMaps: got %v", i+1, err)
		}
	}
}
