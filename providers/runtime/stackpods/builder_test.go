package stackpods

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestABuilderHasNoRootNoTokenAndOnlyThePullSecret(t *testing.T) {
	built, err := Build(Input{
		Tenant: "acme", Environment: "builder", Image: "buildkit:1", PullSecrets: []corev1.LocalObjectReference{{Name: names.PullSecret}},
		Workspace: &v1alpha1.Workspace{
			Runtime: &steading.Runtime{Image: "buildkit:1"}, Builder: &v1alpha1.GrantedBuilder{}, Share: *steading.MustResources("2", "4Gi", "20Gi"),
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	pod := built.Workloads[0].Spec.Template.Spec
	main := pod.Containers[0]
	if s := main.SecurityContext; !*s.RunAsNonRoot || s.Privileged != nil || s.Capabilities != nil || *pod.AutomountServiceAccountToken {
		t.Errorf("it has more power than BuildKit needs: %+v", pod)
	}
	if !main.Resources.Requests.Memory().Equal(*main.Resources.Limits.Memory()) {
		t.Errorf("it may take memory that the node does not have: %v", main.Resources)
	}
	var secrets []string
	for _, v := range pod.Volumes {
		if v.Secret != nil {
			secrets = append(secrets, v.Secret.SecretName)
		}
	}
	if len(secrets) != 1 || secrets[0] != names.PullSecret {
		t.Errorf("it mounts the Secrets %q", secrets)
	}
}
