package trace

import (
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestTheCauseIsTheServiceThatOthersWaitFor(t *testing.T) {
	for state, deployed := range map[steading.ServiceState]Part{
		steading.ServiceStarting: {State: Waiting, Reason: string(steading.ReasonCheckFailing)},
		steading.ServiceFailed:   {State: Broken, Reason: string(steading.ReasonContainerCrashing)},
	} {
		deployed.Kind, deployed.Name = KindCondition, string(steading.ConditionDeployed)
		r := &chainBuilder{Chain: Chain{Summary: Summary{Tenant: "acme", Name: "shop", State: deployed.State}, Root: Part{Parts: []Part{deployed}}}}
		r.services(&steading.Environment{Status: steading.EnvironmentStatus{Services: []steading.ServiceStatus{
			{Name: "web", State: steading.ServiceWaiting}, {Name: "db", State: state}, {Name: "cache", State: steading.ServiceRunning},
		}}})
		if cause := causeOf(r.Summary, []Part{deployed}, r.Root); !strings.HasSuffix(cause.Advice, "kubectl steading logs acme/shop db") {
			t.Errorf("%s: %+v", state, cause)
		}
	}
}

func TestServicePodReportsWhatBlocksIt(t *testing.T) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "db-1", Labels: map[string]string{names.LabelService: "db"}}}
	pod.Status.Phase = corev1.PodPending
	r := &chainBuilder{Chain: Chain{Events: []Event{{Object: "Pod/db-1", Reason: "Pulling", Message: `Pulling image "postgres:17"`}}}}
	if got := r.podWithStep(pod).Message; got != "pulling image postgres:17" {
		t.Errorf("during the pull: %q", got)
	}
	pod.Status.Phase, r.Events[0].Message = corev1.PodRunning, "Startup probe failed: "+strings.Repeat("no response\n", 20)
	if got := r.podWithStep(pod).Message; got != "probe output: no response" {
		t.Errorf("while its check fails: %q", got)
	}
	r.Events[0].Message = "Startup probe failed: " + strings.Repeat("ü", 1000)
	if got := r.podWithStep(pod).Message; got != "probe output: "+strings.Repeat("ü", 300)+"…" {
		t.Errorf("with a long answer: %q", got)
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{
		{Name: names.ServiceContainer, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 3}}},
	}
	if got := r.podWithStep(pod).Message; got != "service db: exit code 3" {
		t.Errorf("after a crash: %q", got)
	}
	forgotten := corev1.ContainerStatus{Name: names.ServiceContainer, RestartCount: 1}
	if got := restartsOf(pod, forgotten); got != "service db, restart 1: the node no longer reports the reason" {
		t.Errorf("after the node has removed the container: %q", got)
	}
}

func TestACheckFailsTheWaitOnceItsTimeIsUp(t *testing.T) {
	for phase, want := range map[steading.EnvironmentPhase]bool{steading.EnvironmentProvisioning: false, steading.EnvironmentFailed: true} {
		e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: phase}}
		e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionFalse, Reason: steading.ReasonCheckFailing})
		if got := (&Chain{Summary: Summarize(e), Claim: e}).Failed(); got != want {
			t.Errorf("in phase %s, Failed is %t", phase, got)
		}
	}
}

func TestAnUnfinishedRestoreFailsTheWaitUnlessARestoreIsRunning(t *testing.T) {
	for by, want := range map[*steading.Holder]bool{nil: true, {Kind: "TenantExport"}: true, {Kind: "TenantRestore"}: false} {
		e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: steading.EnvironmentFailed, PausedBy: by}}
		e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionFalse, Reason: steading.ReasonRestoreUnfinished})
		if got := (&Chain{Summary: Summarize(e), Claim: e}).Failed(); got != want {
			t.Errorf("paused by %v, Failed is %t", by, got)
		}
	}
}

func TestUnavailableFunctionIsNotARefusal(t *testing.T) {
	for _, admitted := range []xpv2.Condition{
		{Type: steading.ConditionAdmitted, Status: corev1.ConditionUnknown, Reason: "FatalError"},
		{Type: steading.ConditionAdmitted, Status: corev1.ConditionFalse, Reason: steading.ReasonBelowFloor},
	} {
		e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: steading.EnvironmentPending}}
		e.Status.SetConditions(admitted)
		c := &Chain{Summary: Summarize(e), Claim: e, Cause: &Cause{Reason: string(admitted.Reason)}}
		if want := admitted.Status == corev1.ConditionFalse; c.Failed() != want || c.Refused() != want {
			t.Errorf("with %s, Failed is %t and Refused %t", admitted.Reason, c.Failed(), c.Refused())
		}
	}
}

func TestAPodThatFindsFurtherVolumesHasNotFailed(t *testing.T) {
	for message, want := range map[string]State{`{"missingVolumes":["/var/lib/docker"]}`: Waiting, "no space left on device": Broken} {
		ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Message: message}}
		for _, c := range []corev1.ContainerStatus{
			{Name: "prepare", State: ended},
			{Name: "prepare", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}, LastTerminationState: ended},
		} {
			state, _, said := podState(&corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodPending, InitContainerStatuses: []corev1.ContainerStatus{c}}})
			if state != want || strings.Contains(said, "exit code") != (want == Broken) {
				t.Errorf("%s: the pod is %v: %s", message, state, said)
			}
		}
	}
}
