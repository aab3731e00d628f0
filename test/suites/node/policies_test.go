//go:build node

package node

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// linkLocal simulates the IP address at which clouds serve their nodes' credentials. No cloud uses it.
const linkLocal = "169.254.77.77"

// testNetworkPolicies checks that pods reach only what the policies of the example environment "web" allow. The pods connect from that
// environment's namespace, from another tenant's namespace, and from namespaces without policies. The node enforces the policies with
// kube-network-policies.
func testNetworkPolicies(t *testing.T) {
	web := exampleWeb()
	defer stop(t, web) // Other tests need its capacity.
	suite.NewTenant(t, "net", steading.TenantSpec{})
	other := harness.Environment("net", "other")
	other.Spec.State = steading.StateStopped
	plain := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "plain"}}
	scraper := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "scraper", Labels: map[string]string{"network-policy/steading-metrics-scraper": "true"}}}
	suite.Create(t, other, plain, scraper)
	image := pushProgram(t, "probe", "probe", "1").Pinned()
	suite.WaitFor(t, other, "ready", harness.Ready)

	mcp := "globex-mcp.globex-web.svc.cluster.local:80"
	metrics := net.JoinHostPort(runtimePod(t, "globex-web").Status.PodIP, "9100")
	// The URL of web requires sign-in, so only the gate may reach its port from another namespace. The example hello is public.
	public := "globex-web.globex-hello.svc.cluster.local:80"
	cloud := serveLinkLocal(t)
	// An unreachable target would also appear blocked, so check that each target is reachable from some namespace.
	cases := []struct {
		namespace     string
		done, refused []string
	}{
		{namespace: "globex-web", done: []string{mcp, metrics}, refused: []string{cloud}},
		{namespace: "net-other", done: []string{public}, refused: []string{mcp, metrics, cloud}},
		{namespace: "plain", done: []string{public, cloud}, refused: []string{mcp, metrics}},
		{namespace: "scraper", done: []string{metrics}, refused: []string{mcp}},
	}
	for _, tc := range cases {
		t.Run("from "+tc.namespace, func(t *testing.T) {
			probe(t, pod(tc.namespace, "probe", image), prefixed("open=", tc.done), prefixed("closed=", tc.refused))
		})
	}
	t.Run("a pod with the power of charts gets no route for a foreign host", func(t *testing.T) {
		p := pod("net-other", "deployer", image)
		p.Spec.ServiceAccountName, p.Spec.AutomountServiceAccountToken = names.Deployer, new(true)
		if said := probe(t, p, nil, []string{"ingress=mcp.other-dev.example.com"}); !strings.Contains(said, "host mcp.other-dev.example.com does not belong to this environment") {
			t.Errorf("it was refused for another reason: %s", said)
		}
	})
}

func prefixed(prefix string, addresses []string) []string {
	args := make([]string, len(addresses))
	for i, address := range addresses {
		args[i] = prefix + address
	}
	return args
}

// pod returns a pod that runs an image once, and complies with the Pod Security level restricted.
func pod(namespace, name, image string) *corev1.Pod {
	limits := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse("32Mi")}
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec: corev1.PodSpec{
			RestartPolicy:   corev1.RestartPolicyNever,
			SecurityContext: &corev1.PodSecurityContext{RunAsNonRoot: new(true), SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}},
			Containers: []corev1.Container{{
				Name: name, Image: image,
				Resources: corev1.ResourceRequirements{Limits: limits, Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("10m")}},
				SecurityContext: &corev1.SecurityContext{
					AllowPrivilegeEscalation: new(false), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
				},
			}},
		},
	}
}

// probe runs a pod that makes the given attempts, and expects those in done to succeed and those in refused to fail. It returns the pod's
// report.
func probe(t *testing.T, p *corev1.Pod, done, refused []string) string {
	t.Helper()
	p.Spec.Containers[0].Args = append(append([]string{}, done...), refused...)
	suite.Create(t, p)
	said := ""
	harness.Eventually(t, "pod "+p.Namespace+"/"+p.Name+" has tried", func(ctx context.Context) error {
		if err := suite.Reload(ctx, p); err != nil {
			return err
		}
		for _, s := range p.Status.ContainerStatuses {
			if end := s.State.Terminated; end != nil {
				said = end.Message
				return nil
			}
		}
		return fmt.Errorf("it is %s: %+v", p.Status.Phase, p.Status.ContainerStatuses)
	})
	suite.Delete(t, p)
	for _, what := range done {
		if !strings.Contains(said, what+" done\n") {
			t.Errorf("from %s: %s was refused: %s", p.Namespace, what, said)
		}
	}
	for _, what := range refused {
		if !strings.Contains(said, what+" refused: ") {
			t.Errorf("from %s: %s was not refused: %s", p.Namespace, what, said)
		}
	}
	return said
}

// serveLinkLocal listens at a link-local IP address on this machine's end of the link to the node. The node has a route to it until the
// test ends.
func serveLinkLocal(t *testing.T) string {
	t.Helper()
	onLink := func(verb string) error {
		return exec.Command("ip", "address", verb, linkLocal+"/32", "dev", link(t)).Run()
	}
	if err := onLink("add"); err != nil {
		t.Fatalf("cannot give the machine %s: %v", linkLocal, err)
	}
	t.Cleanup(func() { _ = onLink("delete") })
	pid, err := os.ReadFile(filepath.Join(suite.Plane.Dir(), "node", "pid"))
	if err != nil {
		t.Fatal(err)
	}
	route := exec.Command("nsenter", "--target", strings.TrimSpace(string(pid)), "--net", "ip", "route", "replace", linkLocal, "via", suite.Plane.Address())
	if out, err := route.CombinedOutput(); err != nil {
		t.Fatalf("cannot give the node a route to %s: %v: %s", linkLocal, err, out)
	}
	l, err := net.Listen("tcp", net.JoinHostPort(linkLocal, "0"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l.Addr().String()
}

// link returns the name of this machine's network interface to the node.
func link(t *testing.T) string {
	t.Helper()
	all, err := net.Interfaces()
	if err != nil {
		t.Fatal(err)
	}
	for _, i := range all {
		addresses, err := i.Addrs()
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range addresses {
			if strings.HasPrefix(a.String(), suite.Plane.Address()+"/") {
				return i.Name
			}
		}
	}
	t.Fatalf("no interface has address %s", suite.Plane.Address())
	return ""
}
