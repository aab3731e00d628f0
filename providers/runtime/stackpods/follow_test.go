package stackpods

import (
	"reflect"
	"strings"
	"testing"

	"github.com/steading-dev/steading/agent/service"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// withProxies returns the shop fixture with its database on a volume, an app that restarts with the database, and a proxy that restarts
// with the app.
func withProxies() Input {
	in := shop()
	s := in.Workspace.Stack
	s.Services[0].Mounts = []steading.Mount{{Path: "/data", Volume: "data"}, {Path: "/tmp", Temporary: true}}
	for _, pair := range [][2]string{{"app", "db"}, {"proxy", "app"}} {
		s.Services = append(s.Services, steading.Service{
			Name: pair[0], Image: "app:1", Links: steading.Links{DependsOn: []steading.Dependency{{Service: pair[1], Restart: true}}},
		})
		in.Facts[pair[0]] = imageconfig.Facts{Image: "app:1", Cmd: []string{"serve"}}
	}
	return in
}

func built(t *testing.T, in Input) Values {
	t.Helper()
	v, err := Build(in)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestStoppingAServiceDoesNotReplaceOtherPods(t *testing.T) {
	in := withProxies()
	before := built(t, in).Workloads
	in.Restarts.Stopped = []string{"app"}
	for i, w := range built(t, in).Workloads {
		if stopped := *w.Spec.Replicas == 0; stopped != (w.Service == "app") || !reflect.DeepEqual(w.Spec.Template, before[i].Spec.Template) {
			t.Errorf("%s has %d replicas, or another pod", w.Name, *w.Spec.Replicas)
		}
	}
}

func TestWhichPodsAChangeReplaces(t *testing.T) {
	db := func(in *Input) *steading.Service { return &in.Workspace.Stack.Services[0] }
	restart := func(name string) func(*Input) {
		return func(in *Input) { in.Restarts.Asked = map[string]string{name: "1"} }
	}
	for name, tc := range map[string]struct {
		before, change func(*Input)
		want           string
	}{
		"a restart of the proxy":    {change: restart("proxy"), want: "proxy"},
		"a restart of the task":     {change: restart("migrate"), want: "migrate"},
		"a restart of the runtime":  {change: restart("devops"), want: "devops"},
		"a restart of the database": {change: restart("db"), want: "db app proxy"},
		"a hold of the app":         {change: func(in *Input) { in.Restarts.Held = map[string]string{"app": "1"} }, want: "app proxy"},
		"a renewal of the app":      {change: func(in *Input) { in.Renewals = map[string]string{"app": "1"} }, want: "app proxy"},
		"a renamed volume":          {change: func(in *Input) { db(in).Mounts[0].Volume = "new" }, want: "db migrate app proxy"},
		"a database in memory": {
			before: func(in *Input) { db(in).Mounts[1].Path = "/var/lib/db" }, change: restart("db"), want: "db migrate app proxy",
		},
		"a database without a volume": {before: func(in *Input) { db(in).Mounts = nil }, change: restart("db"), want: "db migrate app proxy"},
		"a database with its image's volume": {change: restart("db"), want: "db app proxy", before: func(in *Input) {
			db(in).Mounts = nil
			in.Facts["db"] = in.Facts["db"].With([]string{"/data"})
		}},
		"a runtime that follows": {change: restart("proxy"), want: "proxy devops", before: func(in *Input) {
			in.Workspace.Runtime.DependsOn = []steading.Dependency{{Service: "proxy", Restart: true}}
		}},
	} {
		in := withProxies()
		if tc.before != nil {
			tc.before(&in)
		}
		before := built(t, in).Workloads
		tc.change(&in)
		var replaced []string
		for i, w := range built(t, in).Workloads {
			if !reflect.DeepEqual(w.Spec.Template, before[i].Spec.Template) {
				replaced = append(replaced, in.Workspace.Containers()[i].Name)
			}
		}
		if got := strings.Join(replaced, " "); got != tc.want {
			t.Errorf("%s replaces %q, want %q", name, got, tc.want)
		}
	}
}

func TestAFollowerWaitsForTheNewestPodOfAServiceWithACheck(t *testing.T) {
	v := built(t, withProxies())
	command := strings.Join(v.Workloads[2].Spec.Template.Spec.Containers[0].Command, " ")
	if !strings.Contains(command, `{"host":"db","healthy":"devops-started-db","current":true}`) {
		t.Errorf("the app runs %s", command)
	}
	for _, h := range v.Stack.Hosts {
		if h.Name == "devops-started-db" && h.Spec.PublishNotReadyAddresses && h.Revision == v.Workloads[0].Spec.Template.Labels["steading.dev/revision"] {
			return
		}
	}
	t.Errorf("no host leads there: %+v", v.Stack.Hosts)
}

func TestTheAgentWrapsACommandUnlessItMustBePID1(t *testing.T) {
	for command, want := range map[string]bool{"flyway": true, "/init": false} {
		in := withProxies()
		in.Workspace.Stack.Services[3].Restart = steading.RestartOnFailure
		in.Facts["proxy"] = imageconfig.Facts{Entrypoint: []string{command}}
		line := strings.Join(built(t, in).Workloads[3].Spec.Template.Spec.Containers[0].Command, " ")
		if strings.Contains(line, service.FinishCommand+" 10 "+command) != want {
			t.Errorf("%s runs as %q", command, line)
		}
	}
}
