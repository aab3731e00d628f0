package up_test

import (
	"io"
	"net/http"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func setFalse(t xpv2.ConditionType, reason xpv2.ConditionReason) func(*steading.Environment) {
	return func(e *steading.Environment) {
		e.Status.SetConditions(xpv2.Condition{Type: t, Status: corev1.ConditionFalse, Reason: reason})
	}
}

func TestAnUnchangedUpNamesTheCommandThatRetriesAFailedVersion(t *testing.T) {
	for reason, want := range map[xpv2.ConditionReason]string{
		steading.ReasonRolledBack: "up --force-recreate", steading.ReasonUpdateFailed: "kubectl steading update acme/shop",
	} {
		c := newJobsCluster(t)
		c.want("up", "shop: db seed tests")
		c.edit(setFalse(steading.ConditionDeployed, reason))
		c.wantExit("up --wait=false", 0, "is not tried again", want, "unchanged")
	}
}

func TestRevertingARefusedChangeAnnouncesNoRestart(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.edit(func(e *steading.Environment) { e.Spec.Services[0].Image = "refused.example.com/db" })
	c.edit(setFalse(steading.ConditionAdmitted, steading.ReasonImageDenied))
	if out := c.wantExit("up --wait=false", 0, "replaces a change that is not running"); strings.Contains(out, "changes and restarts") {
		t.Errorf("up announces a restart:\n%s", out)
	}
}

func TestUpFailsAtOnceAfterAFailedUpgrade(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.edit(setFalse(steading.ConditionDeployed, steading.ReasonUpdateFailed))
	c.wantExit("up", 1, "Correct the cause")
}

func TestUpWaitsForRoomThatAnotherEnvironmentIsAboutToRelease(t *testing.T) {
	for temporary, tc := range map[bool]struct{ command, want string }{
		true:  {"up --timeout 1s", "timed out"},
		false: {"up", "Correct the cause"},
	} {
		c := newJobsCluster(t)
		c.want("up", "shop: db seed tests")
		c.edit(func(e *steading.Environment) {
			e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionAdmitted, Status: corev1.ConditionFalse, Reason: steading.ReasonOverTenantTotal, Message: "too large"})
			e.Status.LastRefusalTemporary = temporary
		})
		c.wantExit(tc.command, 1, tc.want)
	}
}

func TestTimeoutCoversTheRequestsBeforeTheWait(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.intercept = func(_ http.ResponseWriter, r *http.Request) bool {
		_, _ = io.Copy(io.Discard, r.Body) // The server notices a closed connection only after it has read the body.
		<-r.Context().Done()
		return true
	}
	for _, command := range []string{"up", "restart", "down"} {
		c.wantExit(command+" --timeout 100ms", 1, "timed out after 100ms")
	}
}
