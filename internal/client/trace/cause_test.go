package trace

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestCause(t *testing.T) {
	lost := []Part{{Kind: "Context", Name: "edge", State: Broken, Reason: "TargetUnreachable"}}
	for name, tc := range map[string]struct {
		phase steading.EnvironmentPhase
		// conditions are written as Type/Status/Reason.
		conditions, message string
		parts               []Part
		// want holds the claim's state, followed by the cause's reason and the part that causes it.
		want string
	}{
		"Fine":             {phase: "Running", conditions: "Ready/True/Available Paused/False/Resumed Exposed/False/NotExposed", want: "Good"},
		"Paused":           {phase: "Running", conditions: "Ready/True/Available Paused/True/Held", want: "Good Held Paused"},
		"New":              {want: "Waiting  dev"},
		"NotAConsequence":  {phase: "Pending", conditions: "Admitted/False/WaitingForPlacement Placed/False/ContextFull", want: "Broken ContextFull Placed"},
		"RunsWithoutAName": {phase: "Running", conditions: "Ready/True/Available Exposed/False/OperatorMissing", want: "Good OperatorMissing Exposed"},
		"NameCanWait":      {phase: "Provisioning", conditions: "Deployed/False/RollingOut Exposed/False/ServiceMissing", want: "Waiting RollingOut Deployed"},
		"RolledBack":       {phase: "Running", conditions: "Deployed/False/RolledBack", want: "Broken RolledBack Deployed"},
		"ClusterIsLost":    {phase: "Running", conditions: "Ready/True/Available", message: "this is as it was seen last", parts: lost, want: "Broken TargetUnreachable edge"},
		"LostWhileStopped": {phase: "Registered", conditions: "Ready/True/Available DataKept/False/VolumeLost", want: "Off VolumeLost DataKept"},
		"Expired":          {phase: "Expired", conditions: "Admitted/False/Expired", want: "Off"},
		"DeletionBlocked": {
			phase: "DeletionBlocked", conditions: "Deployed/False/ImagePull DeletionBlocked/True/NamespaceBlocked", want: "Broken NamespaceBlocked DeletionBlocked",
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: tc.phase, Message: tc.message, Stale: name == "ClusterIsLost"}}
			if tc.phase == steading.EnvironmentDeletionBlocked {
				e.DeletionTimestamp = new(metav1.Now())
			}
			for text := range strings.FieldsSeq(tc.conditions) {
				c := strings.Split(text, "/")
				e.Status.SetConditions(xpv2.Condition{Type: xpv2.ConditionType(c[0]), Status: corev1.ConditionStatus(c[1]), Reason: xpv2.ConditionReason(c[2])})
			}
			s, status := summarize(e)
			conditions := conditionParts(status, e.DeletionTimestamp != nil)
			got := string(s.State)
			if cause := causeOf(s, conditions, Part{Name: "dev", State: s.State, Parts: append(tc.parts, conditions...)}); cause != nil {
				got += " " + cause.Reason + " " + cause.Path[len(cause.Path)-1].Name
				if cause.Message == "" || cause.State == Broken && cause.Advice == "" {
					t.Errorf("message %q, advice %q", cause.Message, cause.Advice)
				}
			}
			if got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

func TestALostVolumeGetsNoAdviceBesideItsRemedies(t *testing.T) {
	const lost = "the machine has lost the files. Restore them"
	for failure, advised := range map[string]bool{lost: false, "the daemon refuses": true} {
		conditions := []Part{
			{Name: "Deployed", State: Broken, Reason: "DeployFailed", Message: failure},
			{Name: "DataKept", State: Off, Reason: "NotKept", Message: lost},
		}
		if got := causeOf(Summary{State: Broken}, conditions, Part{Parts: conditions}).Advice; (got != "") != advised {
			t.Errorf("%s: the advice is %q", failure, got)
		}
	}
}

func TestAdviceNamesTheComponentThatCrashes(t *testing.T) {
	for kind, name := range map[string]string{KindComponent: "db", "Release": "acme-dev.db"} {
		root := Part{Parts: []Part{{Kind: kind, Name: name, State: Broken, Reason: "ContainerCrashing"}}}
		if got := causeOf(Summary{Tenant: "acme", Name: "dev", State: Broken}, nil, root).Advice; !strings.HasSuffix(got, "logs acme/dev --component db") {
			t.Errorf("%s: %s", kind, got)
		}
	}
}

func TestASlowStartNamesItsStep(t *testing.T) {
	const rolling = "Deployment is rolling out"
	pulling := Event{Object: "Pod/dev", Reason: "Pulling", Message: `Pulling image "node:22"`}
	cloning := []corev1.ContainerStatus{{Name: "clone", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
	for name, tc := range map[string]struct {
		events []Event
		inits  []corev1.ContainerStatus
		want   string
	}{
		"Pulling":    {events: []Event{pulling, {Object: "Pod/dev", Reason: "Pulled"}}, want: "pulling image node:22"},
		"Pulled":     {events: []Event{{Object: "Pod/dev", Reason: "Pulled"}, pulling}, want: rolling},
		"AnotherPod": {events: []Event{{Object: "Pod/old", Reason: "Pulling"}}, want: rolling},
		"Cloning":    {inits: cloning, want: "cloning the repository"},
	} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "dev"}, Status: corev1.PodStatus{Phase: corev1.PodPending, InitContainerStatuses: tc.inits}}
		part := podPart(pod)
		part.Message = stepOf(pod, tc.events)
		deployed := []Part{{Kind: KindCondition, Name: "Deployed", State: Waiting, Reason: "RollingOut", Message: rolling, Parts: []Part{part}}}
		if got := causeOf(Summary{State: Waiting}, deployed, Part{State: Waiting, Parts: deployed}).Message; got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestAContainerThatEndedWithItsNodeIsNotTheCause(t *testing.T) {
	const unmounted = "volume data cannot be mounted"
	lost := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 255, Reason: "Unknown"}}
	pod := &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodPending, ContainerStatuses: []corev1.ContainerStatus{{Name: "completed", State: lost}}}}
	deployed := []Part{{Kind: KindCondition, Name: "Deployed", State: Waiting, Reason: "RollingOut", Message: unmounted, Parts: []Part{podPart(pod)}}}
	if got := causeOf(Summary{State: Waiting}, deployed, Part{State: Waiting, Parts: deployed}).Message; got != unmounted {
		t.Errorf("got %q, want %q", got, unmounted)
	}
}

func TestDuringARestoreTheAdviceIsToWait(t *testing.T) {
	for name, tc := range map[string]struct {
		holder *steading.Holder
		want   string
	}{
		"Restore": {holder: &steading.Holder{Kind: "TenantRestore"}, want: "Wait for the restore"},
		"Export":  {holder: &steading.Holder{Kind: "TenantExport"}, want: "Read the container's log"},
	} {
		status := steading.EnvironmentStatus{PausedBy: tc.holder}
		status.SetConditions(xpv2.Condition{Type: steading.ConditionPaused, Status: corev1.ConditionTrue})
		cause := &Cause{Reason: "ContainerCrashing", Advice: "Read the container's log"}
		adviseOnRestore(cause, status)
		if !strings.HasPrefix(cause.Advice, tc.want) {
			t.Errorf("%s: %s", name, cause.Advice)
		}
	}
}

func TestAFieldThatWasEmptiedIsNamed(t *testing.T) {
	e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: steading.EnvironmentRunning}}
	e.Status.SetConditions(xpv2.ReconcileError(errors.New(
		`XEnvironment.steading.dev "dev-54mxx" is invalid: [spec.runtime: Invalid value: "null": spec.runtime in body must be of type object]`)))
	s, status := summarize(e)
	conditions := conditionParts(status, false)
	if cause := causeOf(s, conditions, Part{Name: "dev", State: s.State, Parts: conditions}); cause == nil || !strings.Contains(cause.Advice, "spec.runtime to {}") {
		t.Errorf("the cause is %+v", cause)
	}
}

func TestAdviceNamesTheContainerThatFailed(t *testing.T) {
	runtime, db := []Part{{}}, []Part{{Kind: KindService, Name: "db"}}
	for want, cause := range map[string]Cause{
		"fix spec.runtime.ready or read its log: kubectl steading logs acme/shop":     {Reason: "CheckFailing", Path: runtime},
		"fix its readiness check or read its log: kubectl steading logs acme/shop db": {Reason: "CheckFailing", Path: db},
		"Check the image's name and tag (spec.runtime.image or spec.version),":        {Reason: "ErrImagePull", Path: runtime},
		"Check the name and tag of the image of service db,":                          {Reason: "ImagePull", Path: db},
		"log: kubectl steading logs acme/shop --rolled-back":                          {Reason: "RolledBack", Path: db},
		"Raise the memory of service db,":                                             {Reason: "OOMKilled", Path: db},
	} {
		if got := adviceFor(&cause, Summary{Tenant: "acme", Name: "shop"}); !strings.Contains(got, want) {
			t.Errorf("the advice for %s is %q, want %q", cause.Reason, got, want)
		}
	}
}

func TestRemediesUseOnlyDefinedPlaceholders(t *testing.T) {
	placeholder := regexp.MustCompile(`\{[a-z]+\}`)
	for reason := range manual() {
		if left := placeholder.FindString(adviceFor(&Cause{Reason: reason}, Summary{})); left != "" {
			t.Errorf("the remedy of %s uses the unknown placeholder %s", reason, left)
		}
	}
}
