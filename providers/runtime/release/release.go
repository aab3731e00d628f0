package release

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/colocate"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// external holds the state of one reconcile of a Release.
type external struct {
	framework.Requeue
	o             framework.Options
	operations    *operations
	usage         usage.Log
	meters        *meters
	inspections   *inspections
	listeners     *listenerChecks
	gatherer      *colocate.Colocator
	rollbackAfter time.Duration
	// results holds a resultQuery for each restarted task. resultAgain is the requeue delay after a failed query, or zero.
	results     *cache.Expiring
	resultAgain time.Duration
	// patience is how long a pod may be unschedulable, and hookTimeout is how long a hook may run. Both come from the provider config, and
	// zero means the default.
	patience, hookTimeout time.Duration
	// faults holds the last measurement of the Release's volumes.
	faults map[types.UID]*v1alpha1.VolumeFault
	// agentImage is the image of the in-pod agent, from the provider config. If it is empty, the chart's default applies.
	agentImage string
	// site holds further settings from the provider config, and the cluster's properties as read from the namespace.
	site stackpods.Site
	// system reads the control plane, uncached. control writes to it.
	system  client.Reader
	control client.Writer
	// boundaries is the control plane's cache. Despite its name, it serves all watched objects: Boundaries, Tasks and the metadata of
	// Environments.
	boundaries client.Reader

	// Clients of the environment's cluster.
	client  client.Client // uncached
	cache   client.Reader
	cluster cluster
	source  source
	// values reads the Secrets and ConfigMaps that the Environment refers to.
	values valuesSource

	// Observe sets the following fields for Apply and Delete.
	verdict       decision
	history       helm.History
	want          string
	parameters    v1alpha1.ReleaseParameters
	circumstances helm.Circumstances
	gathering     colocate.Plan
	// addsSignIn is the result of [observation.onlyAddsSignIn].
	addsSignIn bool
	// recordKey identifies the key with which history was verified.
	recordKey string
	// retained lists the revisions that a rollback may need.
	retained []int64
	// asked is the request digest without the versions of a workspace's settings.
	asked string
	// settings holds a workspace's settings. volumes holds the current sizes of the workspace's PersistentVolumeClaims.
	settings settings
	volumes  map[string]*resource.Quantity
	// claims maps the name of each PersistentVolumeClaim to its UID.
	claims map[string]types.UID
	// unlabelled are the PersistentVolumeClaims that are not watched yet, because they have no labels.
	unlabelled []corev1.PersistentVolumeClaim
	// obsoletePods are the evicted pods of earlier rollouts, and those that crashed before the expansion of their volume.
	obsoletePods []corev1.Pod
}

func keyOf(mg *v1alpha1.Release) types.NamespacedName {
	return types.NamespacedName{Namespace: mg.Namespace, Name: mg.Name}
}
