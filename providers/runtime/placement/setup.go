package placement

import (
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/charts"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

const name = "placement"

const (
	// keepRuntimeChart is how long an unused lookup result for the runtime chart is cached. It exceeds the poll interval.
	keepRuntimeChart = 3 * time.Hour
	// keepBriefly is how long an unused lookup result for a component or image is cached. The time is short because only admission needs
	// these results, and each set of component values adds a cache entry.
	keepBriefly = 15 * time.Minute
)

func keepChart(s charts.Source) time.Duration {
	if s.Values != "" {
		return keepBriefly
	}
	return keepRuntimeChart
}

// Setup adds the controller of Placements to the manager.
func Setup(
	mgr manager.Manager, o framework.Options, clusters *clusterclient.Set,
	findChart LookupFunc[charts.Source, charts.Resolved], chooseImage ImageFunc,
) error {
	trigger := &framework.Trigger{}
	chartResolver := newResolver(findChart, keepChart, trigger.Enqueue, o.Clock)
	keepImage := func(imageQuery) time.Duration { return keepBriefly }
	imageResolver := newResolver(chooseImage.lookup(mgr.GetAPIReader()), keepImage, trigger.Enqueue, o.Clock)
	offerResolver := newResolver(findOffer(clusters), func(offerQuery) time.Duration { return keepBriefly }, trigger.Enqueue, o.Clock)
	offerResolver.expiry = offerAge
	nodeResolver := newResolver(architecturesOn(clusters), func(string) time.Duration { return keepRuntimeChart }, trigger.Enqueue, o.Clock)
	if err := errors.Join(mgr.Add(chartResolver), mgr.Add(imageResolver), mgr.Add(offerResolver), mgr.Add(nodeResolver)); err != nil {
		return errors.Wrap(err, "cannot add the resolvers of charts, images, classes and nodes")
	}
	r := newReconciler(mgr.GetClient(), mgr.GetAPIReader(), o)
	r.charts, r.images, r.offers, r.architectures = chartResolver, imageResolver, offerResolver, nodeResolver
	watches := []source.Source{
		trigger,
		r.engines.watch(mgr, o.Log),
		r.backupConfigs.watch(mgr, o.Log),
		watchClaims(mgr),
		framework.Watch(mgr, &v1alpha1.Home{}, framework.ToTenant, predicate.Or(resource.DesiredStateChanged(), namespaceChanged())),
		framework.Watch(mgr, &v1alpha1.Cluster{}, framework.ToTenant, contextChanged()),
		framework.Watch(mgr, &v1alpha1.Edge{}, framework.ToTenant, predicate.Or(framework.Gone(), visited())),
		framework.Watch(mgr, &v1alpha1.Boundary{}, framework.ToTenant, predicate.Or(framework.Gone(), quotaCounted())),
		framework.Watch(mgr, &v1alpha1.Release{}, framework.ToTenant, predicate.Or(framework.Gone(), stoppedOrIdle())),
		framework.WatchBatched(mgr, &v1alpha1.Boundary{}, framework.ToTenant, reportEvery, quotaFirstCounted()),
		framework.WatchBatched(mgr, &v1alpha1.UsageEvent{}, framework.ToTenant, reportEventsEvery, framework.Created()),
	}
	return framework.Controller[*v1alpha1.Placement]{Name: name, Claim: claim, ByTenant: true, Watches: watches, Reconciler: r}.Setup(mgr, o)
}

func newReconciler(c client.Client, uncached client.Reader, o framework.Options) *Reconciler {
	return &Reconciler{
		client:     c,
		reader:     uncached,
		log:        o.Log.WithValues("controller", name),
		clock:      o.Clock,
		poll:       o.Poll,
		floor:      v1alpha1.RuntimeFloor,
		usage:      usage.Log{Client: c, Reader: uncached},
		dependents: framework.Dependents{Reader: uncached, Kinds: dependentKinds},
		reports:    newReports(o.Clock),
		engines:    &engines{},

		backupConfigs: &backupConfigs{},
	}
}

// namespaceChanged selects a Home that gained or lost its namespace.
func namespaceChanged() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Home) bool { return hasNamespace(before) != hasNamespace(now) })
}

// quotaCounted selects a Boundary whose existing quota status changed.
func quotaCounted() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Boundary) bool {
		earlier := before.Status.AtProvider.Quota
		return earlier != nil && !equality.Semantic.DeepEqual(earlier, now.Status.AtProvider.Quota)
	})
}

// quotaFirstCounted selects a Boundary that got its first quota status. Every creation causes this event, but it releases a reservation
// only if the size was lowered before the namespace existed.
func quotaFirstCounted() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Boundary) bool {
		return before.Status.AtProvider.Quota == nil && now.Status.AtProvider.Quota != nil
	})
}

func claim(p *v1alpha1.Placement) framework.Claim {
	return framework.EnvironmentClaim(p.Spec.ForProvider.Claim)
}
