package framework

import (
	"math/rand/v2"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/providers/internal/crdcheck"
)

// Options are the settings that a provider passes to the Setup of each controller.
type Options struct {
	Log logging.Logger
	// Poll sets when to reconcile an object that nothing has enqueued.
	Poll Poll
	// Deletion sets when to retry a blocked deletion.
	Deletion Backoff
	// MaxReconciles limits each controller's concurrent reconciles.
	MaxReconciles int
	// APIServerPorts lists the additional API server ports to open in the network policies that controllers write.
	APIServerPorts []uint16
	Clock          clock.WithTicker
	Claims         *ClaimReporter
	// Record records events on managed resources.
	Record event.Recorder

	limiter     *rate.Limiter
	definitions *crdcheck.Monitor
}

// A Group is the API group of one provider. Package providermain documents the fields, and calls Setup.
type Group struct {
	Provider string
	Version  schema.GroupVersion
	Written  map[string][]string
	Rate     int // reconciles per second
}

// Setup adds the components that the group's controllers share to the manager, and returns their completed options.
func (g Group) Setup(mgr manager.Manager, o Options) (Options, error) {
	//nolint:staticcheck // crossplane-runtime's recorder and client-go's correlator, which bounds events, need the old events API.
	events := mgr.GetEventRecorderFor(g.Provider)
	o.Claims, o.Record = NewClaimReporter(mgr.GetClient(), mgr.GetAPIReader(), events), event.NewAPIRecorder(events)
	o.limiter = rate.NewLimiter(rate.Limit(g.Rate), 10*g.Rate)
	o.definitions = crdcheck.NewMonitor(crdcheck.Options{
		Provider: g.Provider, GroupVersion: g.Version, Written: g.Written, Reader: mgr.GetAPIReader(), Clock: o.Clock, Log: o.Log,
	})
	return o, errors.Join(o.definitions.Setup(mgr),
		setupConfigs(mgr, o, g.Version.WithKind(configKind)), setupConfigs(mgr, o, g.Version.WithKind(clusterConfigKind)))
}

// Poll holds the poll intervals for objects that are ready, and for objects that are not.
type Poll struct{ Ready, NotReady time.Duration }

// After returns the time until the next poll. The interval for ready objects is jittered by a tenth.
func (p Poll) After(ready bool) time.Duration {
	if !ready {
		return p.NotReady
	}
	return p.Ready + time.Duration((rand.Float64()-0.5)*0.2*float64(p.Ready)) //nolint:gosec // Jitter needs no secure randomness.
}
