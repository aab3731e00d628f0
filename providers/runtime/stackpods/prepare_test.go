package stackpods

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

func TestOnlyAServiceThatNeedsItsImagesFilesIsPreparedInItsImage(t *testing.T) {
	type change func(*Input, *steading.Service)
	mount := func(m steading.Mount) change {
		return func(_ *Input, db *steading.Service) { db.Mounts = []steading.Mount{m} }
	}
	facts := func(f imageconfig.Facts) change {
		return func(in *Input, _ *steading.Service) { in.Facts["db"] = f }
	}
	for name, tc := range map[string]struct {
		change  change
		inImage bool
	}{
		"no volume":                   {func(*Input, *steading.Service) {}, false},
		"a command that may finish":   {func(_ *Input, db *steading.Service) { db.Restart = steading.RestartOnFailure }, false},
		"a temporary directory":       {mount(steading.Mount{Path: "/tmp", Temporary: true}), false},
		"a volume":                    {mount(steading.Mount{Path: "/data", Volume: "data"}), true},
		"a VOLUME":                    {facts(imageconfig.Facts{Digest: digestA, Cmd: []string{"serve"}, Volumes: []string{"/data"}}), true},
		"unknown VOLUMEs":             {facts(imageconfig.Facts{Cmd: []string{"serve"}}), true},
		"an unknown command":          {facts(imageconfig.Facts{Digest: digestA}), true},
		"no init":                     {func(_ *Input, db *steading.Service) { db.Init = new(false) }, true},
		"an inspecting proxy":         {func(in *Input, _ *steading.Service) { in.Site.ProxyCA = "ca" }, true},
		"the chart of an old release": {func(in *Input, _ *steading.Service) { in.PrepareInImage = true }, true},
		"a hook": {func(_ *Input, db *steading.Service) {
			db.PostStart = []steading.LifecycleHook{{Command: []string{"true"}}}
		}, true},
	} {
		in := shop()
		in.Chart.Agent = "agent:1"
		tc.change(&in, &in.Workspace.Stack.Services[0])
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		spec := v.Workloads[0].Spec.Template.Spec
		if inImage := len(spec.InitContainers) > 1; inImage != tc.inImage {
			t.Errorf("%s: the init containers are %+v", name, spec.InitContainers)
			continue
		}
		checker := spec.Containers[0]
		if tc.inImage {
			checker = spec.InitContainers[1]
		}
		if checker.Image != "db:1" || !strings.Contains(strings.Join(checker.Command, " "), `"kept":[`) {
			t.Errorf("%s: no container checks the image's VOLUMEs: %s runs %q", name, checker.Image, checker.Command)
		}
		if slices.ContainsFunc(spec.Containers[0].VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == agentVolume && !m.ReadOnly }) {
			t.Errorf("%s: the service can change its agent: %+v", name, spec.Containers[0].VolumeMounts)
		}
	}
}

func TestARegistryThatBecomesReadableRestartsNoService(t *testing.T) {
	c := newCluster(t)
	c.in.Workspace.Stack.Services[0].Command = []string{"serve"}
	known := c.in.Facts["db"]
	c.in.Facts["db"] = imageconfig.Facts{Image: known.Image}
	c.deploy(false)
	running := c.deployments["db"].Spec
	c.in.Facts["db"] = known
	if c.deploy(false); !reflect.DeepEqual(running, c.deployments["db"].Spec) {
		t.Error("the pod is replaced")
	}
}

func TestARebuiltImageStartsQuicklyUnlessItFillsAVolume(t *testing.T) {
	for name, tc := range map[string]struct {
		mounts []steading.Mount
		next   imageconfig.Facts
		quick  bool
	}{
		"a digest":     {next: imageconfig.Facts{Image: "db:2@" + digestB}, quick: true},
		"a tag":        {next: imageconfig.Facts{Image: "db:2"}},
		"a new VOLUME": {next: imageconfig.Facts{Image: "db:2@" + digestB, Volumes: []string{"/data"}}},
		"a volume":     {next: imageconfig.Facts{Image: "db:2@" + digestB}, mounts: []steading.Mount{{Path: "/data", Volume: "data"}}},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			db := &c.in.Workspace.Stack.Services[0]
			db.Mounts = tc.mounts
			c.deploy(false)
			tc.next.Digest = digestB
			tc.next.Cmd = []string{"rebuilt"}
			db.Image = tc.next.Image
			c.in.Facts["db"] = tc.next
			if quick := strings.HasPrefix(c.deploy(false), "db"); quick != tc.quick {
				t.Fatalf("the start is quick: %t", quick)
			}
			running := c.deployments["db"].Spec
			main := running.Template.Spec.Containers[0]
			command := strings.Join(main.Command, " ")
			if main.Image != db.Image || !strings.HasSuffix(command, " rebuilt") || tc.quick && !strings.Contains(command, `"kept":[`) {
				t.Errorf("%s runs %s", main.Image, command)
			}
			if c.deploy(false); !reflect.DeepEqual(running, c.deployments["db"].Spec) {
				t.Error("the next deployment replaces the pod")
			}
		})
	}
}

// mountingCluster returns a cluster whose database has a volume, and a function that deploys and reports whether it mounts the agent.
func mountingCluster(t *testing.T, supported *bool) (*cluster, func() bool) {
	c := newCluster(t)
	c.in.Workspace.Stack.Services[0].Mounts = []steading.Mount{{Path: "/data", Volume: "data"}}
	c.in.ImageVolumes = func() bool { return *supported }
	return c, func() bool {
		c.deploy(false)
		return podstate.MountsAgent(&c.deployments["db"].Spec.Template)
	}
}

func TestAFullStartMountsTheAgentWhereItCan(t *testing.T) {
	supported := true
	c, deploy := mountingCluster(t, &supported)
	if !deploy() {
		t.Fatal("the first start copies the agent")
	}
	spec := c.deployments["db"].Spec.Template.Spec
	hasImage := slices.ContainsFunc(spec.Volumes, func(v corev1.Volume) bool {
		return v.Image != nil && v.Image.Reference == "agent:1" && v.EmptyDir == nil
	})
	if !hasImage || len(spec.InitContainers) != 1 {
		t.Errorf("the volumes are %+v, and the init containers %+v", spec.Volumes, spec.InitContainers)
	}
	for _, container := range slices.Concat(spec.InitContainers, spec.Containers) {
		want := corev1.VolumeMount{Name: agentVolume, MountPath: "/.steading/bin", SubPath: "usr/local/bin", ReadOnly: true}
		if !slices.ContainsFunc(container.VolumeMounts, func(m corev1.VolumeMount) bool { return reflect.DeepEqual(m, want) }) {
			t.Errorf("%s has the mounts %+v", container.Name, container.VolumeMounts)
		}
	}
	c.deploy(true)
	if quick := c.deploy(false); !strings.Contains(quick, "db") {
		t.Errorf("the quick starts are %q", quick)
	}
}

func TestAChangeOfTheNodesRestartsNoService(t *testing.T) {
	for _, supported := range []bool{false, true} {
		c, deploy := mountingCluster(t, &supported)
		deploy()
		running := c.deployments["db"].Spec
		supported = !supported
		if deploy(); !reflect.DeepEqual(running, c.deployments["db"].Spec) {
			t.Errorf("the pod is replaced when the support becomes %t", supported)
		}
	}
}

func TestAFailedMountOfTheAgentIsNotRepeated(t *testing.T) {
	supported := true
	c, deploy := mountingCluster(t, &supported)
	deploy()
	c.noMounts = true
	if deploy() {
		t.Error("the next pod mounts the agent again")
	}
	c.noMounts = false
	c.in.Workspace.Stack.Services[0].Mounts[0].Path = "/other"
	if deploy() {
		t.Error("a later full start mounts the agent again")
	}
}
