package runnerobjects

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/proxyenv"
)

// addOutbound configures a container with the operator's CA and proxy. The CA bundle is in the runner's Secret, and also contains the CA of
// the Forgejo or Gitea server.
func addOutbound(pod *corev1.PodSpec, c *corev1.Container, mg *v1alpha1.RunnerInstance) {
	bundle := secretVolume("", names.RunnerCredentials(mg.Name), corev1.KeyToPath{Key: proxyenv.Key, Path: proxyenv.Key})
	proxyenv.Settings{Outbound: mg.Spec.ForProvider.Config.Outbound, Source: bundle.VolumeSource}.AddTo(pod, c)
}
