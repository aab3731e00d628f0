package stackpods

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestEveryPodHasTheConfiguredSELinuxLevelAndRequests(t *testing.T) {
	in, size := shop(), steading.MustResources("2", "4Gi", "1Gi")
	in.Workspace.Share = *size
	in.Workspace.Stack.Shares = []v1alpha1.GrantedService{{Name: "db", CPU: size.CPU, Memory: size.Memory}, {Name: "migrate", CPU: size.CPU, Memory: size.Memory}}
	in.Site = Site{Level: "s0:c1,c2", Requests: v1alpha1.RequestSettings{CPUPercent: 5, MemoryPercent: 50}}
	v, err := Build(in)
	if err != nil {
		t.Fatal(err)
	}
	for _, w := range v.Workloads {
		pod, cpu := w.Spec.Template.Spec, "100m"
		if w.Service == "" {
			cpu = "250m" // The default request is higher.
		}
		got := pod.Containers[0].Resources.Requests
		if pod.SecurityContext.SELinuxOptions.Level != in.Site.Level || got.Cpu().String() != cpu || got.Memory().String() != "2Gi" {
			t.Errorf("%s has %v, and requests %s and %s", w.Name, pod.SecurityContext.SELinuxOptions, got.Cpu(), got.Memory())
		}
	}
}

func TestTheCAAndTheProxyReachEachCommandAndTheClone(t *testing.T) {
	in := shop()
	in.Workspace.Repository = &steading.Repository{URL: "https://git.example.com/shop"}
	in.Workspace.Stack.Services[0].Aliases = []string{"postgres"}
	in.Site.Outbound.Outbound = steading.Outbound{CABundle: "ca", Proxy: "http://proxy:3128", NoProxy: []string{".corp"}}
	v, err := Build(in)
	if err != nil {
		t.Fatal(err)
	}
	var reached []string
	for _, w := range v.Workloads {
		for _, c := range slices.Concat(w.Spec.Template.Spec.InitContainers, w.Spec.Template.Spec.Containers) {
			i := slices.IndexFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == "no_proxy" })
			mounted := slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == "/.steading/trust" })
			if i >= 0 && mounted && strings.HasSuffix(c.Env[i].Value, "migrate,postgres,.corp") && strings.Contains(c.Env[i].Value, ",db,") {
				reached = append(reached, c.Name)
			}
		}
	}
	want := []string{names.CloneContainer, names.RuntimeContainer, names.ServiceContainer, names.ServiceContainer}
	if slices.Sort(reached); !slices.Equal(reached, slices.Sorted(slices.Values(want))) {
		t.Errorf("they reach %v", reached)
	}
}
