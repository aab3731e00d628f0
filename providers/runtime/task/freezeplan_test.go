package task

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/freeze"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/apiserver"
)

// stackOf returns a stack with these services, each with a pod. A service's name selects its properties.
func stackOf(t *testing.T, services ...string) (*external, workloads) {
	t.Helper()
	api := apiserver.New(t)
	var all workloads
	for _, name := range services {
		d := parse[*appsv1.Deployment](t, fmt.Sprintf(`
metadata: {name: %[1]s, labels: {steading.dev/service: %[1]s}}
spec:
  template:
    spec:
      containers: [{name: service, args: [rest], volumeMounts: [{name: agent, mountPath: %[2]s}, {name: data, readOnly: %[3]t}]}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]`, name, path.Dir(agent.Path), name == "reader"))
		if name == "once" {
			d.Spec.Template.Spec.Containers[0].Name = "completed"
		}
		pod := parse[*corev1.Pod](t, fmt.Sprintf(`
metadata: {namespace: %[1]s, name: %[2]s, labels: {pod-template-hash: a}, ownerReferences: [{kind: ReplicaSet, name: %[2]s-a, controller: true}]}
status: {phase: Running}`, namespace, name))
		pod.Spec = d.Spec.Template.Spec
		if err := api.Create(t.Context(), pod); err != nil {
			t.Fatal(err)
		}
		all = append(all, workload{Object: d, kind: "Deployment", replicas: 1, ready: 1, template: d.Spec.Template})
	}
	down := v1alpha1.FoundStore{Workload: "Deployment/down"}
	down.Declaration.Down = true
	seen := &v1alpha1.TaskObservation{Inventory: &v1alpha1.Inventory{Stores: []v1alpha1.FoundStore{down}}}
	return &external{task: &v1alpha1.Task{}, seen: seen, deployer: inNamespace{api}, exec: bareFirstProcess, now: api.Clock.Now()}, all
}

// bareFirstProcess fakes the in-pod agent of each pod. The service named "bare" has a first process that cannot be frozen.
func bareFirstProcess(_ context.Context, _, pod, _ string, command []string) ([]byte, error) {
	if pod == "bare" && command[1] == freeze.Freeze {
		return json.Marshal(freeze.Report{Running: "nginx", NoInit: true, Held: !slices.Equal(command, freeze.Command("", thawAfter, true))})
	}
	return json.Marshal(freeze.Report{Held: true, NoInit: pod == "bare"})
}

// fates applies a hold, and returns the outcome for each service.
func fates(t *testing.T, e *external, all workloads, hold v1alpha1.Hold) string {
	t.Helper()
	e.want.Hold = &hold
	for range 2 { // Twice, because the first call only records the plan.
		if _, err := e.freeze(t.Context(), all); err != nil {
			t.Fatal(err)
		}
	}
	var words []string
	for _, w := range all {
		switch f := e.freezeOf(w); {
		case e.scaled(w) && !e.up(w) && f.Refused != "":
			words = append(words, w.service()+":stopped")
		case f != nil && f.RenewedAt != nil && !e.scaled(w):
			words = append(words, w.service()+":frozen")
		default:
			words = append(words, w.service()+":runs")
		}
	}
	return strings.Join(words, " ")
}

func TestOnlyAServiceThatCannotBeFrozenIsStopped(t *testing.T) {
	for up, want := range map[string]string{
		"":              "db:frozen bare:stopped down:stopped once:runs reader:runs",
		"Deployment/db": "db:runs bare:stopped down:stopped once:runs reader:frozen",
	} {
		e, all := stackOf(t, "db", "bare", "down", "once", "reader")
		if have := fates(t, e, all, v1alpha1.Hold{Freeze: v1alpha1.FreezeAll, Up: strings.Fields(up)}); have != want {
			t.Errorf("with %q up:\nhave %s\nwant %s", up, have, want)
		}
		if held, err := e.thaw(t.Context(), e.seen.Freezes()); !held || err != nil || e.seen.Frozen() {
			t.Errorf("held: %t, %v, %+v", held, err, e.seen.ServiceFreezes)
		}
	}
}

func TestAStoppedServiceIsNotPaused(t *testing.T) {
	e, all := stackOf(t, "db", "web")
	all[0].replicas, all[0].ready = 0, 0
	all[1].SetAnnotations(map[string]string{"steading.dev/needs": "db"})
	if have := fates(t, e, all, v1alpha1.Hold{Freeze: v1alpha1.FreezeAll}); have != "db:runs web:frozen" || e.freezeOf(all[0]) != nil {
		t.Errorf("%s, with the freezes %+v", have, e.seen.ServiceFreezes)
	}
	if !all.rollout(nil).Resumed(nil) {
		t.Error("the end of a pause waits for a service that cannot start")
	}
}

func TestAServiceThatCannotBeFrozenIsStoppedOnlyForFreezeAll(t *testing.T) {
	e, all := stackOf(t, "db", "bare")
	if have := fates(t, e, all, v1alpha1.Hold{Freeze: v1alpha1.FreezePossible}); have != "db:frozen bare:frozen" {
		t.Error(have)
	}
	if have := fates(t, e, all, v1alpha1.Hold{Freeze: v1alpha1.FreezeAll}); have != "db:frozen bare:stopped" {
		t.Error(have)
	}
	if cause := e.freezeOf(all[1]).Refused; !strings.HasPrefix(cause, "nginx ") || !strings.Contains(cause, `set "init: true"`) {
		t.Errorf("the cause is %q", cause)
	}
}

func TestARefusalNamesItsCause(t *testing.T) {
	for want, a := range map[string]agentResponse{
		"sh" + notAlone + ` (to freeze it, set "init: true")`:                        {Report: freeze.Report{Running: "sh", NoInit: true}},
		"another user's sshd" + notAlone:                                             {Report: freeze.Report{Running: "another user's sshd"}},
		"its agent did not respond in time, possibly because the node is overloaded": {err: context.Canceled},
		"its agent cannot freeze the container":                                      {err: os.ErrNotExist},
	} {
		if have := a.refusal(); have != want {
			t.Errorf("have %q, want %q", have, want)
		}
	}
}
