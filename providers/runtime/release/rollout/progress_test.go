package rollout

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

var now = fixture.Now

func unseen(d *appsv1.Deployment) { fixture.Available(d); d.Generation = 3 }

const unboundMessage = "0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims."

func unbound(since time.Duration) corev1.PodStatus {
	s := fixture.Unschedulable(since)
	s.Conditions[0].Message = unboundMessage
	return s
}

func TestRolloutStatus(t *testing.T) {
	two := []appsv1.ReplicaSet{fixture.ReplicaSet("old", "9"), fixture.ReplicaSet("new", "10")}
	done := Progress{Done: true, Facts: &imageconfig.Facts{}}
	cases := map[string]struct {
		reason string
		w      Workloads
		power  steading.Power
		want   Progress
		// expected is the expected number of workloads.
		expected int
	}{
		"Done":     {reason: "all are available", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment(fixture.Available)}}, want: done},
		"Nothing":  {reason: "a chart without workloads has nothing to roll out", want: done},
		"Missing":  {reason: "a workload was deleted", expected: 1, want: Progress{Missing: true, Reason: steading.ReasonRollingOut, Message: "1 of 1 workloads were deleted; recreating them"}},
		"Waiting":  {reason: "the Deployment waits", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}}, want: Progress{Reason: steading.ReasonRollingOut, Message: "Deployment acme-devops is rolling out"}},
		"Unseen":   {reason: "the controller has not seen the change yet, so that its status is of the one before", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment(unseen)}}, want: Progress{Reason: steading.ReasonRollingOut, Message: "Deployment acme-devops is rolling out"}},
		"Stopped":  {reason: "scaled to zero with no pod left", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment(fixture.ScaledToZero)}}, power: steading.PowerStopped, want: done},
		"Stopping": {reason: "a pod is left", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment(fixture.ScaledToZero)}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", corev1.PodStatus{})}}, power: steading.PowerStopped, want: Progress{Reason: steading.ReasonRollingOut, Message: "pods are stopping"}},
		"Ended":    {reason: "the pod that is left has no process", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment(fixture.ScaledToZero)}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", corev1.PodStatus{Phase: corev1.PodFailed})}}, power: steading.PowerStopped, want: done},
		"Pull": {
			reason: "the kubelet's own word", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", fixture.WaitingFor("ErrImagePull", "r:2: not found", nil))}},
			want: Progress{Failing: true, Reason: steading.ReasonImagePull, Message: "container devops: cannot pull image r:2: not found"},
		},
		"PullBackOff": {
			reason: "says the same as what it backs off from", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", fixture.WaitingFor("ImagePullBackOff", `Back-off pulling image "r:2": ErrImagePull: r:2: not found`, nil))}},
			want: Progress{Failing: true, Reason: steading.ReasonImagePull, Message: "container devops: cannot pull image r:2: not found"},
		},
		"PullOfTheOld": {
			reason: "what an older ReplicaSet's pod says is past", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("old", fixture.WaitingFor("ErrImagePull", "r:1: not found", nil))}},
			want: Progress{Reason: steading.ReasonRollingOut, Message: "Deployment acme-devops is rolling out"},
		},
		"Crash": {
			reason: "how it ended, not how often nor how long the kubelet waits", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", fixture.WaitingFor("CrashLoopBackOff", "back-off 5m0s restarting failed container", &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "OOMKilled"}))}},
			want: Progress{Failing: true, Reason: steading.ReasonContainerCrashing, Message: "container devops keeps crashing: exit code 137 (OOMKilled): the container ran out of memory: raise spec.size.memory, which applies to the container if spec.runtime is set"},
		},
		"Quota": {
			reason: "the pod was never made", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: []appsv1.ReplicaSet{fixture.ReplicaSet("new", "10", appsv1.ReplicaSetCondition{Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, Reason: "FailedCreate", Message: "pods is forbidden: exceeded quota: steading-quota, requested: limits.cpu=8, used: limits.cpu=4, limited: limits.cpu=8"})}},
			want: Progress{Failing: true, Reason: steading.ReasonQuotaExceeded, Message: "pods is forbidden: exceeded quota: steading-quota, requested: limits.cpu=8, used: limits.cpu=4, limited: limits.cpu=8: raise spec.size.cpu to at least 12, or run fewer workloads in the namespace"},
		},
		"PodSecurity": {
			reason: "nor was this one", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: []appsv1.ReplicaSet{fixture.ReplicaSet("new", "10", appsv1.ReplicaSetCondition{Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, Reason: "FailedCreate", Message: "pods is forbidden: violates PodSecurity"})}},
			want: Progress{Failing: true, Reason: steading.ReasonDeployFailed, Message: "pods is forbidden: violates PodSecurity"},
		},
		"RejectedImageVolume": {
			reason: "the next deployment copies the agent", w: Workloads{deployments: []appsv1.Deployment{mountingAgent()}, replicaSets: []appsv1.ReplicaSet{fixture.ReplicaSet("new", "10", appsv1.ReplicaSetCondition{Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, Message: "the volume type image is not allowed"})}},
			want: Progress{Missing: true, Reason: steading.ReasonRollingOut, Message: "Deployment acme-devops is rolling out"},
		},
		"Unschedulable": {
			reason: "said soon, a failure only after a while", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", fixture.Unschedulable(10*time.Minute))}},
			want: Progress{Reason: steading.ReasonUnschedulable, Message: "waiting up to 20m, since the pod cannot be scheduled: 0/1 nodes are available: 1 Insufficient cpu.", Recheck: 10 * time.Minute},
		},
		"UnschedulableForAMoment": {
			reason: "many pods are", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", fixture.Unschedulable(time.Second))}},
			want: Progress{Reason: steading.ReasonRollingOut, Message: "Deployment acme-devops is rolling out", Recheck: 2 * time.Second},
		},
		"UnschedulableForLong": {
			reason: "that is now", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", fixture.Unschedulable(20*time.Minute))}},
			want: Progress{Failing: true, Reason: steading.ReasonUnschedulable, Message: "the pod cannot be scheduled: 0/1 nodes are available: 1 Insufficient cpu."},
		},
		"VolumeIsMade": {
			reason: "that is progress", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", unbound(40*time.Second))}},
			want: Progress{Reason: steading.ReasonRollingOut, Message: "Deployment acme-devops is rolling out", Recheck: 20 * time.Second},
		},
		"VolumeDoesNotCome": {
			reason: "that is a failure", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: two, pods: []corev1.Pod{fixture.Pod("new", unbound(time.Minute))}},
			want: Progress{Failing: true, Reason: steading.ReasonVolumeUnbound, Message: "the pod cannot be scheduled: " + unboundMessage},
		},
		"Deadline": {
			reason: "the Deployment gave up", w: Workloads{deployments: []appsv1.Deployment{fixture.Deployment(func(d *appsv1.Deployment) {
				d.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse, Reason: "ProgressDeadlineExceeded", Message: "ReplicaSet has timed out progressing."}}
			})}},
			want: Progress{Failing: true, Reason: steading.ReasonDeployFailed, Message: "Deployment acme-devops: ReplicaSet has timed out progressing."},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := tc.w.Evaluate(tc.expected, tc.power, now)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, got, cmpopts.IgnoreFields(Progress{}, "Draining")); diff != "" {
				t.Errorf("%s: -want +got\n%s", tc.reason, diff)
			}
		})
	}
}

func TestTheWaitForANodeIsNotInTheProgressDeadline(t *testing.T) {
	d := fixture.Deployment()
	d.Spec.ProgressDeadlineSeconds, d.Status.Conditions[0].Status = new(int32(600)), corev1.ConditionFalse
	w := Workloads{deployments: []appsv1.Deployment{d}, pods: []corev1.Pod{fixture.Pod("new", fixture.GotNode(corev1.PodStatus{}, now))}}
	for after, failing := range map[time.Duration]bool{time.Minute: false, 11 * time.Minute: true} {
		if r, err := w.Evaluate(1, "", now.Add(after)); err != nil || r.Failing != failing {
			t.Errorf("%s after it got a node: %+v, %v", after, r, err)
		}
	}
}

func mountingAgent() appsv1.Deployment {
	d := fixture.Deployment()
	d.Annotations, d.Spec.Template.Annotations = map[string]string{}, map[string]string{}
	d.Spec.Template.Spec.InitContainers = []corev1.Container{{Name: skipinit.AgentContainer, VolumeMounts: []corev1.VolumeMount{{Name: "agent"}}}}
	skipinit.MountAgent(&d)
	return d
}
