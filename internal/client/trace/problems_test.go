package trace

import (
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/docs"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/problem"
)

// A classification specifies when a condition reports a problem.
type classification struct {
	// kinds lists the kinds that have the condition.
	kinds string
	// problem is the status that indicates a problem, except with the reasons in harmless.
	problem  corev1.ConditionStatus
	harmless string
	// warnings lists the reasons that indicate a problem although the condition is true.
	warnings string
}

const (
	allKinds    = "Environment RunnerPool Context Tenant"
	notDeployed = "Record Expired"
)

var classifications = map[xpv2.ConditionType]classification{
	steading.ConditionAdmitted:           {kinds: "Environment RunnerPool Context", problem: "False", harmless: "Planned Expired"},
	steading.ConditionPlaced:             {kinds: "Environment", problem: "False", harmless: notDeployed + " Planned"},
	steading.ConditionBoundaryReady:      {kinds: "Environment", problem: "False", harmless: notDeployed},
	steading.ConditionDeployed:           {kinds: "Environment", problem: "False", harmless: notDeployed},
	steading.ConditionComponentsDeployed: {kinds: "Environment", problem: "False", harmless: notDeployed},
	steading.ConditionExposed:            {kinds: "Environment", problem: "False", harmless: notDeployed + " NotExposed"},
	steading.ConditionCertificateReady:   {kinds: "Environment", problem: "False", harmless: notDeployed + " NotExposed"},
	steading.ConditionScheduled:          {kinds: "Environment", problem: "False"},
	steading.ConditionVariablesCurrent:   {kinds: "Environment", problem: "False"},
	steading.ConditionRepositoryCurrent:  {kinds: "Environment", problem: "False"},
	steading.ConditionDataKept:           {kinds: "Environment", problem: "False"},
	steading.ConditionVolumesGrown:       {kinds: "Environment", problem: "False"},
	steading.ConditionVolumesHealthy:     {kinds: "Environment Tenant", problem: "False"},
	steading.ConditionListening:          {kinds: "Environment", problem: "False"},
	steading.ConditionGateReady:          {kinds: "Environment", problem: "False"},
	steading.ConditionEgressReady:        {kinds: "Environment", problem: "False"},
	steading.ConditionDeletionSaved:      {kinds: "Environment", problem: "False"},
	steading.ConditionUpdated:            {kinds: "Environment", problem: "False"},
	steading.ConditionRestored:           {kinds: "Environment", problem: "False", harmless: "DataKept", warnings: "PartiallyRestored DataCheckFailed"},
	steading.ConditionSourceDiffers:      {kinds: "Environment", warnings: "OlderVersion"},
	steading.ConditionPaused:             {kinds: "Environment", problem: "True"},
	steading.ConditionObserved:           {kinds: "Environment"},
	steading.ConditionDeletionBlocked:    {kinds: allKinds, problem: "True"},
	steading.ConditionDefinitionsCurrent: {kinds: allKinds, problem: "False"},
	steading.ConditionProcessed:          {kinds: allKinds, problem: "False"},
	steading.ConditionNotified:           {kinds: "Tenant", problem: "False"},
	steading.ConditionBackedUp:           {kinds: "Tenant", problem: "False", harmless: "NoSchedule"},
	steading.ConditionHomeReady:          {kinds: "Tenant", problem: "False"},
	steading.ConditionReachable:          {kinds: "Context", problem: "False", warnings: "Reachable"},
	steading.ConditionGuarded:            {kinds: "Context", problem: "False"},
	steading.ConditionCredentialCurrent:  {kinds: "Context", problem: "False"},
	steading.ConditionQueueWatched:       {kinds: "RunnerPool", problem: "False"},
	steading.ConditionRunnersMade:        {kinds: "RunnerPool", problem: "False", harmless: "Suspended", warnings: "ScheduleRefused Making"},
}

// readyClaim returns a ready claim of a kind, with further conditions.
func readyClaim(kind string, conditions ...xpv2.Condition) client.Claim {
	status := xpv2.ConditionedStatus{Conditions: append(conditions, xpv2.Available())}
	switch kind {
	case steading.RunnerPoolKind:
		return &steading.RunnerPool{Status: steading.RunnerPoolStatus{ConditionedStatus: status, Phase: steading.RunnerPoolReady}}
	case steading.ContextKind:
		return &steading.Context{Status: steading.ContextStatus{ConditionedStatus: status, Phase: steading.ContextRunning}}
	case steading.TenantKind:
		return &steading.Tenant{Status: steading.TenantStatus{ConditionedStatus: status, Phase: steading.TenantReady}}
	default:
		return &steading.Environment{Status: steading.EnvironmentStatus{ConditionedStatus: status, Phase: steading.EnvironmentRunning}}
	}
}

// reported returns the messages of a claim's cause and problems.
func reported(t *testing.T, claim client.Claim, backups ...client.Backup) string {
	t.Helper()
	s, status := summarize(claim)
	parts := conditionParts(status, false)
	c := &Chain{Summary: s, Claim: claim, Backups: backups, Cause: causeOf(s, parts, Part{State: s.State, Parts: parts})}
	api := httptest.NewServer(http.NotFoundHandler())
	defer api.Close()
	c.FindProblems(t.Context(), client.For(&rest.Config{Host: api.URL}, ""))
	var text strings.Builder
	if c.Cause != nil {
		text.WriteString(c.Cause.Message)
	}
	for _, p := range c.Problems {
		text.WriteString("\n" + p.Message)
	}
	return text.String()
}

func TestEachProblemOfATenantsBackupsIsListed(t *testing.T) {
	tenant := readyClaim(steading.TenantKind, xpv2.Condition{
		Type: steading.ConditionBackedUp, Status: corev1.ConditionFalse, Reason: steading.ReasonExportFailed, Message: "shop has failed\nblog has shrunk",
	})
	s, _ := summarize(tenant)
	c := &Chain{Summary: s, Claim: tenant}
	if got := c.conditionProblems(); len(got) != 2 || got[0].Advice == "" || got[1] != (Problem{Message: "blog has shrunk"}) {
		t.Errorf("got %+v, want two problems, of which only the first has the advice for the reason", got)
	}
}

func TestEveryConditionIsClassified(t *testing.T) {
	source, err := os.ReadFile("../../../apis/v1alpha1/conditions.go")
	if err != nil {
		t.Fatal(err)
	}
	declared := regexp.MustCompile(`xpv2\.ConditionType = "(\w+)"`).FindAllStringSubmatch(string(source), -1)
	for _, found := range declared {
		if _, ok := classifications[xpv2.ConditionType(found[1])]; !ok {
			t.Errorf("condition %s is not classified: add it to classifications", found[1])
		}
	}
	if len(declared) < len(classifications) {
		t.Errorf("found only %d condition types", len(declared))
	}
}

func TestEveryConditionThatIndicatesAProblemIsReported(t *testing.T) {
	var reasons map[xpv2.ConditionReason]struct {
		Conditions []xpv2.ConditionType `json:"conditions"`
		Class      string               `json:"class"`
	}
	if err := yaml.Unmarshal(docs.Reasons, &reasons); err != nil {
		t.Fatal(err)
	}
	const message = "the message"
	for conditionType, class := range classifications {
		for reason, documented := range reasons {
			if !slices.Contains(documented.Conditions, conditionType) {
				continue
			}
			in := func(list string) bool { return slices.Contains(strings.Fields(list), string(reason)) }
			c := xpv2.Condition{Type: conditionType, Status: corev1.ConditionTrue, Reason: reason, Message: message}
			normal := documented.Class == "ok" || class.problem == ""
			if !in(class.warnings) && normal == (class.problem == corev1.ConditionTrue) {
				c.Status = corev1.ConditionFalse
			}
			want := in(class.warnings) || !normal && !in(class.harmless)
			for kind := range strings.FieldsSeq(class.kinds) {
				if got := reported(t, readyClaim(kind, c)); strings.Contains(got, message) != want {
					t.Errorf("%s with %s=%s (%s) reports %q, want a report: %t", kind, c.Type, c.Status, reason, got, want)
				}
			}
		}
	}
}

// Each reason of a failure is in one of these lists. The reasons in sent cause a notification with at least one of their conditions. Those in
// notSent cause none by themselves: the user who made the change sees them, the claim still works, or the phase Failed is sent instead.
const (
	sent = `AddressRefused BackingOff BackupInFuture BundleRefused BundleShrunk CAMismatch CannotRestrict CiphertextRefused ContextImmutable CredentialExpiring
		CredentialMissing CredentialRefused DefinitionsOutdated DestinationDenied EgressProxyDown EngineGroupRefused ExportFailed GuardRailsNotWritten
		HookFailed JobNamespaceRefused KubeVirtMissing NamespaceBlocked NoDestination RehearsalFailed RestoreFailed RestoreUnfinished RolledBack RunnerImageMissing ScheduleRefused
		ScopeGone ServerBroken ServerUnreachable ServerUnsupported StoreNearlyFull TargetUnreachable TemplateRefused TokenMissing TokenRefused
		UpdateFailed VolumeDeleting VolumeLost WaitingForDependents WindowMissed WrongAnswer BackupHeld BackupsOverdue DataOmitted
		KeysLost SharedDiskFailing VolumeFull VolumeNearlyFull VolumeOutOfInodes VolumeReadOnly`
	notSent = `AllContextsFull BelowFloor BuildsDenied ChartNotResolved ChartRefused ClassCannotChange ClassDenied ClassUnavailable
		ComponentRefused ContainerCrashing ContextFull ContextNotRunning DeliveryFailed DeployFailed DockerDenied EnvironmentLimitReached
		ForeignNamespace ForeignRelease GateDown GateMissing HomeCannotShrink HostSecretUnusable HostTaken ImageDenied ImagePull IssueFailed
		LastBackupExists
		NameRefused NeedsCluster NoCertificate NoContextRunning NotCheckedOut NotGuarded NotListening NotOurs OperatorMissing
		OverEnvironmentCap OverMachineSize OverTenantTotal PersonLimitReached PlatformClusterDenied QuotaExceeded ReceiversInvalid ResizeFailed
		RouteRefused ServiceMissing ServicesInvalid SideDoor TenantNotReady UnknownContext Unschedulable UpdatesUnknown
		SaveFailing UseUnknown ValuesUnusable VolumeUnbound`
)

func TestEveryFailureIsMarkedAsSentOrNotSent(t *testing.T) {
	var reasons map[xpv2.ConditionReason]struct {
		Conditions []xpv2.ConditionType `json:"conditions"`
		Class      string               `json:"class"`
	}
	if err := yaml.Unmarshal(docs.Reasons, &reasons); err != nil {
		t.Fatal(err)
	}
	for reason, documented := range reasons {
		if documented.Class == "ok" {
			continue
		}
		isSent := slices.ContainsFunc(documented.Conditions, func(c xpv2.ConditionType) bool {
			return problem.TopicOf(xpv2.Condition{Type: c, Status: classifications[c].problem, Reason: reason}) != ""
		})
		in := func(list string) bool { return slices.Contains(strings.Fields(list), string(reason)) }
		switch {
		case claimstatus.Of(reason).Plugin == claimstatus.Failure && in(sent) == in(notSent):
			t.Errorf("add the reason %s to either sent or notSent; problem.TopicOf sends it: %t", reason, isSent)
		case isSent != in(sent):
			t.Errorf("the reason %s is marked as sent: %t, but problem.TopicOf sends it: %t", reason, in(sent), isSent)
		}
	}
}

func TestACauseHidesNoOtherProblem(t *testing.T) {
	got := reported(t, readyClaim(steading.EnvironmentKind,
		xpv2.Condition{Type: steading.ConditionDeployed, Status: "False", Reason: steading.ReasonRolledBack, Message: "rolled back"},
		xpv2.Condition{Type: steading.ConditionExposed, Status: "False", Reason: steading.ReasonOperatorMissing, Message: "no operator"},
		xpv2.Condition{Type: steading.ConditionListening, Status: "False", Reason: steading.ReasonNotListening, Message: "nothing listens"},
	))
	if want := "rolled back\nno operator\nnothing listens"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestUncheckedPortsAreNotReportedBesideACause(t *testing.T) {
	const cause = "volume home cannot be mounted"
	e := &steading.Environment{Status: steading.EnvironmentStatus{Phase: steading.EnvironmentProvisioning}}
	e.Status.SetConditions(
		xpv2.Condition{Type: steading.ConditionDeployed, Status: "False", Reason: steading.ReasonRollingOut, Message: cause},
		xpv2.Condition{Type: steading.ConditionListening, Status: "False", Reason: steading.ReasonNotListening},
	)
	if got := reported(t, e); got != cause {
		t.Errorf("got %q, want only %q", got, cause)
	}
}

func TestProblemsWithoutAConditionAreReported(t *testing.T) {
	pool, _ := readyClaim(steading.RunnerPoolKind).(*steading.RunnerPool)
	pool.Status.Reasons = []string{"1 runner has not started"}
	expiring, _ := readyClaim(steading.EnvironmentKind).(*steading.Environment)
	expiring.Namespace = names.TenantNamespace("acme")
	expiring.Status.Schedule = &steading.ScheduleStatus{ExpiresAt: new(metav1.NewTime(time.Now().Add(time.Hour)))}
	e := readyClaim(steading.EnvironmentKind)
	failed := client.Backup{Export: "b", Phase: backupv1.Failed, Message: "wrong password"}
	incomplete := client.Backup{Export: "b", Phase: backupv1.Complete, Defect: &backupv1.Defect{Message: "no db"}}
	for want, got := range map[string]string{
		"1 runner has not started":               reported(t, pool),
		"To postpone the expiry":                 reported(t, expiring),
		"backup b has failed: wrong password":    reported(t, e, client.Backup{Phase: backupv1.Running}, failed),
		"the last backup b is incomplete: no db": reported(t, e, incomplete),
	} {
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if got := reported(t, e, client.Backup{Phase: backupv1.Complete}, failed); got != "" {
		t.Errorf("a failure before the last backup is reported: %q", got)
	}
}

func TestTheExpiryWarningReplacesOnlyTheNoticeOfThatExpiry(t *testing.T) {
	const message = "in any words"
	api := httptest.NewServer(http.NotFoundHandler())
	defer api.Close()
	paused := xpv2.Condition{Type: steading.ConditionPaused, Status: "True", Reason: steading.ReasonHeld, Message: message}
	for name, tc := range map[string]struct {
		schedule   steading.ScheduleStatus
		conditions []xpv2.Condition
		want       bool
	}{
		"LastDay": {schedule: steading.ScheduleStatus{Expiring: true}, want: true},
		"Earlier": {},
		"Overdue": {schedule: steading.ScheduleStatus{Expiring: true, Overdue: true}},
		"Paused":  {schedule: steading.ScheduleStatus{Expiring: true}, conditions: []xpv2.Condition{paused}},
	} {
		e, _ := readyClaim(steading.EnvironmentKind, tc.conditions...).(*steading.Environment)
		e.Namespace = names.TenantNamespace("acme")
		tc.schedule.ExpiresAt = new(metav1.NewTime(time.Now().Add(time.Hour)))
		e.Status.Schedule, e.Status.Message = &tc.schedule, message
		c := &Chain{Claim: e}
		c.FindProblems(t.Context(), client.For(&rest.Config{Host: api.URL}, ""))
		if got := slices.ContainsFunc(c.Problems, func(p Problem) bool { return p.ReplacesMessage }); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}

func TestAPoolReportsAJobThatMayStillHang(t *testing.T) {
	c := &Chain{Claim: readyClaim(steading.RunnerPoolKind), Events: []Event{
		{Reason: claimstatus.EventJobNotFailed, Time: time.Now(), Message: "recent"},
		{Reason: "RunnerLetGo", Time: time.Now(), Message: "unrelated"},
		{Reason: claimstatus.EventJobNotFailed, Time: time.Now().Add(-zombieTimeout), Message: "old"},
	}}
	c.FindProblems(t.Context(), nil)
	if len(c.Problems) != 1 || c.Problems[0].Message != "recent" {
		t.Errorf("the problems are %+v, want only the recent job", c.Problems)
	}
}
