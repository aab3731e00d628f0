package boundary

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	crossplane "github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/deletionblockers"
)

// draining returns a function that maps a pod or a volume claim to the Boundary of its namespace, if that Boundary is being deleted.
func draining(cache client.Reader) func(string, client.Object) []reconcile.Request {
	return func(_ string, obj client.Object) []reconcile.Request {
		mg := &v1alpha1.Boundary{}
		err := cache.Get(context.Background(), client.ObjectKey{Namespace: names.SystemNamespace, Name: obj.GetNamespace()}, mg)
		if err != nil || !crossplane.WasDeleted(mg) {
			return nil
		}
		return framework.Requests(mg.Name)
	}
}

// A contentsClient returns a client with which the deployer ServiceAccount reads and deletes the objects in its namespace.
type contentsClient func(ctx context.Context, namespace string) (metadata.Interface, error)

func contentsClientOf(cluster *clusterclient.Cluster) contentsClient {
	return func(ctx context.Context, namespace string) (metadata.Interface, error) {
		cfg, err := cluster.Deployer(ctx, namespace)
		if err != nil {
			return nil, err
		}
		deployer, err := metadata.NewForConfig(cfg)
		return deployer, errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
}

// deleteVolumes deletes the volume claims of a terminating namespace, which the namespace controller would do only seconds later.
func (e *external) deleteVolumes(ctx context.Context, ns *corev1.Namespace) error {
	deployer, err := e.contents(ctx, ns.Name)
	if err != nil {
		return err
	}
	claims := deployer.Resource(deletionblockers.VolumeClaims).Namespace(ns.Name)
	all, err := claims.List(ctx, metav1.ListOptions{})
	if err != nil {
		return errors.Wrap(err, "cannot list the volume claims")
	}
	for i := range all.Items {
		claim := &all.Items[i]
		// A claim that is newer than the deletion is in a successor's namespace, which a provider that was suspended meanwhile could see.
		if claim.DeletionTimestamp != nil || claim.CreationTimestamp.After(ns.DeletionTimestamp.Time) {
			continue
		}
		err := claims.Delete(ctx, claim.Name, *metav1.NewPreconditionDeleteOptions(string(claim.UID)))
		if client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot delete volume claim %s", claim.Name)
		}
	}
	return nil
}

// drained reports whether the Boundary can be removed before its terminating namespace is gone. In doubt it returns false, and the
// Boundary waits for the namespace.
func (e *external) drained(ctx context.Context, mg *v1alpha1.Boundary, ns *corev1.Namespace) bool {
	// The composite recreates a Boundary that is deleted without its claim, and the new Boundary would find its own namespace terminating.
	claim, err := e.o.Claims.Metadata(ctx, claimOf(mg))
	if err != nil || claim == nil || !framework.DeletedWith(mg, claim) {
		return false
	}
	deployer, err := e.contents(ctx, ns.Name)
	if err != nil || !deletionblockers.Drained(ctx, ns, deployer) {
		return false
	}
	// The egress proxy has the tenant's credentials, and the garbage collector would delete it only after the namespace.
	return !hasProxy(mg) || e.removeProxy(ctx, mg) == nil
}
