package quotaerror

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
)

const forbidden = `pods "web" is forbidden: `

func TestEachErrorOfAQuotaIsRecognized(t *testing.T) {
	type kind struct{ exceeded, unmeasurable, uncounted bool }
	for message, want := range map[string]kind{
		"exceeded quota: small, requested: pods=1, used: pods=2, limited: pods=2": {exceeded: true},
		"failed quota: small: must specify limits.cpu for: web":                   {unmeasurable: true},
		"status unknown for quota: small, resources: pods":                        {uncounted: true},
		`User "ada" cannot create resource "resourcequotas"`:                      {},
	} {
		message = forbidden + message
		got := kind{Exceeded(message), Unmeasurable(message), Uncounted(message)}
		if got != want || Any(message) != (want != kind{}) {
			t.Errorf("%s: got %+v and %t, want %+v", message, got, Any(message), want)
		}
	}
}

func TestAnExcessBelongsToTheNamedQuota(t *testing.T) {
	type list = map[corev1.ResourceName]string
	const (
		other = "exceeded quota: smaller, requested: pods=3, used: pods=4, limited: pods=4"
		own   = "exceeded quota: small, requested: limits.cpu=2,pods=1, used: limits.cpu=(withheld),pods=2, limited: limits.cpu=3,pods=2"
	)
	whole := &Excess{Requested: list{"limits.cpu": "2", "pods": "1"}, Used: list{"limits.cpu": "(withheld)", "pods": "2"}}
	for name, tc := range map[string]struct {
		message string
		want    *Excess
	}{
		"Own":        {own, whole},
		"Other":      {other, nil},
		"AfterOther": {other + "; " + own, whole},
		"Truncated":  {"exceeded quota: small, requested: pods=1, used: pods=2", &Excess{Requested: list{"pods": "1"}, Used: list{}}},
	} {
		if diff := cmp.Diff(tc.want, ExcessOf("small", forbidden+tc.message)); diff != "" {
			t.Errorf("%s: -want +got\n%s", name, diff)
		}
	}
}
