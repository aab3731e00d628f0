package client

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestACommandWaitsForTheStatusOnlyIfTheNewPodsAreReady(t *testing.T) {
	began := time.Now().Truncate(time.Second)
	rolling := &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "shop"},
		Spec:       steading.EnvironmentSpec{Services: []steading.Service{{Name: "web", Ready: &steading.ReadyCheck{}}}},
		Status:     steading.EnvironmentStatus{Namespace: "acme-shop", ObservedGeneration: 1},
	}
	deployed := rolling.DeepCopy()
	deployed.Status.Phase = steading.EnvironmentRunning
	deployed.Status.SetConditions(xpv2.Available(), xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionTrue})
	rolling.Status.SetConditions(xpv2.Condition{
		Type: steading.ConditionDeployed, Status: corev1.ConditionFalse, Reason: steading.ReasonRollingOut, LastTransitionTime: metav1.NewTime(began),
	})
	for name, tc := range map[string]struct {
		created      time.Time
		ready, waits bool
	}{
		"a new pod is ready":     {created: began, ready: true, waits: true},
		"a new pod is starting":  {created: began},
		"the old pod still runs": {created: began.Add(-time.Second), ready: true},
	} {
		pods := fmt.Sprintf(`{"items": [{
			"metadata": {"creationTimestamp": %q, "labels": {"steading.dev/service": "web"}},
			"spec": {"nodeName": "node", "containers": [{"name": "service"}]},
			"status": {
				"phase": "Running", "conditions": [{"type": "Ready", "status": %q}],
				"containerStatuses": [{"name": "service", "ready": %t, "state": {"running": {}}}]
			}
		}]}`, tc.created.Format(time.RFC3339), map[bool]string{true: "True", false: "False"}[tc.ready], tc.ready)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var answer any = deployed
			if strings.HasSuffix(r.URL.Path, "/pods") {
				answer = json.RawMessage(pods)
			}
			if err := json.NewEncoder(w).Encode(answer); err != nil {
				t.Error(err)
			}
		}))
		got := For(&rest.Config{Host: server.URL}, "").Settled(t.Context(), rolling)
		if waited := got.Status.Phase == steading.EnvironmentRunning; waited != tc.waits {
			t.Errorf("%s: got the phase %q", name, got.Status.Phase)
		}
		server.Close()
	}
}
