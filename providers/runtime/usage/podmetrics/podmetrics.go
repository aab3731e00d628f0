// Package podmetrics measures the resource usage of environments on clusters that serve metrics.k8s.io. It queries as each environment's
// own deployer, so the provider needs no additional permission on any cluster.
package podmetrics

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/usagesample"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

const api = "/apis/metrics.k8s.io/v1beta1"

// Setup adds the sampler of clusters to the manager.
func Setup(mgr manager.Manager, o framework.Options, clusters *clusterclient.Set) error {
	m := meter{placements: mgr.GetClient(), clusters: clusters}
	return mgr.Add(usagesample.Sampler{Client: mgr.GetClient(), Clock: o.Clock, Log: o.Log, Measure: m.measure})
}

type meter struct {
	placements client.Reader
	clusters   *clusterclient.Set
}

// measure queries all clusters concurrently, so that a slow cluster does not delay the others.
func (m meter) measure(ctx context.Context) ([]usagesample.Figure, error) {
	placements := &v1alpha1.PlacementList{}
	if err := m.placements.List(ctx, placements, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, err
	}
	byCluster := map[string][]usagesample.Figure{}
	for i := range placements.Items {
		id, g := placements.Items[i].Spec.ForProvider.Identity, placements.Items[i].Status.AtProvider.Grant
		if g != nil && g.Context != "" && !g.OnMachine() {
			name := clusterclient.NameOf(id.Tenant, g.Context)
			byCluster[name] = append(byCluster[name], usagesample.Figure{Identity: id, Cluster: name})
		}
	}
	var (
		mu       sync.Mutex
		all      []usagesample.Figure
		failures []error
		wg       sync.WaitGroup
	)
	for name, wanted := range byCluster {
		wg.Go(func() {
			figures, err := m.measureCluster(ctx, name, wanted)
			mu.Lock()
			defer mu.Unlock()
			all = append(all, figures...)
			if err != nil {
				failures = append(failures, fmt.Errorf("cluster %s: %w", name, err))
			}
		})
	}
	wg.Wait()
	return all, errors.Join(failures...)
}

// measureCluster returns the measurements that succeeded, and the last failure.
func (m meter) measureCluster(ctx context.Context, name string, wanted []usagesample.Figure) (figures []usagesample.Figure, failure error) {
	c, err := m.clusters.Get(ctx, name)
	if err != nil {
		return nil, err
	}
	if err := c.Discovery.RESTClient().Get().AbsPath(api).Do(ctx).Error(); err != nil {
		if kerrors.IsNotFound(err) {
			return nil, nil
		}
		return nil, err
	}
	for _, f := range wanted {
		use, ok, err := measureNamespace(ctx, c, names.EnvironmentNamespace(f.Identity.Tenant, f.Identity.Environment))
		if err != nil {
			failure = fmt.Errorf("environment %s/%s: %w", f.Identity.Tenant, f.Identity.Environment, err)
		}
		if f.Use = use; ok {
			figures = append(figures, f)
		}
	}
	return figures, failure
}

// podMetrics holds the fields of the metrics API's PodMetrics that this package needs.
type podMetrics struct {
	metav1.ObjectMeta `json:"metadata"`

	Containers []struct {
		Usage corev1.ResourceList `json:"usage"`
	} `json:"containers"`
}

// measureNamespace returns the usage of a namespace's pods. It makes no request if no pod is running.
func measureNamespace(ctx context.Context, c *clusterclient.Cluster, namespace string) (_ v1alpha1.Use, ok bool, _ error) {
	pods := &corev1.PodList{}
	if err := c.Cache.List(ctx, pods, client.InNamespace(namespace)); err != nil {
		return v1alpha1.Use{}, false, err
	}
	running := slices.DeleteFunc(pods.Items, func(p corev1.Pod) bool { return p.Status.Phase != corev1.PodRunning || p.DeletionTimestamp != nil })
	if len(running) == 0 {
		return v1alpha1.Use{}, false, nil
	}
	measured, err := read(ctx, c, namespace)
	if err != nil {
		return v1alpha1.Use{}, false, err
	}
	use, err := sum(running, measured)
	return use, err == nil, err
}

func read(ctx context.Context, c *clusterclient.Cluster, namespace string) ([]podMetrics, error) {
	cfg, err := c.Deployer(ctx, namespace)
	if err != nil {
		return nil, err
	}
	deployer, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return nil, err
	}
	raw, err := deployer.RESTClient().Get().AbsPath(path.Join(api, "namespaces", namespace, "pods")).SetHeader("Accept", "application/json").DoRaw(ctx)
	if err != nil {
		return nil, err
	}
	var list struct {
		Items []podMetrics `json:"items"`
	}
	err = json.Unmarshal(raw, &list)
	return list.Items, err
}

// sum adds up the pods' usage. It fails if a running pod has no metrics, because the API silently omits the pods of a node that did not
// respond.
func sum(running []corev1.Pod, measured []podMetrics) (v1alpha1.Use, error) {
	var use v1alpha1.Use
	has := map[string]bool{}
	for _, p := range measured {
		has[p.Name] = len(p.Containers) > 0
		for _, c := range p.Containers {
			use.MilliCPU += c.Usage.Cpu().MilliValue()
			use.Memory += c.Usage.Memory().Value()
		}
	}
	for i := range running {
		if !has[running[i].Name] {
			return v1alpha1.Use{}, fmt.Errorf("pod %s has no metrics", running[i].Name)
		}
	}
	return use, nil
}
