package credential

import (
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func contextOf(name string) (c Context) {
	c.Identity.Tenant, c.Claim.Name = "acme", name
	return c
}

func keptFor(c Context, age time.Duration) *corev1.Secret {
	return &corev1.Secret{Data: map[string][]byte{"token": []byte("a")}, ObjectMeta: metav1.ObjectMeta{
		Namespace: c.Kept().Namespace, Name: c.Kept().Name, CreationTimestamp: metav1.NewTime(time.Now().Add(-age)),
	}}
}

func TestATenantsOldestCredentialCountsUntilItIsForgotten(t *testing.T) {
	seen, old, young := newTracker(), contextOf("old"), contextOf("young")
	seen.sawKept(old, keptFor(old, 50*time.Hour))
	seen.sawKept(young, keptFor(young, 3*time.Hour))
	for _, want := range []int{50, 3} {
		if hours := int(testutil.ToFloat64(seen) / 3600); hours != want {
			t.Errorf("the age is %d hours, want %d", hours, want)
		}
		seen.forgetKept(keptFor(old, 0))
	}
}

func TestOnlyNewContentResetsACredentialsAge(t *testing.T) {
	before := keptFor(contextOf("edge"), 50*time.Hour)
	if got := since(before, Offer{Data: before.Data, Version: "written again"}); !got.Equal(before.CreationTimestamp.Time) {
		t.Errorf("the same content counts since %s", got)
	}
	if got := since(before, Offer{Data: map[string][]byte{"token": []byte("b")}}); time.Since(got) > time.Hour {
		t.Errorf("new content counts since %s", got)
	}
}

func TestExternalSecretsAreCountedByTheirLastState(t *testing.T) {
	seen := newTracker()
	for name, ready := range map[string]corev1.ConditionStatus{"a": corev1.ConditionTrue, "b": corev1.ConditionTrue, "c": "", "gone": corev1.ConditionTrue} {
		seen.sawSync(contextOf(name), ready)
	}
	seen.sawSync(contextOf("b"), corev1.ConditionFalse)
	seen.forgetSync(contextOf("gone"))
	if err := testutil.CollectAndCompare(seen, strings.NewReader(`
# HELP steading_external_secrets ExternalSecrets of Contexts, by state (synced, failing, pending).
# TYPE steading_external_secrets gauge
steading_external_secrets{state="failing",tenant="acme"} 1
steading_external_secrets{state="pending",tenant="acme"} 1
steading_external_secrets{state="synced",tenant="acme"} 1
`)); err != nil {
		t.Error(err)
	}
}
