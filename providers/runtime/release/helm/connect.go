package helm

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/action"
	"helm.sh/helm/v3/pkg/kube"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/render"
)

// Connect returns a Client for a release that acts as the deployer of its namespace.
func Connect(ctx context.Context, t *clusterclient.Cluster, r *render.Renderer, key RecordKey, p v1alpha1.ReleaseParameters) (*Client, error) {
	cfg, err := t.Deployer(ctx, p.Namespace)
	if err != nil {
		return nil, err
	}
	caps, err := t.Capabilities()
	if err != nil {
		return nil, err
	}
	w, memory := &failureRecorder{}, &readCache{}
	cfg = memory.of(w.of(cfg))
	cs, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return nil, errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
	objects, err := dynamic.NewForConfig(cfg)
	if err != nil {
		return nil, errors.Wrap(err, "cannot create a client for the deployer ServiceAccount")
	}
	g := getter{namespace: p.Namespace, config: cfg, cluster: t}
	kc := kube.New(g)
	kc.Namespace = p.Namespace
	// Detach the context, because hooks may run past its deadline. Each request has a timeout of its own.
	ctx = context.WithoutCancel(ctx)
	records := key.Secrets(cs.CoreV1(), p.Namespace)
	c := New(p, r, t.Mapper, &action.Configuration{
		RESTClientGetter: g,
		Releases:         recordsIn(records),
		Capabilities:     caps,
		Log:              func(string, ...any) {},
	})
	c.rest, c.cluster = cfg, cs
	c.live, c.failures = liveIn(ctx, objects, t.Mapper), w
	c.recordSecrets = records
	c.rereads = memory
	if c.component == "" {
		c.prefetch = prefetchIn(ctx, objects, t.Mapper, p.Namespace)
	}
	c.detached = ctx
	c.cfg.KubeClient = guardedClient{kubeClient{Client: kc, helm: c, await: func(job string) error {
		return (&hookJob{HookWait: c.wait, cluster: cs, namespace: p.Namespace, name: job}).await(ctx)
	}}}
	return c, nil
}

// A getter gives Helm its clients for a cluster, which act as the deployer. Discovery needs no permissions, so the cluster's discovery
// client is shared.
type getter struct {
	namespace string
	config    *rest.Config
	cluster   *clusterclient.Cluster
}

// ToRESTConfig returns the deployer's config.
func (g getter) ToRESTConfig() (*rest.Config, error) { return rest.CopyConfig(g.config), nil }

// ToDiscoveryClient returns the cluster's shared discovery client.
func (g getter) ToDiscoveryClient() (discovery.CachedDiscoveryInterface, error) {
	return g.cluster.Discovery, nil
}

// ToRESTMapper returns the cluster's shared REST mapper.
func (g getter) ToRESTMapper() (meta.RESTMapper, error) { return g.cluster.Mapper, nil }

// ToRawKubeConfigLoader supplies the default namespace.
func (g getter) ToRawKubeConfigLoader() clientcmd.ClientConfig {
	return clientcmd.NewDefaultClientConfig(*clientcmdapi.NewConfig(), &clientcmd.ConfigOverrides{
		Context: clientcmdapi.Context{Namespace: g.namespace},
	})
}

func init() { kube.ManagedFieldsManager = "steading-helm" }
