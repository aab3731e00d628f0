package usagesample

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/google/go-cmp/cmp"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// written counts the environments of samples, by tenant and time.
type written struct {
	client.Writer
	figures map[string]int
}

func (w written) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	if s, ok := o.(*v1alpha1.UsageSample); ok {
		w.figures[s.Labels[names.LabelTenant]+" "+s.Spec.Time.UTC().Format(time.TimeOnly)] += len(s.Spec.Environments)
	}
	return nil
}

func TestSamplesAreTakenAtEachQuarterOfAnHour(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		of := func(tenant string, milli int64) Figure {
			return Figure{Identity: v1alpha1.Identity{Tenant: tenant}, Cluster: "platform", Use: v1alpha1.Use{MilliCPU: milli}}
		}
		rounds := [][]Figure{{of("acme", 1), of("acme", 0), of("globex", 1)}, nil, {of("acme", -1), of("acme", 1<<60), of("globex", 1)}}
		w := written{figures: map[string]int{}}
		s := Sampler{Client: w, Clock: clock.RealClock{}, Log: logging.NewNopLogger(), Measure: func(context.Context) (next []Figure, _ error) {
			time.Sleep(time.Minute)
			next, rounds = rounds[0], rounds[1:]
			return next, errors.New("one cluster does not answer")
		}}
		time.Sleep(7 * time.Minute)
		ctx, cancel := context.WithTimeout(t.Context(), 45*time.Minute)
		defer cancel()
		if err := s.Start(ctx); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(map[string]int{"acme 00:15:00": 2, "globex 00:15:00": 1, "globex 00:45:00": 1}, w.figures); diff != "" {
			t.Errorf("-want, +have:\n%s", diff)
		}
	})
}
