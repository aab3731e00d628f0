// Command provider-engine reconciles the kinds of group engine.steading.dev: machines without Kubernetes, and their workloads.
package main

import (
	"errors"
	"os"

	"github.com/alecthomas/kong"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/engine/group"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/engine/oneshot"
	"github.com/steading-dev/steading/providers/engine/subresources"
	"github.com/steading-dev/steading/providers/engine/workload"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/providermain"
	"github.com/steading-dev/steading/providers/internal/relay"
)

var relayFlags relay.Flags

var provider = providermain.Provider{
	Name:         names.ProviderEngine,
	GroupVersion: v1alpha1.GroupVersion,
	Kinds:        []func(*runtime.Scheme) error{v1alpha1.AddToScheme, runtimev1.AddToScheme},
	Setup: func(mgr manager.Manager, o framework.Options) error {
		engines, err := node.Setup(mgr, o)
		if err != nil {
			return err
		}
		return errors.Join(workload.Setup(mgr, o, engines), group.Setup(mgr, o, engines), oneshot.Setup(mgr, o, engines),
			engines.SetupSampler(mgr, o), subresources.API(mgr.GetClient(), engines).Setup(mgr, relayFlags, o.Log))
	},
}

func main() {
	f := providermain.Flags{}
	k := kong.Parse(&f, kong.Embed(&relayFlags), kong.Name(provider.Name), kong.Description("Runs Steading's workloads on machines without Kubernetes."), kong.UsageOnError())
	k.FatalIfErrorf(provider.Run(ctrl.SetupSignalHandler(), f, f.Logger(os.Stderr, provider.Name)), "%s", provider.Name)
}
