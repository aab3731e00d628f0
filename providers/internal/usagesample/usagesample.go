// Package usagesample records the actual resource usage of environments every quarter of an hour. It writes nothing where measurements are
// missing, so the totals show a gap.
package usagesample

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/apis/usage"
)

const (
	// timeout limits the measurement of all clusters or machines together.
	timeout = 5 * time.Minute
	// implausible is the upper bound for a measurement. Larger values are dropped, since a tenant's own cluster may report anything. The
	// bound keeps a day's sum small enough to be exact in JSON.
	implausible = 1 << 46
)

// A Figure is the measured resource usage of one environment.
type Figure struct {
	Identity v1alpha1.Identity
	// Cluster is the cluster or machine that the environment runs on.
	Cluster string
	Use     v1alpha1.Use
}

// A Sampler writes usage samples. It runs in the leader of a provider.
type Sampler struct {
	Client client.Writer
	Clock  clock.Clock
	Log    logging.Logger
	// Measure returns the available measurements. Its error explains why others are missing.
	Measure func(ctx context.Context) ([]Figure, error)
}

// Start samples until ctx is done.
func (s Sampler) Start(ctx context.Context) error {
	for {
		at := s.Clock.Now().Truncate(usage.SampleInterval).Add(usage.SampleInterval)
		timer := s.Clock.NewTimer(at.Sub(s.Clock.Now()))
		select {
		case <-ctx.Done():
			timer.Stop()
			return nil
		case <-timer.C():
			s.sample(ctx, at)
		}
	}
}

func (s Sampler) sample(ctx context.Context, at time.Time) {
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	figures, err := s.Measure(limited)
	if err != nil {
		s.Log.Info("Cannot measure every environment; kubectl steading usage shows the gap", "error", err)
	}
	samples := map[string]*v1alpha1.UsageSample{}
	for _, f := range figures {
		if min(f.Use.MilliCPU, f.Use.Memory) < 0 || max(f.Use.MilliCPU, f.Use.Memory) > implausible {
			continue
		}
		name := names.UsageSample(f.Identity.Tenant, f.Cluster, at)
		if samples[name] == nil {
			samples[name] = &v1alpha1.UsageSample{
				ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name, Labels: map[string]string{names.LabelTenant: f.Identity.Tenant}},
				Spec:       v1alpha1.UsageSampleSpec{Time: metav1.NewTime(at)},
			}
		}
		spec := &samples[name].Spec
		spec.Environments = append(spec.Environments, v1alpha1.EnvironmentUse{UID: f.Identity.UID, Use: f.Use})
	}
	for name, sample := range samples {
		if err := client.IgnoreAlreadyExists(s.Client.Create(ctx, sample)); err != nil {
			s.Log.Info("Cannot write a sample; kubectl steading usage shows the gap", "sample", name, "error", err)
		}
	}
}
