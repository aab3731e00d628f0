package edge

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// A targetNamespace is an environment's namespace, with clients for its cluster.
type targetNamespace struct {
	// namespace is nil if it does not exist.
	namespace *corev1.Namespace
	// provider is a client with the provider's credential. It is used to read the cluster and to annotate the namespace.
	provider client.Client
	// deployer is a client that acts as the environment's deployer ServiceAccount. It is nil if the ServiceAccount does not exist.
	deployer client.Client
	// refresh invalidates the discovery cache.
	refresh func()
	// watchGate starts to watch the gate's namespace, unless that is done already.
	watchGate func()
}

// A namespaceLookup looks up a namespace on the cluster named by [clusterclient.NameOf]. It returns a [clusterclient.UnreachableError] if
// the cluster is down.
type namespaceLookup func(ctx context.Context, cluster, namespace string) (*targetNamespace, error)

func newNamespaceLookup(clusterSet *clusterclient.Set) namespaceLookup {
	return func(ctx context.Context, cluster, namespace string) (*targetNamespace, error) {
		t, err := clusterSet.Get(ctx, cluster)
		if err != nil {
			return nil, err
		}
		p := &targetNamespace{provider: t.Client, refresh: t.Refresh, watchGate: t.WatchGate}
		ns, exists, err := ensure.Find(ctx, t.Client, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}})
		if err != nil || !exists {
			return p, err
		}
		p.namespace = ns
		p.deployer, err = deployer(ctx, t, namespace)
		return p, err
	}
}

// deployer returns a client for the namespace's deployer account, or nil if there is no such account. It also returns nil if a
// terminating namespace refuses to issue a token.
func deployer(ctx context.Context, t *clusterclient.Cluster, namespace string) (client.Client, error) {
	cfg, err := t.Deployer(ctx, namespace)
	if kerrors.IsNotFound(err) || kerrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	if err != nil {
		return nil, err
	}
	c, err := client.New(cfg, client.Options{Scheme: scheme.Scheme, Mapper: t.Mapper})
	return c, errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
}
