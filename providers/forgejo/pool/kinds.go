package pool

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// discoveryRetry is the retry delay while a CRD exists but is not served yet.
const discoveryRetry = time.Second

// Kinds checks for the optional kinds that runners may need.
type Kinds interface {
	// Defined returns the names of the CRDs that a config needs.
	Defined(c forgejov1.RunnerConfig) []string
	// Served reports whether the API server serves the kinds that a config needs. It returns true if that is unknown.
	Served(c forgejov1.RunnerConfig) bool
}

// definition returns a metadata-only CRD object.
func definition(name string) *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(extv1.SchemeGroupVersion.WithKind("CustomResourceDefinition"))
	o.Name = name
	return o
}

// checkKinds returns a gate if the cluster does not serve a kind that the config needs. It checks the cached CRDs first, and then discovery,
// which lags slightly behind.
func (p *reconciliation) checkKinds(ctx context.Context, config forgejov1.RunnerConfig) *Gate {
	var missing []string
	for _, name := range p.kinds.Defined(config) {
		if p.client.Get(ctx, client.ObjectKey{Name: name}, definition(name)) != nil {
			missing = append(missing, name)
		}
	}
	if len(missing) == 0 && (p.memory.served || p.kinds.Served(config)) {
		p.memory.served = true
		return nil
	}
	p.memory.served = false
	if len(missing) == 0 {
		missing, p.again = p.kinds.Defined(config), discoveryRetry
	}
	return &Gate{Reason: steading.ReasonKubeVirtMissing, Message: fmt.Sprintf("the cluster does not serve %s, which spec.vm needs: have an operator install KubeVirt, or use spec.pod",
		strings.Join(missing, " and "))}
}

// poolsThatNeed maps a CRD to the pools whose runners need its kind.
func poolsThatNeed(c client.Client, k Kinds) handler.MapFunc {
	return framework.Matching(c, func(r *forgejov1.Runner, o client.Object) bool {
		return slices.Contains(k.Defined(forgejov1.RunnerConfig{VM: r.Spec.ForProvider.Settings.VM}), o.GetName())
	})
}
