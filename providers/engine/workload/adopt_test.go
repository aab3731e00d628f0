package workload

import (
	"context"
	"testing"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// occupied is a node where an earlier workload has the name.
type occupied struct {
	engine.Engine

	searched bool
}

func (*occupied) Inspect(context.Context, engine.Ref) (engine.Workload, error) {
	return engine.Workload{}, engine.ErrNotOurs
}

func (o *occupied) FindUID(context.Context, string, string) (string, error) {
	o.searched = true
	return "earlier", nil
}

func TestADeletedWorkloadDoesNotAdoptAContainer(t *testing.T) {
	w, on := &v1alpha1.Workload{}, &occupied{}
	w.Spec.ForProvider.Environment = &v1alpha1.WorkloadEnvironment{}
	if state, err := (&external{engine: on}).inspectDeleted(t.Context(), w); state != framework.Missing || err != nil || on.searched {
		t.Errorf("got %v, %v; searched for an earlier container: %t", state, err, on.searched)
	}
}
