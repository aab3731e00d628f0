// Package imagemounts finds out whether the pods of an environment can mount an image as a volume.
//
// The answer is a prediction. Package skipinit replaces a pod that is rejected or cannot start nevertheless.
package imagemounts

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/internal/quotaerror"
	"github.com/steading-dev/steading/providers/internal/linuxnodes"
)

// The first versions that mount a directory of an image with their default settings.
var (
	minKubelet    = version.MajorMinor(1, 35)
	minContainerd = version.MajorMinor(2, 2)
)

// sampledNodes limits the size of the response on a large cluster.
const sampledNodes = 20

// trialName identifies the dry run in an audit log.
const trialName = "image-volume-trial"

// A Cluster provides the clients for an environment's cluster.
type Cluster struct {
	// Provider reads the nodes. Deployer may create Deployments in Namespace.
	Provider  client.Reader
	Deployer  client.Writer
	Namespace string
}

// Runs reports whether the nodes can run a pod with an image volume, and whether admission accepts its Deployment. Any error counts as no,
// because the pods also work without the volume.
func (c Cluster) Runs(ctx context.Context, pod corev1.PodSpec) bool {
	if pod.RuntimeClassName != nil || !ptr.Deref(pod.HostUsers, true) { // A node's versions say nothing about its sandboxes.
		return false
	}
	nodes := &corev1.NodeList{}
	err := c.Provider.List(ctx, nodes, client.MatchingLabels(linuxnodes.Selector(pod.NodeSelector)), client.Limit(sampledNodes))
	if err != nil || len(nodes.Items) == 0 || slices.ContainsFunc(nodes.Items, cannotMount) {
		return false
	}
	labels := map[string]string{"app.kubernetes.io/name": trialName}
	trial := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, GenerateName: trialName + "-"}, Spec: appsv1.DeploymentSpec{
		Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: pod},
	}}
	if err := c.Deployer.Create(ctx, trial, client.DryRunAll); err != nil {
		return quotaerror.Any(err.Error()) // The quota is checked last, and the environment may have used it up.
	}
	// An API server on which the feature is disabled drops the field.
	return slices.ContainsFunc(trial.Spec.Template.Spec.Volumes, func(v corev1.Volume) bool { return v.Image != nil })
}

func cannotMount(n corev1.Node) bool {
	atLeast := func(text string, minimum *version.Version) bool {
		v, err := version.ParseGeneric(text)
		return err == nil && v.AtLeast(minimum)
	}
	containerd, found := strings.CutPrefix(n.Status.NodeInfo.ContainerRuntimeVersion, "containerd://")
	return !found || !atLeast(containerd, minContainerd) || !atLeast(n.Status.NodeInfo.KubeletVersion, minKubelet)
}
