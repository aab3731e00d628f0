// Command provider-runtime reconciles the managed resources of group runtime.steading.dev.
package main

import (
	"io"
	"log"
	"os"
	"time"

	"github.com/alecthomas/kong"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/providermain"
	"github.com/steading-dev/steading/providers/internal/relay"
	"github.com/steading-dev/steading/providers/runtime/access"
	"github.com/steading-dev/steading/providers/runtime/accounttoken"
	"github.com/steading-dev/steading/providers/runtime/boundary"
	"github.com/steading-dev/steading/providers/runtime/charts"
	"github.com/steading-dev/steading/providers/runtime/cluster"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/dailyreport"
	"github.com/steading-dev/steading/providers/runtime/edge"
	"github.com/steading-dev/steading/providers/runtime/home"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/inventorymetrics"
	"github.com/steading-dev/steading/providers/runtime/notification"
	"github.com/steading-dev/steading/providers/runtime/oci"
	"github.com/steading-dev/steading/providers/runtime/phasemetric"
	"github.com/steading-dev/steading/providers/runtime/placement"
	"github.com/steading-dev/steading/providers/runtime/release"
	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/revocation"
	"github.com/steading-dev/steading/providers/runtime/task"
	"github.com/steading-dev/steading/providers/runtime/update"
	"github.com/steading-dev/steading/providers/runtime/usage/days"
	"github.com/steading-dev/steading/providers/runtime/usage/podmetrics"
)

// name is the name of the provider, its lease and its event source.
const name = names.ProviderRuntime

// flags holds the command-line flags that this provider has in addition to the flags common to all providers.
type flags struct {
	Relay      relay.Flags `embed:""`
	ReadImages bool        `default:"true" negatable:"" help:"Read the volumes and command of a claim's image from the image's registry."`

	RollbackAfter time.Duration `default:"1m" env:"ROLLBACK_AFTER" help:"How long a change to an environment may keep failing before it is rolled back."`
}

func main() {
	render.ServeIfAsked()
	// Discard the standard log: Helm quotes conflicting chart values there, and those values may come from a Secret.
	log.SetOutput(io.Discard)
	f, r := providermain.Flags{}, flags{}
	k := kong.Parse(&f, kong.Embed(&r), kong.Name(name), kong.Description("Reconciles Steading's tenants and environments."), kong.UsageOnError())
	k.FatalIfErrorf(provider(r).Run(ctrl.SetupSignalHandler(), f, f.Logger(os.Stderr, name)), "%s", name)
}

func provider(r flags) providermain.Provider {
	return providermain.Provider{
		Name:         name,
		GroupVersion: v1alpha1.GroupVersion,
		Kinds:        []func(*runtime.Scheme) error{v1alpha1.AddToScheme, enginev1.AddToScheme, backupv1.AddToScheme, steading.AddToScheme},
		Outside:      home.Outside(),
		OfTenants:    home.OfTenants(),
		Written: map[string][]string{
			v1alpha1.PlacementKind: {v1alpha1.LedgerKind, v1alpha1.UsageEventKind, v1alpha1.HomeKind, v1alpha1.ClusterKind},
			v1alpha1.ReleaseKind:   {v1alpha1.UsageEventKind},
			v1alpha1.SignInKind:    {v1alpha1.AccountKind},
			v1alpha1.EdgeKind:      {v1alpha1.EdgeRemainderKind},

			v1alpha1.UsageSampleKind: {v1alpha1.UsageDayKind},
		},
		Setup: func(mgr manager.Manager, o framework.Options) error { return setup(mgr, o, r) },
	}
}

func setup(mgr manager.Manager, o framework.Options, r flags) error {
	if err := home.Setup(mgr, o); err != nil {
		return err
	}
	if err := phasemetric.Setup(mgr); err != nil {
		return err
	}
	pulled, renderer := &oci.ChartCache{}, render.New(render.Limits{})
	finder := &charts.Finder{Secrets: mgr.GetAPIReader(), Pulled: pulled, Render: renderer}
	clusterSet := clusterclient.New()
	if err := placement.Setup(mgr, o, clusterSet, finder.Resolve, release.ImageOf); err != nil {
		return err
	}
	if err := clusterSet.Add(steading.PlatformContext, clusterclient.Platform, mgr.GetConfig()); err != nil {
		return err
	}
	if err := mgr.Add(clusterSet); err != nil {
		return errors.Wrap(err, "cannot add the clusters to the manager")
	}
	if err := metrics.Registry.Register(clusterSet); err != nil {
		return errors.Wrap(err, "cannot register the metric of open circuit breakers")
	}
	if err := cluster.Setup(mgr, o, clusterSet); err != nil {
		return err
	}
	if err := boundary.Setup(mgr, o, clusterSet); err != nil {
		return err
	}
	if err := access.Setup(mgr, o, clusterSet, r.Relay); err != nil {
		return err
	}
	if err := accounttoken.Setup(mgr, o); err != nil {
		return err
	}
	if err := revocation.Setup(mgr, o, clusterSet); err != nil {
		return err
	}
	recordKey := release.NewRecordKeySource(mgr.GetAPIReader(), mgr.GetClient())
	if err := task.Setup(mgr, o, clusterSet, release.Puller(mgr.GetAPIReader(), pulled), release.SecretRenderer(renderer, recordKey)); err != nil {
		return err
	}
	if err := edge.Setup(mgr, o, clusterSet); err != nil {
		return err
	}
	if err := update.Setup(mgr, o); err != nil {
		return err
	}
	if err := errors.Join(days.Setup(mgr, o), podmetrics.Setup(mgr, o, clusterSet), dailyreport.Setup(mgr, o), inventorymetrics.Setup(mgr)); err != nil {
		return err
	}
	if err := notification.Setup(mgr, o); err != nil {
		return err
	}
	releases := release.Options{Options: o, ClusterSet: clusterSet, Charts: pulled, Render: renderer, RecordKey: recordKey, RollbackAfter: r.RollbackAfter}
	if r.ReadImages {
		releases.Images = imageconfig.NewReader()
	}
	return release.Setup(mgr, releases)
}
