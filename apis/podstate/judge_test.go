package podstate

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
)

var running = corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}

func waiting(reason string) corev1.ContainerState {
	return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}
}

func exited(code int32, message string) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Message: message}}
}

func podWith(containers ...corev1.ContainerStatus) *corev1.Pod {
	return &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: containers}}
}

func TestJudge(t *testing.T) {
	service := func(now, before corev1.ContainerState) corev1.ContainerStatus {
		return corev1.ContainerStatus{Name: names.ServiceContainer, Image: "shop:1", State: now, LastTerminationState: before}
	}
	with := func(pod *corev1.Pod, change func(*corev1.Pod)) *corev1.Pod {
		change(pod)
		return pod
	}
	annotated := func(key string) func(*corev1.Pod) {
		return func(p *corev1.Pod) { p.Annotations = map[string]string{key: "1"} }
	}
	conditioned := func(t corev1.PodConditionType, s corev1.ConditionStatus) func(*corev1.Pod) {
		return func(p *corev1.Pod) { p.Status.Conditions = []corev1.PodCondition{{Type: t, Status: s}} }
	}
	var never corev1.ContainerState
	slowCache := waiting("CreateContainerConfigError")
	slowCache.Waiting.Message = "failed to sync configmap cache: timed out waiting for the condition"
	crashing, quick := service(waiting(crashLoop), exited(3, "")), annotated(AnnotationReport)
	preparing := func(message string) corev1.ContainerStatus {
		return corev1.ContainerStatus{Name: "prepare", State: waiting(crashLoop), LastTerminationState: exited(1, message)}
	}
	mounted := func(now corev1.ContainerState) *corev1.Pod {
		return with(podWith(corev1.ContainerStatus{Name: "prepare", State: now}), annotated(AnnotationMountsAgent))
	}
	denied, full := exited(255, ""), exited(1, "no space")
	denied.Terminated.Reason, full.Terminated.Reason = "Error", "Error"
	for name, tc := range map[string]struct {
		pod     *corev1.Pod
		want    State
		problem string
	}{
		"New":      {pod: podWith(), want: Starting},
		"Creating": {pod: podWith(service(waiting("ContainerCreating"), never)), want: Starting},
		"NoNode":   {pod: with(podWith(), conditioned(corev1.PodScheduled, corev1.ConditionFalse)), want: Unscheduled},
		"WriteConflict": {want: Starting, pod: &corev1.Pod{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{
			Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonSchedulerError,
			Message: `running PreBind plugin "VolumeBinding": Operation cannot be fulfilled on persistentvolumeclaims "db": the object has been modified`,
		}}}}},
		"ReadyAgain":     {pod: with(podWith(service(running, exited(1, ""))), conditioned(corev1.PodReady, corev1.ConditionTrue)), want: Ready},
		"FirstExit":      {pod: podWith(service(exited(3, ""), never)), want: Retrying, problem: "it terminated with exit code 3"},
		"UnknownReason":  {pod: podWith(service(waiting("Odd"), never)), want: Retrying, problem: "Odd"},
		"CrashLoop":      {pod: podWith(crashing), want: Crashing, problem: "it keeps crashing: exit code 3"},
		"CannotRun":      {pod: podWith(service(waiting("RunContainerError"), never)), want: Crashing, problem: "RunContainerError"},
		"Sidecar":        {pod: podWith(service(exited(1, ""), never), corev1.ContainerStatus{Name: "link", State: waiting("StartError")}), want: Crashing, problem: "container link: StartError"},
		"SlowKubelet":    {pod: podWith(service(slowCache, never)), want: Retrying, problem: "CreateContainerConfigError: " + slowCache.Waiting.Message},
		"NoImage":        {pod: podWith(service(waiting("ErrImagePull"), never)), want: NotPulled, problem: "cannot pull image shop:1"},
		"Deleted":        {pod: with(podWith(crashing), func(p *corev1.Pod) { p.DeletionTimestamp = &metav1.Time{} }), want: Terminating},
		"Evicted":        {pod: with(podWith(service(exited(137, ""), never)), func(p *corev1.Pod) { p.Status.Phase = corev1.PodFailed }), want: Ended},
		"Finished":       {pod: podWith(service(waiting(crashLoop), exited(0, "finished"))), want: Completed},
		"KilledIdle":     {pod: podWith(service(waiting(crashLoop), exited(137, "finished"))), want: Completed},
		"Held":           {pod: with(podWith(service(running, never)), annotated(names.AnnotationHeld)), want: Held},
		"HeldAndFailed":  {pod: with(podWith(crashing), annotated(names.AnnotationHeld)), want: Crashing},
		"FurtherVolumes": {pod: podWith(preparing(`{"missingVolumes":["/data"]}`)), want: FindsVolumes},
		"FullDisk":       {pod: podWith(preparing("no space\n")), want: Crashing, problem: "it keeps crashing: exit code 1: no space"},
		"QuickEmptied":   {pod: with(podWith(service(waiting(crashLoop), exited(1, "unprepared"))), quick), want: Unprepared},
		"QuickNoDigest":  {pod: with(podWith(service(waiting("ImagePullBackOff"), never)), quick), want: Unprepared},
		"MountFails":     {pod: mounted(waiting("CreateContainerError")), want: Unprepared},
		"MountIsNoexec":  {pod: mounted(denied), want: Unprepared},
		"MountFullDisk":  {pod: mounted(full), want: Retrying},
		"MountOwnCrash":  {pod: with(podWith(crashing), annotated(AnnotationMountsAgent)), want: Crashing},
		"QuickOwnCrash":  {pod: with(podWith(crashing), quick), want: Crashing},
	} {
		v := Judge(tc.pod)
		if v.State != tc.want || tc.problem != "" && v.Problem() != tc.problem {
			t.Errorf("%s: the pod is %s (%s), want %s (%s)", name, v.State, v.Problem(), tc.want, tc.problem)
		}
	}
}
