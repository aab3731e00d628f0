package release

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

const saved, unsaved = `{}`, `{"unsaved": true, "dir": "/data", "volume": "is full"}`

// runsRedis deploys a runtime that is a Redis server, with the given power state.
func (w *world) runsRedis(power steading.Power) {
	w.t.Helper()
	w.want(fixture.Parameters("7", func(p *v1alpha1.ReleaseParameters) {
		p.Workspace = &v1alpha1.Workspace{Runtime: &steading.Runtime{Image: "redis:7"}, Share: p.Caps}
		p.StopAfterIdle = "5m"
		p.Power = power
	}))
	w.settle()
	w.runs(nil)
	pods := &corev1.PodList{}
	must(w.t, w.List(w.t.Context(), pods))
	for _, pod := range pods.Items {
		pod.Labels["app.kubernetes.io/instance"] = w.mg.Spec.ForProvider.ReleaseName
		must(w.t, w.Update(w.t.Context(), &pod))
		before := client.MergeFrom(pod.DeepCopy())
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{
			{Name: names.RuntimeContainer, ContainerID: "1", Ready: true, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
		}
		must(w.t, w.Status().Patch(w.t.Context(), &pod, before))
	}
	w.settle()
}

func TestARedisThatCannotSavePreventsAnIdleStop(t *testing.T) {
	w := newWorld(t)
	w.output = unsaved
	w.runsRedis(steading.PowerRunning)
	if w.lasts(4*time.Minute, 1, false, false); len(w.commands) > 0 {
		t.Errorf("before the idle timeout, the provider ran %q", w.commands)
	}
	w.lasts(6*time.Minute, 1, false, false)
	if got := w.mg.Status.AtProvider.Workspace.SaveFailure; !strings.Contains(got, "cannot save its keys") || len(w.commands) > 6 {
		t.Errorf("the status says %q after %d checks", got, len(w.commands))
	}
	w.output = saved
	w.lasts(time.Minute, 1, false, true)
}

func TestAStopReportsTheKeysThatRedisCouldNotSave(t *testing.T) {
	for name, end := range map[string]func(*world){
		"AfterADay":     func(w *world) { w.clock.Step(lostKeysShownFor + time.Minute); w.settle() },
		"AtTheNextStop": func(w *world) { w.runsRedis(steading.PowerStopped) },
	} {
		w := newWorld(t)
		w.output = unsaved
		w.runsRedis(steading.PowerRunning)
		w.runsRedis(steading.PowerStopped)
		if st := w.mg.Status.AtProvider; st.LostKeys == nil || st.Deployed.Power != steading.PowerStopped {
			t.Fatalf("%s: after the stop, the status is %+v", name, st)
		}
		w.output = saved
		w.restart()
		if w.runsRedis(steading.PowerRunning); w.mg.Status.AtProvider.LostKeys == nil {
			t.Fatalf("%s: the start has removed the report", name)
		}
		if end(w); w.mg.Status.AtProvider.LostKeys != nil {
			t.Errorf("%s: the status still says %+v", name, w.mg.Status.AtProvider.LostKeys)
		}
	}
}

func TestAChangeReportsLostKeysOnlyIfItReplacesThePodOfRedis(t *testing.T) {
	const deployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: acme-devops}, spec: {template: {spec: {containers: [{name: c, image: %q}]}}}}`
	for image, lost := range map[string]bool{"redis:7": false, "redis:7-alpine": true} {
		w := newWorld(t)
		w.output = unsaved
		w.template = fmt.Sprintf(deployment, "redis:7")
		w.runs(nil)
		w.runsRedis(steading.PowerRunning)
		w.template = fmt.Sprintf(deployment, image)
		p := w.mg.Spec.ForProvider
		p.Version = "8"
		w.e.circumstances.Databases.Allow = nil // The change needs no backup.
		if _, err := w.e.deploy(t.Context(), keyOf(w.mg), p, nil); err != nil {
			t.Fatal(err)
		}
		if _, reported := w.e.operations.lostKeys.Load(keyOf(w.mg)); reported != lost || (len(w.commands) > 0) != lost {
			t.Errorf("%s: the loss is reported: %t, after the commands %q", image, reported, w.commands)
		}
	}
}

func TestADeletionReportsTheKeysThatRedisCouldNotSave(t *testing.T) {
	w := newWorld(t)
	w.output = unsaved
	w.runsRedis(steading.PowerRunning)
	w.e.verdict.uninstall = true
	must(t, w.e.Delete(t.Context(), w.mg))
	w.e.operations.wg.Wait()
	var all []string
	for len(w.events.Events) > 0 {
		all = append(all, <-w.events.Events)
	}
	if !strings.Contains(strings.Join(all, "\n"), string(steading.ReasonKeysLost)) {
		t.Errorf("the events are %q", all)
	}
}
