package rollout

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestEachServiceReportsItsState(t *testing.T) {
	const crashed = `{containerStatuses: [{name: service, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: %s}}]}`
	const runs = `{containerStatuses: [{name: service, state: {running: {startedAt: "2026-01-01T00:%s:00Z"}}}]}`
	for status, want := range map[string]string{
		`{}`:                    "db Starting , web Waiting waiting for db, false starting service db",
		fmt.Sprintf(runs, "09"): "db Starting , web Waiting waiting for db, false starting service db",
		fmt.Sprintf(runs, "01"): "true service db: the service is running, but its ready check does not pass (port 5432)",
		`{conditions: [{type: Ready, status: "True"}]}`:                                                           "db Running , web Starting , false starting service web",
		fmt.Sprintf(crashed, "{exitCode: 2}"):                                                                     "true service db: the container keeps crashing with exit code 2",
		fmt.Sprintf(crashed, "{exitCode: 0}"):                                                                     `If it is a shell, set "terminal: true". The compose file equivalents are "x-steading: {once: true}", "restart: on-failure"`,
		fmt.Sprintf(crashed, "{exitCode: 0, message: finished}"):                                                  "db Completed , web Starting , false",
		fmt.Sprintf(crashed, "{exitCode: 137, reason: OOMKilled}"):                                                `db Failed the container ran out of its 256Mi of memory: set "memory: 512Mi" for db in spec.services`,
		`{initContainerStatuses: [{name: prepare, image: x, state: {waiting: {reason: ErrImagePull}}}]}`:          "true service db: cannot pull image x",
		`{initContainerStatuses: [{name: prepare, state: {terminated: {message: '{"missingVolumes":["/v"]}'}}}]}`: "false mounting the image's volumes /v",
	} {
		w := Workloads{services: []steading.Service{
			{Name: "db", Ports: []int32{5432}, Ready: &steading.ReadyCheck{}},
			{Name: "web", Links: steading.Links{DependsOn: []steading.Dependency{{Service: "db"}}}},
		}}
		for _, s := range w.services {
			meta := metav1.ObjectMeta{Name: s.Name, Labels: map[string]string{names.LabelService: s.Name}, Annotations: map[string]string{names.AnnotationMemory: "256Mi"}}
			w.deployments, w.pods = append(w.deployments, appsv1.Deployment{ObjectMeta: meta}), append(w.pods, corev1.Pod{ObjectMeta: meta})
		}
		if err := yaml.UnmarshalStrict([]byte(status), &w.pods[0].Status); err != nil {
			t.Fatal(err)
		}
		r, err := w.Evaluate(2, steading.PowerRunning, time.Date(2026, 1, 1, 0, 10, 0, 0, time.UTC))
		var states strings.Builder
		for _, s := range r.Services {
			fmt.Fprintf(&states, "%s %s %s, ", s.Name, s.State, s.Message)
		}
		if got := states.String() + fmt.Sprint(r.Failing, " ", r.Message); err != nil || !strings.Contains(got, want) {
			t.Errorf("%s: %q, %v; want %q", status, got, err, want)
		}
	}
}

func TestAJobWithoutRetriesLeftFailsAlthoughItsIdleContainerIsReady(t *testing.T) {
	meta := metav1.ObjectMeta{Name: "job", Labels: map[string]string{names.LabelService: "job"}}
	w := Workloads{services: []steading.Service{{Name: "job"}}, deployments: []appsv1.Deployment{{ObjectMeta: meta}}, pods: []corev1.Pod{{ObjectMeta: meta}}}
	const available = `{replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1,
conditions: [{type: Available, status: "True"}, {type: Progressing, status: "True", reason: NewReplicaSetAvailable}]}`
	const idle = `{conditions: [{type: Ready, status: "True"}],
containerStatuses: [{name: service, state: {running: {}}, lastState: {terminated: {exitCode: 3, message: %q}}}]}`
	for message, want := range map[string]string{
		"":                    "true false Running ",
		termination.Exhausted: "false true Failed it failed with exit code 3, and has no retries left: read the service's logs, and restart the service",
	} {
		w.pods[0].Status = corev1.PodStatus{}
		if err := errors.Join(yaml.Unmarshal([]byte(available), &w.deployments[0].Status), yaml.Unmarshal(fmt.Appendf(nil, idle, message), &w.pods[0].Status)); err != nil {
			t.Fatal(err)
		}
		r, err := w.Evaluate(1, steading.PowerRunning, fixture.Now)
		if got := fmt.Sprintf("%t %t %s %s", r.Done, r.Failing, r.Services[0].State, r.Services[0].Message); err != nil || got != want {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
	}
}

func TestAStoppedServiceDoesNotBlockARollout(t *testing.T) {
	w := Workloads{stopped: []string{"db"}, services: []steading.Service{
		{Name: "db"}, {Name: "web", Links: steading.Links{DependsOn: []steading.Dependency{{Service: "db"}}}},
	}}
	for _, s := range w.services {
		meta := metav1.ObjectMeta{Name: s.Name, Labels: map[string]string{names.LabelService: s.Name}}
		w.deployments = append(w.deployments, appsv1.Deployment{ObjectMeta: meta})
		w.pods = append(w.pods, corev1.Pod{ObjectMeta: meta})
	}
	w.deployments[0].Spec.Replicas = new(int32(0))
	w.deployments[0].Status.Conditions = []appsv1.DeploymentCondition{
		{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue},
		{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionTrue, Reason: "NewReplicaSetAvailable"},
	}
	w.deployments[1].Annotations = map[string]string{names.AnnotationNeeds: "db"}
	for _, want := range []string{"false stopping service db: Running, waiting for db (stopped)", "true : Stopped, waiting for db (stopped)"} {
		r, err := w.Evaluate(2, steading.PowerRunning, fixture.Now)
		if got := fmt.Sprintf("%t %s: %s, %s", r.Done, r.Message, r.Services[0].State, r.Services[1].Message); err != nil || got != want {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
		w.pods[0].Status.Phase = corev1.PodSucceeded
	}
}

func TestAPodOfAnEarlierStopDelaysAStart(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*Workloads)
		want   bool
	}{
		"ScaledDown":    {func(*Workloads) {}, true},
		"NotYetDeleted": {func(w *Workloads) { w.pods[0].DeletionTimestamp = nil }, true},
		"Detached":      {func(w *Workloads) { w.pods[0].OwnerReferences = nil }, true},
		"Replaced":      {func(w *Workloads) { w.deployments[0].Spec.Replicas = new(int32(1)) }, false},
		"StaysStopped":  {func(w *Workloads) { w.stopped = []string{"db"} }, false},
		"Exited":        {func(w *Workloads) { w.pods[0].Status.Phase = corev1.PodFailed }, false},
		"LostNode":      {func(w *Workloads) { w.pods[0].DeletionTimestamp.Time = fixture.Now.Add(-time.Minute) }, false},
	} {
		w := Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: []appsv1.ReplicaSet{fixture.ReplicaSet("new", "1")}}
		w.deployments[0].Spec.Replicas = new(int32(0))
		w.pods = []corev1.Pod{{ObjectMeta: metav1.ObjectMeta{
			Labels: map[string]string{names.LabelService: "db"}, DeletionTimestamp: &metav1.Time{Time: fixture.Now},
			OwnerReferences: []metav1.OwnerReference{{UID: w.replicaSets[0].UID, Controller: new(true)}},
		}}}
		tc.change(&w)
		if got := w.draining(fixture.Now) != nil; got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}

func TestANewServiceMayWaitForQuotaThatOtherServicesFree(t *testing.T) {
	for ago, failing := range map[time.Duration]bool{5 * time.Second: false, stackQuotaGrace: true} {
		w := Workloads{
			services: []steading.Service{{Name: "web"}}, deployments: []appsv1.Deployment{fixture.Deployment()},
			replicaSets: []appsv1.ReplicaSet{fixture.ReplicaSet("new", "1", appsv1.ReplicaSetCondition{
				Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, Message: "exceeded quota",
				LastTransitionTime: metav1.NewTime(fixture.Now.Add(-ago)),
			})},
		}
		if r, err := w.Evaluate(1, steading.PowerRunning, fixture.Now); err != nil || r.Failing != failing || r.Recheck != stackQuotaGrace-ago {
			t.Errorf("rejected %s ago: %+v, %v", ago, r, err)
		}
	}
}

func TestAFollowerIsRenewedOnceAfterItsLeadersPodWasReplaced(t *testing.T) {
	for name, tc := range map[string]struct {
		leaderStarted time.Duration
		renewal       string
		quick, renew  bool
	}{
		"in order":                 {leaderStarted: -time.Second},
		"an eviction":              {leaderStarted: time.Second, renew: true},
		"one that was seen":        {leaderStarted: time.Second, renewal: "new"},
		"a quick start that waits": {leaderStarted: time.Second, quick: true},
	} {
		of := func(service string) metav1.ObjectMeta {
			return metav1.ObjectMeta{UID: "new", Labels: map[string]string{names.LabelService: service}, Annotations: map[string]string{}}
		}
		running := corev1.ContainerStatus{ContainerID: "1", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(fixture.Now)}}}
		w := Workloads{services: []steading.Service{{Name: "proxy"}}, deployments: []appsv1.Deployment{{ObjectMeta: of("proxy")}}, pods: []corev1.Pod{
			{ObjectMeta: of("proxy"), Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{running}}},
			{ObjectMeta: of("app"), Status: corev1.PodStatus{StartTime: &metav1.Time{Time: fixture.Now.Add(tc.leaderStarted)}}},
		}}
		w.deployments[0].Annotations = map[string]string{names.AnnotationLeaders: "app", names.AnnotationRenewal: tc.renewal}
		if tc.quick {
			w.pods[0].Annotations[podstate.AnnotationReport] = "{}"
		}
		if r, err := w.Evaluate(1, steading.PowerRunning, fixture.Now); err != nil || r.Renew != tc.renew {
			t.Errorf("%s: %+v, %v", name, r, err)
		}
	}
}
