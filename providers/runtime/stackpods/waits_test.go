package stackpods

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

func TestAFullStartWaitsInExactlyOneContainer(t *testing.T) {
	isPrepare := func(c corev1.Container) bool { return c.Name == imagevolumes.Container }
	type change func(in *Input, db, web *steading.Service)
	shared := func(readOnly bool) change {
		return func(_ *Input, db, web *steading.Service) {
			db.Mounts = []steading.Mount{{Volume: "files", Path: "/out", ReadOnly: readOnly}}
			web.Mounts = []steading.Mount{{Volume: "files", SubPath: "web.conf", Path: "/etc/web.conf"}}
		}
	}
	for name, tc := range map[string]struct {
		change change
		inMain bool
	}{
		"a ready check":             {func(*Input, *steading.Service, *steading.Service) {}, true},
		"no ready check":            {func(_ *Input, _, web *steading.Service) { web.Ready = nil }, true},
		"a server without restarts": {func(_ *Input, _, web *steading.Service) { web.Restart = steading.RestartOnFailure }, true},
		"files that db only reads":  {shared(true), true},
		"files that db writes":      {shared(false), false},
		"a task":                    {func(_ *Input, _, web *steading.Service) { web.Ready, web.Once = nil, true }, false},
		"a command that may finish": {func(_ *Input, _, web *steading.Service) { web.Ready, web.Restart = nil, steading.RestartOnFailure }, false},
		"an alias that DNS lacks":   {func(_ *Input, db, _ *steading.Service) { db.Aliases = []string{"db_1"} }, false},
		"a restart with db":         {func(_ *Input, _, web *steading.Service) { web.DependsOn[0].Restart = true }, true},
		"a hook": {func(_ *Input, _, web *steading.Service) {
			web.PostStart = []steading.LifecycleHook{{Command: []string{"true"}}}
		}, false},
		"an unknown command":          {func(in *Input, _, _ *steading.Service) { in.Facts["web"] = imageconfig.Facts{} }, false},
		"the chart of an old release": {func(in *Input, _, _ *steading.Service) { in.WaitInInit = true }, false},
	} {
		in := shop()
		in.Workspace.Runtime.Links = steading.Links{}
		in.Facts["web"] = in.Facts["migrate"]
		db, web := &in.Workspace.Stack.Services[0], &in.Workspace.Stack.Services[1]
		*web = steading.Service{Name: "web", Image: "app:1", Ready: &steading.ReadyCheck{Port: 80}, Links: web.Links}
		tc.change(&in, db, web)
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		template := v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == "web" })].Spec.Template
		waits := func(command []string) bool {
			return strings.Contains(strings.Join(command, " "), names.HealthyHost("db"))
		}
		prepare, main := template.Spec.InitContainers[slices.IndexFunc(template.Spec.InitContainers, isPrepare)], template.Spec.Containers[0]
		if waits(main.Command) != tc.inMain || waits(prepare.Command) == tc.inMain || (template.Annotations[podstate.AnnotationWaits] != "") != tc.inMain {
			t.Errorf("%s: the init container runs %q, and the main container runs %q", name, prepare.Command, main.Command)
		}
		if tc.inMain && (main.Command[1] != service.StartCommand || main.ReadinessProbe == nil && main.StartupProbe == nil) {
			t.Errorf("%s: the container would be ready while it waits: %+v", name, main)
		}
	}
}

// The kubelet first runs a startup probe a second after it has seen the container.
func TestAWaitWithoutACheckEndsWithoutAStartupProbe(t *testing.T) {
	// A command that may finish waits in an init container, except in a quick start.
	for _, mayFinish := range []bool{false, true} {
		c := newCluster(t)
		c.in.Workspace.Runtime.Links = steading.Links{}
		c.in.Facts["web"] = c.in.Facts["migrate"]
		web := &c.in.Workspace.Stack.Services[1]
		*web = steading.Service{Name: "web", Image: "app:1", Links: web.Links}
		if mayFinish {
			web.Restart = steading.RestartOnFailure
		}
		for _, wantQuick := range []bool{false, true} {
			quick := strings.Contains(c.deploy(false), "web")
			main := c.deployments["web"].Spec.Template.Spec.Containers[0]
			if quick != wantQuick || main.StartupProbe != nil || (main.ReadinessProbe != nil) != (quick || !mayFinish) {
				t.Errorf("may finish %t, quick %t: got the startup probe %v and the readiness probe %v", mayFinish, quick, main.StartupProbe, main.ReadinessProbe)
			}
			c.deploy(true)
		}
	}
}
