package admission

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func linkedServices(n int) (all []v1alpha1.ServiceRequest) {
	for i := range n {
		s := serviceOf(fmt.Sprint("s", i), steading.ShareMedium)
		s.Linked = true
		all = append(all, s)
	}
	return all
}

func TestASidecarGetsATwentiethOfItsPodsCPU(t *testing.T) {
	limited := linkedServices(1)
	limited[0].CPU = new(resource.MustParse("500m"))
	for name, tc := range map[string]struct {
		cpu      string
		services []v1alpha1.ServiceRequest
		want     string
	}{
		"13 services":                 {"2", linkedServices(13), "140m+10m"},
		"57 services":                 {"3420m", linkedServices(57), "50m+10m"},
		"4 services":                  {"2", linkedServices(4), "480m+20m"},
		"at most the earlier limit":   {"2", linkedServices(1), "1900m+100m"},
		"a service's own limit stays": {"2", limited, "500m+20m"},
	} {
		t.Run(name, func(t *testing.T) {
			a := asks("dev", sized(sizeOf(tc.cpu, "8Gi", "4Gi")))
			if refusal := splitFor(&a, "", tc.services...); a.Granted == nil {
				t.Fatal(refusal)
			}
			for _, g := range a.grantedWorkspace().GetServices() {
				if got := fmt.Sprintf("%s+%s", &g.CPU, g.LinkCPU); got != tc.want {
					t.Fatalf("%s gets %s, want %s", g.Name, got, tc.want)
				}
			}
		})
	}
}

func TestASidecarThatForwardsPortsKeepsItsFullLimit(t *testing.T) {
	services := linkedServices(13)
	services[0].Forwards = true
	a := asks("dev", sized(sizeOf("2", "8Gi", "4Gi")))
	splitFor(&a, "", services...)
	before := a.grantedWorkspace().GetServices()
	total := v1alpha1.LinkLimits().CPU
	for i, g := range before {
		total.Add(g.CPU)
		if (g.LinkCPU == nil) != (i == 0) {
			t.Fatalf("the sidecar of %s has the limit %v", g.Name, g.LinkCPU)
		}
		if g.LinkCPU != nil {
			total.Add(*g.LinkCPU)
		}
	}
	if len(before) != len(services) || total.MilliValue() > 2000 {
		t.Fatalf("%d services and their sidecars get %s of 2 CPUs", len(before), &total)
	}
	splitFor(&a, "", services[:12]...)
	if diff := cmp.Diff(before[:12], a.grantedWorkspace().GetServices()); diff != "" {
		t.Errorf("removing a service would restart the others:\n%s", diff)
	}
}

func TestARefusalForStorageExplainsHowToNeedLess(t *testing.T) {
	a := asks("dev", sized(sizeOf("1", "1Gi", "5Gi")))
	a.Request.Workspace = &v1alpha1.WorkspaceRequest{Digest: "1", Services: &v1alpha1.ServicesRequest{
		Alone: true, Storage: resource.MustParse("4Gi"), VolumeSizes: []steading.Bytes{"2Gi", "2Gi"},
	}}
	refusal := Decide(tenant(with(a)))[0].Refusal
	if refusal == nil || !strings.Contains(refusal.Message, "has 2 volumes, and a volume without a size takes 2Gi; to need less storage, set") {
		t.Errorf("the refusal is %v", refusal)
	}
}

func TestAGrantWithFixedSidecarsIsDividedAgainAtTheNextDecision(t *testing.T) {
	a := asks("dev", sized(sizeOf("2", "4Gi", "4Gi")))
	splitFor(&a, "", linkedServices(13)...)
	earlier := a.grantedWorkspace().GetServices()
	for i := range earlier {
		earlier[i].CPU, earlier[i].LinkCPU = resource.MustParse("50m"), nil
	}
	splitFor(&a, "", linkedServices(12)...)
	if g := a.grantedWorkspace().GetServices()[0]; g.CPU.String() != "150m" || g.LinkCPU.String() != "10m" {
		t.Errorf("after a change, a service gets %s and its sidecar %s", &g.CPU, g.LinkCPU)
	}
}
