package child

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/proxyenv"
)

// addOutbound gives a container the operator's CA and proxy. The bundle is in the runner's Secret, and has the server's CA too.
func addOutbound(pod *corev1.PodSpec, c *corev1.Container, mg *v1alpha1.RunnerInstance) {
	bundle := secretVolume("", names.RunnerCredentials(mg.Name), corev1.KeyToPath{Key: proxyenv.Key, Path: proxyenv.Key})
	proxyenv.Settings{Outbound: mg.Spec.ForProvider.Config.Outbound, Source: bundle.VolumeSource}.AddTo(pod, c)
}
