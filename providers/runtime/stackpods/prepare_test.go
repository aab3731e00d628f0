package stackpods

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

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
