package local

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// NodeName names the plane's only node, real or simulated.
const NodeName = "node-0"

// fakeNode is the manifest of the simulated node. It has enough capacity for the benchmarks.
const fakeNode = `apiVersion: v1
kind: Node
metadata:
  name: ` + NodeName + `
  annotations: {kwok.x-k8s.io/node: fake, node.alpha.kubernetes.io/ttl: "0"}
  labels:
    kubernetes.io/hostname: ` + NodeName + `
    kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    node.kubernetes.io/instance-type: kwok
status:
  capacity: &all {cpu: "100000", memory: 1000Ti, ephemeral-storage: 1000Ti, pods: "100000"}
  allocatable: *all
`

// startKWOK starts the simulator of nodes, pods and volumes, with the ServiceAccount and roles of its own manifests.
func (p *Plane) startKWOK(ctx context.Context) error {
	p.progress("starting kwok")
	manifests := []string{
		p.tools.Asset(KWOK, "kustomize/crd/bases/kwok.x-k8s.io_stages.yaml"),
		p.tools.Asset(KWOK, "kustomize/rbac"),
		p.tools.Asset(KWOK, "kustomize/stage/volume/rbac"),
		p.tools.Asset(KWOK, "kustomize/stage/node/fast"),
		p.tools.Asset(KWOK, "kustomize/stage/pod/fast"),
		p.tools.Asset(KWOK, "kustomize/stage/volume/fast"),
	}
	if err := p.ApplyFiles(ctx, manifests...); err != nil {
		return err
	}
	node, err := parseObjects([]byte(fakeNode))
	if err != nil {
		return err
	}
	if err := p.Apply(ctx, node...); err != nil {
		return err
	}
	kubeconfig, err := p.ServiceAccountKubeconfig(ctx, "kube-system", "kwok-controller")
	if err != nil {
		return err
	}
	err = p.startOnFreePorts(ctx, 1, func(port []int) Component {
		return Component{
			Name: "kwok", Path: p.tools.Path(KWOK),
			Args: []string{
				"--kubeconfig=" + kubeconfig, "--server-address=" + loopback(port[0]), "--node-port=" + strconv.Itoa(port[0]), "--node-ip=127.0.0.1",
				"--manage-all-nodes=false", "--manage-nodes-with-annotation-selector=kwok.x-k8s.io/node=fake",
				"--enable-crds=Stage", "--cidr=10.244.0.0/16", "--node-lease-duration-seconds=40",
			},
			Ready: func(ctx context.Context) error {
				return get(ctx, http.DefaultClient, "http://"+loopback(port[0])+"/healthz")
			},
		}
	})
	if err != nil {
		return err
	}
	reminded := time.Now()
	err = p.waitNodeReady(ctx, func(ctx context.Context) error {
		if time.Since(reminded) < stageReloadInterval {
			return nil
		}
		reminded = time.Now()
		return p.reloadKWOKStages(ctx)
	})
	if err != nil {
		return err
	}
	return p.reloadKWOKStages(ctx)
}

// stageReloadInterval is the interval between calls of reloadKWOKStages while the node is not ready.
const stageReloadInterval = 5 * time.Second

// reloadKWOKStages annotates a Stage to make KWOK reload all Stages. KWOK caches the Stages by the resource version of their list, and
// reloads them only when that version changes. It records the version just after the first Stage arrives, so it can miss Stages that exist
// when it starts (KWOK 0.8.0, pkg/config/resources: dynamic.go and cache.go).
//
// The annotation avoids the word "steading", which the uninstall tests search for.
func (p *Plane) reloadKWOKStages(ctx context.Context) error {
	stage := &unstructured.Unstructured{}
	stage.SetGroupVersionKind(schema.GroupVersionKind{Group: "kwok.x-k8s.io", Version: "v1alpha1", Kind: "Stage"})
	stage.SetName("node-initialize")
	change := fmt.Sprintf(`{"metadata":{"annotations":{"reminded":%q}}}`, time.Now().Format(time.RFC3339Nano))
	if err := p.client.Patch(ctx, stage, client.RawPatch(types.MergePatchType, []byte(change))); err != nil {
		return fmt.Errorf("cannot change KWOK's stage %s: %w", stage.GetName(), err)
	}
	return nil
}

// waitNodeReady waits for the node's Ready condition, and calls the given function on each poll.
func (p *Plane) waitNodeReady(ctx context.Context, meanwhile func(context.Context) error) error {
	node := &corev1.Node{}
	err := p.waitFor(ctx, time.Minute, func(ctx context.Context) (bool, error) {
		if err := p.client.Get(ctx, client.ObjectKey{Name: NodeName}, node); err != nil {
			return false, err
		}
		if err := meanwhile(ctx); err != nil {
			return false, err
		}
		return slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
			return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
		}), nil
	})
	if err != nil {
		return fmt.Errorf("failed waiting for node %s to be ready: %w", NodeName, err)
	}
	return nil
}
