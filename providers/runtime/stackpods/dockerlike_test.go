package stackpods

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/agent/probe"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// changedShop returns the workloads of the database and the migration, after applying change to the stack.
func changedShop(t *testing.T, change func(*v1alpha1.Stack)) (db, migrate Workload) {
	t.Helper()
	in := shop()
	change(in.Workspace.Stack)
	v, err := Build(in)
	if err != nil {
		t.Fatal(err)
	}
	return v.Workloads[0], v.Workloads[1]
}

func TestTheKubeletWaitsForACheckWithALongerTimeout(t *testing.T) {
	db, _ := changedShop(t, func(s *v1alpha1.Stack) { s.Services[0].Ready.TimeoutSeconds = 45 })
	c := db.Spec.Template.Spec.Containers[0]
	if c.ReadinessProbe.TimeoutSeconds != 65 || !slices.Contains(c.Env, corev1.EnvVar{Name: probe.TimeoutVariable, Value: "45"}) {
		t.Errorf("the kubelet waits %d s, and the variables are %v", c.ReadinessProbe.TimeoutSeconds, c.Env)
	}
}

func TestUlimitsReachTheAgentAndRunNoTaskAgain(t *testing.T) {
	_, before := changedShop(t, func(*v1alpha1.Stack) {})
	db, migrate := changedShop(t, func(s *v1alpha1.Stack) {
		for i := range s.Services {
			s.Services[i].Ulimits = []steading.Ulimit{{Name: "nofile", Soft: 100, Hard: -1}}
		}
	})
	c := db.Spec.Template.Spec.Containers[0]
	if !slices.Contains(c.Command, service.UlimitCommand) || !slices.Contains(c.Env, corev1.EnvVar{Name: service.UlimitsVariable, Value: `[{"name":"nofile","soft":100,"hard":-1}]`}) {
		t.Errorf("the container runs %q with %v", c.Command, c.Env)
	}
	if !bytes.Equal(before.Settings[service.ChangeKey], migrate.Settings[service.ChangeKey]) {
		t.Error("ulimits count as a change of the task")
	}
}

func TestOnlyThePodWithDockersResolverGetsASidecarWithItsGrantedCPU(t *testing.T) {
	sidecarOf := func(w Workload) *corev1.Container {
		all := w.Spec.Template.Spec.InitContainers
		if i := slices.IndexFunc(all, func(c corev1.Container) bool { return c.Name == names.LinkContainer }); i >= 0 {
			return &all[i]
		}
		return nil
	}
	for want, granted := range map[string]*resource.Quantity{"20m": new(resource.MustParse("20m")), "100m": nil} {
		db, migrate := changedShop(t, func(s *v1alpha1.Stack) {
			s.Services[0].DockerResolver = true
			s.Shares = []v1alpha1.GrantedService{{Name: "db", LinkCPU: granted}}
		})
		c := sidecarOf(db)
		if c == nil || sidecarOf(migrate) != nil {
			t.Fatalf("the sidecars are %v and %v, want only the first", c, sidecarOf(migrate))
		}
		if c.Resources.Limits.Cpu().String() != want || !strings.Contains(c.Command[2], `"resolver":true`) {
			t.Errorf("the sidecar runs %q with %s CPU, want the resolver with %s", c.Command, c.Resources.Limits.Cpu(), want)
		}
	}
}
