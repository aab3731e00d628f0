package doctor

import (
	"cmp"
	"context"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

var (
	ingressClasses = client.NewRef("networking.k8s.io", "v1", "ingressclasses")
	gateways       = client.NewRef("gateway.networking.k8s.io", "v1", "gateways")
)

func (c cluster) checkIngress(ctx context.Context) finding {
	s, err := client.Get[runtimev1.ClusterProviderConfig](ctx, c.Caller, settingsRef())
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("ClusterProviderConfigs", err)
	}
	if err != nil || exposureOf(s) == nil {
		return c.offerIngress(ctx)
	}
	e := exposureOf(s)
	what, wanted := "IngressClass "+e.Ingress.ClassName, ingressClasses.Named("", e.Ingress.ClassName)
	if g := e.Ingress.GatewayRef; g != nil {
		what, wanted = "Gateway "+g.Namespace+"/"+g.Name, gateways.Named(g.Namespace, g.Name)
	}
	switch _, err := client.Get[metav1.PartialObjectMetadata](ctx, c.Caller, wanted); {
	case kerrors.IsNotFound(err):
		return broken("the settings refer to %s, which does not exist: install it, or correct platformCluster.exposure.ingress", what)
	case err != nil:
		return readFailed(what, err)
	}
	return good("hostnames under %s are routed through %s", e.Zone, what)
}

// offerIngress lists the IngressClasses and Gateways that could serve hostnames.
func (c cluster) offerIngress(ctx context.Context) finding {
	return c.withIngresses(ctx, func(offers string) finding {
		return absent("environments on this cluster have no hostnames yet: set platformCluster.exposure to use %s", offers)
	})
}

// withIngresses calls describe with a list of the cluster's IngressClasses and Gateways, if there are any.
func (c cluster) withIngresses(ctx context.Context, describe func(offers string) finding) finding {
	var offers []string
	for _, kind := range []struct {
		name string
		ref  client.Ref
	}{{"IngressClass", ingressClasses}, {"Gateway", gateways}} {
		all, err := client.List[metav1.PartialObjectMetadata](ctx, c.Caller, kind.ref)
		if err != nil && !kerrors.IsNotFound(err) {
			return readFailed(kind.ref.Resource.Resource, err)
		}
		for _, o := range all {
			offers = append(offers, kind.name+" "+strings.TrimPrefix(o.Namespace+"/"+o.Name, "/"))
		}
	}
	if len(offers) == 0 {
		return absent("there is no IngressClass and no Gateway: environments on this cluster cannot have hostnames")
	}
	return describe(strings.Join(offers, " or "))
}

// exposureOf returns spec.platformCluster.exposure. It is nil if the environments on the platform's cluster have no hostnames.
func exposureOf(s *runtimev1.ClusterProviderConfig) *runtimev1.Exposure {
	return cmp.Or(s.Spec.PlatformCluster, &runtimev1.PlatformCluster{}).Exposure
}
