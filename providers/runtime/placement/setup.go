package placement

import (
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

const name = "placement"

// Setup adds the controller of Placements to the manager. Charts are resolved with ask.
func Setup(mgr manager.Manager, o kit.Options, ask ResolveFunc) error {
	trigger := &kit.Trigger{}
	resolver := NewResolver(ask, trigger.Enqueue, o.Clock)
	if err := mgr.Add(resolver); err != nil {
		return errors.Wrap(err, "cannot add the resolver of charts")
	}
	r := newReconciler(mgr.GetClient(), mgr.GetAPIReader(), o, resolver)
	c := &census{reader: mgr.GetClient(), engines: r.engines}
	if err := metrics.Registry.Register(c); err != nil {
		return errors.Wrap(err, "cannot register the count of environments")
	}
	if err := mgr.Add(c); err != nil {
		return errors.Wrap(err, "cannot add the count of environments")
	}
	watches := []source.Source{
		trigger,
		r.engines.watch(mgr, o.Log),
		kit.Watch(mgr, &v1alpha1.Home{}, kit.ToTenant, predicate.Or(resource.DesiredStateChanged(), namespaceChanged())),
		kit.Watch(mgr, &v1alpha1.Cluster{}, kit.ToTenant, contextChanged()),
		kit.Watch(mgr, &v1alpha1.Edge{}, kit.ToTenant, kit.Gone()),
		kit.Watch(mgr, &v1alpha1.Boundary{}, kit.ToTenant, predicate.Or(kit.Gone(), quotaCounted())),
		kit.Watch(mgr, &v1alpha1.Release{}, kit.ToTenant, predicate.Or(kit.Gone(), cameToRest())),
		kit.Watch(mgr, &v1alpha1.UsageEvent{}, kit.ToTenant, created()),
	}
	return kit.Controller[*v1alpha1.Placement]{Name: name, Claim: claim, ByTenant: true, Watches: watches, Reconciler: r}.Setup(mgr, o)
}

func newReconciler(c client.Client, uncached client.Reader, o kit.Options, charts Charts) *Reconciler {
	return &Reconciler{
		client:     c,
		reader:     uncached,
		log:        o.Log.WithValues("controller", name),
		clock:      o.Clock,
		poll:       o.Poll,
		charts:     charts,
		floor:      v1alpha1.RuntimeFloor,
		usage:      usage.Log{Client: c, Reader: uncached},
		dependents: kit.Dependents{Reader: uncached, Kinds: dependentKinds},
		reports:    newReports(o.Clock),
		engines:    &engines{},
	}
}

// namespaceChanged selects a Home that gained or lost its namespace.
func namespaceChanged() predicate.Predicate {
	return kit.Changed(func(before, now *v1alpha1.Home) bool { return hasNamespace(before) != hasNamespace(now) })
}

// quotaCounted selects a Boundary whose quota status changed.
func quotaCounted() predicate.Predicate {
	return kit.Changed(func(before, now *v1alpha1.Boundary) bool {
		return !equality.Semantic.DeepEqual(before.Status.AtProvider.Quota, now.Status.AtProvider.Quota)
	})
}

// created drops updates and deletions, for immutable objects.
func created() predicate.Predicate {
	return predicate.Funcs{
		UpdateFunc: func(event.UpdateEvent) bool { return false },
		DeleteFunc: func(event.DeleteEvent) bool { return false },
	}
}

func claim(p *v1alpha1.Placement) kit.Claim { return kit.EnvironmentClaim(p.Spec.ForProvider.Claim) }

func sourceOf(config *v1alpha1.ProviderConfigSpec) ChartSource {
	return sourceIn(config, config.RuntimeChart)
}

// sourceIn adds the provider config's registry settings to a chart's location.
func sourceIn(config *v1alpha1.ProviderConfigSpec, chart v1alpha1.ChartSource) ChartSource {
	s := ChartSource{ChartSource: chart}
	if ref := config.PullSecretRef; ref != nil {
		s.PullSecret = ref.Name
	}
	if h := host(s.Repository); slices.Contains(config.InsecureRegistries, h) {
		s.Insecure = h
	}
	return s
}

// host returns a repository's host and port.
func host(repository string) string {
	h, _, _ := strings.Cut(repository, "/")
	return h
}
