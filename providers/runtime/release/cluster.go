package release

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// A cluster provides the operations on the release's cluster that a client.Reader does not.
type cluster interface {
	history(ctx context.Context, p v1alpha1.ReleaseParameters) (helm.History, error)
	recordKey(ctx context.Context) (helm.RecordKey, error)
	adoptRecords(ctx context.Context, p v1alpha1.ReleaseParameters) error
	helm(ctx context.Context, p v1alpha1.ReleaseParameters) (*helm.Client, error)
	deployer(ctx context.Context, p v1alpha1.ReleaseParameters) (client.Client, error)
	events(ctx context.Context, p v1alpha1.ReleaseParameters, of types.UID) ([]corev1.Event, error)
	inspect(ctx context.Context, pod *corev1.Pod) (agent.Inspection, error)
	repeatResult(ctx context.Context, pod *corev1.Pod) (*termination.Result, error)
	sample(ctx context.Context, pod *corev1.Pod, container string, inside activity.InternalTraffic) (activity.Sample, error)
	Exec(ctx context.Context, namespace, pod, container string, command []string) ([]byte, error)
	keepLog(ctx context.Context, p v1alpha1.ReleaseParameters) error
	streamingClient(ctx context.Context, p v1alpha1.ReleaseParameters) (typed.CoreV1Interface, error)
}

// connectedCluster implements cluster. It uses Helm and reads events as the deployer of the namespace.
type connectedCluster struct {
	*clusterclient.Cluster
	renderer *render.Renderer
	key      RecordKeySource
}

func (c connectedCluster) history(ctx context.Context, p v1alpha1.ReleaseParameters) (helm.History, error) {
	key, err := c.key(ctx)
	if err != nil {
		return nil, err
	}
	return helm.ReadHistory(ctx, c.Cluster, key, p)
}

func (c connectedCluster) recordKey(ctx context.Context) (helm.RecordKey, error) { return c.key(ctx) }

func (c connectedCluster) adoptRecords(ctx context.Context, p v1alpha1.ReleaseParameters) error {
	key, err := c.key(ctx)
	if err != nil {
		return err
	}
	return helm.AdoptRecords(ctx, c.Cluster, c.renderer, key, p)
}

func (c connectedCluster) helm(ctx context.Context, p v1alpha1.ReleaseParameters) (*helm.Client, error) {
	key, err := c.key(ctx)
	if err != nil {
		return nil, err
	}
	return helm.Connect(ctx, c.Cluster, c.renderer, key, p)
}

func (c connectedCluster) deployer(ctx context.Context, p v1alpha1.ReleaseParameters) (client.Client, error) {
	cfg, err := c.Deployer(ctx, p.Namespace)
	if err != nil {
		return nil, err
	}
	deployer, err := client.New(cfg, client.Options{Scheme: scheme.Scheme, Mapper: c.Mapper})
	return deployer, errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
}

// events lists an object's events as the deployer.
func (c connectedCluster) events(ctx context.Context, p v1alpha1.ReleaseParameters, of types.UID) ([]corev1.Event, error) {
	cfg, err := c.Deployer(ctx, p.Namespace)
	if err != nil {
		return nil, err
	}
	cs, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return nil, errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
	return rollout.ListEvents(ctx, cs, p.Namespace, of)
}
