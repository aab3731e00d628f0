//go:build node

package node

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// testSetUp checks that the image's own command runs after the setup steps, in the same container. The home survives a stop, after which
// the pod needs no init container unless a volume has been emptied.
func testSetUp(t *testing.T) {
	suite.NewTenant(t, "setup", steading.TenantSpec{})
	// Use a long stop timeout, so that the test fails if a stop waits for the image's shell to be killed.
	e := small("setup", "steps", &steading.Runtime{
		Image: pushDev(t, "setup:1", "1", "/data"), Home: &steading.HomeVolume{Path: "/home/dev"}, WorkingDir: "/home/dev", StopTimeoutSeconds: 600,
		User: "dev", Files: []steading.File{{Path: "/etc/shop.conf", Content: "debug"}}, Common: steading.Common{Hostname: "shop"},
		Ready: &steading.ReadyCheck{Command: []string{"true"}},
		Setup: []steading.SetupStep{
			{Name: "seed", When: steading.SetupOnce, Command: []string{"sh", "-c", "until [ -e go ]; do sleep 1; done; echo once >>runs"}},
			{Name: "install", Command: []string{"sh", "-c", "echo each >>runs; id -u >/data/user; echo installed $((6*7)) >/dev/stderr"}},
		},
	})
	suite.Create(t, e)
	suite.WaitFor(t, e, "setting up", has(steading.ConditionDeployed, steading.ReasonSettingUp))
	wantOutput(t, e, "touch go", "")
	suite.WaitFor(t, e, "ready", harness.Ready)
	if log, err := kubectlIn(t, e, "logs", deployment(e)).Output(); !strings.Contains(string(log), "installed 42") {
		t.Errorf("the log is %q: %v", log, err)
	}
	first := runtimePod(t, e.Status.Namespace)
	node := harness.Get(t, &suite, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: first.Spec.NodeName}}).Status.NodeInfo
	if mounts := podstate.MountsAgent(&first.ObjectMeta); mounts == strings.HasPrefix(node.ContainerRuntimeVersion, "containerd://1.") {
		t.Errorf("with %s, the first pod mounts the agent: %t", node.ContainerRuntimeVersion, mounts)
	}
	stopAndStart(t, e)
	wantOutput(t, e, "cat runs /data/user", "once each each 1000")
	wantOutput(t, e, "hostname; cat /etc/shop.conf", "shop debug")
	if pod := runtimePod(t, e.Status.Namespace); len(pod.Spec.InitContainers) > 0 {
		t.Errorf("the second start has init containers, after %+v", pod.Status.InitContainerStatuses)
	}
	wantOutput(t, e, "rm /data/*; echo emptied", "emptied")
	stopAndStart(t, e)
	wantOutput(t, e, "cat /data/seed", "1")
}
