package stackpods

import (
	"slices"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

func TestLifecycleHooksRunAsTheirOwnUsers(t *testing.T) {
	in := shop()
	db := &in.Workspace.Stack.Services[0]
	db.User = "999"
	db.PostStart = []steading.LifecycleHook{{Command: []string{"chown", "$A"}, User: "root"}}
	db.PreStop = []steading.LifecycleHook{{Command: []string{"flush"}}}
	v, err := Build(in)
	if err != nil {
		t.Fatal(err)
	}
	w := v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == "db" })]
	pod := w.Spec.Template.Spec
	c := pod.Containers[0]
	for got, want := range map[*[]string]string{
		&c.Command:                          "as 999",
		&c.Lifecycle.PostStart.Exec.Command: `post-start {"hooks":[{"command":["chown","$A"],"user":"root"}],"seconds":600}`,
		&c.Lifecycle.PreStop.Exec.Command:   `pre-stop {"hooks":[{"command":["flush"],"user":"999"}],"seconds":10} 10`,
	} {
		if !strings.Contains(strings.Join(*got, " "), want) {
			t.Errorf("got %q, want %q", *got, want)
		}
	}
	if *c.SecurityContext.RunAsUser != 0 || *pod.TerminationGracePeriodSeconds != 20 || w.Annotations[skipinit.AnnotationObstacle] == "" {
		t.Errorf("want a full start as root, and a doubled grace period: %+v", w)
	}
}

func TestACommandWithoutACheckHasToSurviveBeforeItIsHealthy(t *testing.T) {
	for until, want := range map[steading.DependencyCondition]bool{steading.UntilHealthy: true, steading.UntilStarted: false} {
		in := shop()
		in.Workspace.Stack.Services = append(in.Workspace.Stack.Services,
			steading.Service{Name: "queue", Image: "queue:1", Command: []string{"serve"}, Restart: steading.RestartOnFailure, Retries: new(int32(0))},
			steading.Service{Name: "reader", Image: "reader:1", Links: steading.Links{DependsOn: []steading.Dependency{{Service: "queue", Until: until}}}})
		v, err := Build(in)
		if err != nil {
			t.Fatal(err)
		}
		w := v.Workloads[slices.IndexFunc(v.Workloads, func(w Workload) bool { return w.Service == "queue" })]
		probe := w.Spec.Template.Spec.Containers[0].StartupProbe
		if got := probe != nil && probe.InitialDelaySeconds > 0; got != want {
			t.Errorf("until %s: got the probe %v", until, probe)
		}
	}
}
