package stackpods

import (
	"reflect"
	"slices"
	"testing"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
)

// earlyCluster returns a cluster after the first install of a clone. Its database has a volume.
func earlyCluster(t *testing.T, mountsAgent bool) *cluster {
	c, _ := mountingCluster(t, &mountsAgent)
	c.in.StartsEarly = true
	c.deploy(true)
	c.in.StartsEarly = false
	return c
}

func TestAnEarlyPodWaitsBeforeItMountsAnyFile(t *testing.T) {
	for _, mountsAgent := range []bool{false, true} {
		c := earlyCluster(t, mountsAgent)
		if d := c.deployments[names.RuntimeContainer]; *d.Spec.Replicas != 0 || earlystart.AwaitsData(d) {
			t.Error("the runtime starts early")
		}
		for _, name := range []string{"db", "migrate"} {
			d, waits := c.deployments[name], false
			for _, init := range d.Spec.Template.Spec.InitContainers {
				for _, m := range init.VolumeMounts {
					isData := m.Name == homeVolume || m.Name == names.PodVolume("data")
					if isData && !waits && (m.SubPath != "" || slices.Index(init.Command, service.AwaitDataCommand) != 1) {
						t.Errorf("%s: container %s mounts %+v before the restore", name, init.Name, m)
					}
				}
				waits = waits || slices.Contains(init.Command, service.AwaitDataCommand)
			}
			if !waits || *d.Spec.Replicas != 1 || !earlystart.AwaitsData(d) {
				t.Errorf("%s has no waiting pod: %+v", name, d)
			}
		}
	}
}

func TestAnEarlyPodIsKeptUntilItsServiceChanges(t *testing.T) {
	for _, mountsAgent := range []bool{false, true} {
		c := earlyCluster(t, mountsAgent)
		if settings := built(t, c.in).Workloads[0].Settings; settings["restored"] != nil {
			t.Error("the wait ends before the start")
		}
		early := c.deployments["db"].Spec
		for range 2 {
			c.deploy(false)
			if d := c.deployments["db"]; !reflect.DeepEqual(early, d.Spec) || earlystart.AwaitsData(d) || built(t, c.in).Workloads[0].Settings["restored"] == nil {
				t.Errorf("the pod is replaced, or still waits: %+v", d)
			}
		}
		c.in.Workspace.Stack.Services[0].Env = []steading.ServiceVariable{{Name: "A", Value: "b"}}
		if c.deploy(false); earlystart.HasWait(&c.deployments["db"].Spec.Template) {
			t.Error("the changed service still has the wait")
		}
	}
}

func TestAnEarlyStartEndsInAnOrdinaryStop(t *testing.T) {
	ordinary, _ := mountingCluster(t, new(false))
	ordinary.deploy(true)
	canceled, stopped := earlyCluster(t, false), earlyCluster(t, false)
	earlystart.Cancel(canceled.deployments["db"])
	stopped.deploy(true)
	for name, c := range map[string]*cluster{"canceled": canceled, "stopped": stopped} {
		if d := c.deployments["db"]; !reflect.DeepEqual(d.Spec, ordinary.deployments["db"].Spec) || earlystart.AwaitsData(d) {
			t.Errorf("%s: %+v", name, d)
		}
	}
}
