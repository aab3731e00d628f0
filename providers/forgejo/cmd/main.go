// Command provider-forgejo reconciles the kinds of group forgejo.steading.dev: pools of runners for Forgejo Actions.
package main

import (
	"os"
	"time"

	"github.com/alecthomas/kong"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/discovery"
	kubevirtv1 "kubevirt.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/instance"
	"github.com/steading-dev/steading/providers/forgejo/namespace"
	"github.com/steading-dev/steading/providers/forgejo/pool"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/providermain"
)

// name is the name of the provider, its lease and its events.
const name = names.ProviderForgejo

type flags struct {
	providermain.Flags `embed:""`

	DeregisterFor time.Duration `help:"How long to retry deregistering a deleted runner. After this timeout the deletion completes, and an event on the RunnerPool lists possible leftovers." default:"2m" env:"DEREGISTER_FOR"`
}

func main() {
	f := flags{}
	k := kong.Parse(&f, kong.Name(name), kong.Description("Reconciles Steading's runner pools."), kong.UsageOnError())
	k.FatalIfErrorf(provider(f).Run(ctrl.SetupSignalHandler(), f.Flags, f.Logger(os.Stderr, name)), "%s", name)
}

func provider(f flags) providermain.Provider {
	return providermain.Provider{
		Name:         name,
		GroupVersion: v1alpha1.GroupVersion,
		// KubeVirt's and provider-engine's kinds are in the scheme, but their CRDs are optional.
		Kinds:   []func(*runtime.Scheme) error{v1alpha1.AddToScheme, kubevirtv1.AddToScheme, enginev1.AddToScheme, runtimev1.AddToScheme},
		Outside: instance.Outside(),
		Written: map[string][]string{v1alpha1.RunnerKind: {v1alpha1.RunnerInstanceKind}},
		Setup:   func(mgr manager.Manager, o framework.Options) error { return setup(mgr, o, f) },
	}
}

func setup(mgr manager.Manager, o framework.Options, f flags) error {
	d, err := discovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return errors.Wrap(err, "cannot create a discovery client")
	}
	servers := serverpoll.New(serverpoll.Options{
		Reader: mgr.GetClient(), Uncached: mgr.GetAPIReader(), ControlPlane: mgr.GetConfig().Host, Clock: o.Clock, Log: o.Log.WithValues("controller", "servers"),
	})
	if err := mgr.Add(servers); err != nil {
		return errors.Wrap(err, "cannot add the server sessions to the manager")
	}
	policies := namespace.New(mgr.GetClient(), mgr.GetAPIReader(), o.Clock, o.APIServerPorts...)
	err = pool.Setup(mgr, pool.Options{
		Options: o, Servers: servers, Policies: policies, Check: runnerobjects.Check, Try: runnerobjects.Trial{Client: mgr.GetClient()}.Try, Kinds: runnerobjects.Kinds{Discovery: d},
	})
	if err != nil {
		return err
	}
	return instance.Setup(mgr, instance.Options{Options: o, Servers: servers, LetGoAfter: f.DeregisterFor})
}
