package release

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/providers/runtime/release/gather"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/stack"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// external holds the state of one reconcile of a Release.
type external struct {
	kit.Requeue
	o             kit.Options
	operations    *operations
	usage         usage.Log
	meters        *meters
	inspections   *inspections
	gatherer      *gather.Gatherer
	rollbackAfter time.Duration
	// patience and hookTimeout come from the provider config. Zero means the default.
	patience, hookTimeout time.Duration
	// agentImage comes from the provider config too. Empty leaves the choice to the chart.
	agentImage string
	// site has more of the provider config, and what the namespace shows of its cluster.
	site stack.Site
	// system reads the control plane, uncached.
	system client.Reader
	// boundaries is the control plane's cache, for watched objects: Boundaries, Tasks and the metadata of claims.
	boundaries client.Reader

	// Clients of the environment's cluster.
	client  client.Reader // uncached
	cache   client.Reader
	cluster cluster
	source  source
	// values reads the Secrets and ConfigMaps that the claim refers to.
	values valuesSource

	// Observe sets these for Apply and Delete.
	verdict       verdict
	history       helm.History
	want          string
	parameters    v1alpha1.ReleaseParameters
	circumstances helm.Circumstances
	gathering     gather.Plan
	// asked is want without the versions of a workspace's settings.
	asked string
	// settings of a workspace, and the sizes that its volume claims have.
	settings settings
	volumes  map[string]*resource.Quantity
	// claims has their UIDs.
	claims map[string]types.UID
	// unlabelled are the volume claims that no watch sees yet.
	unlabelled []corev1.PersistentVolumeClaim
}

func keyOf(mg *v1alpha1.Release) types.NamespacedName {
	return types.NamespacedName{Namespace: mg.Namespace, Name: mg.Name}
}
