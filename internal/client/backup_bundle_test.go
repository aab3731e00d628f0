package client

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestBackupAccessIsDecidedByTheReason(t *testing.T) {
	const noVolume = "backup first has no volume of component steading-access-check"
	for name, tc := range map[string]struct {
		reason  xpv2.ConditionReason
		message string
		allowed bool
	}{
		"Allowed": {backupv1.ReasonNoPath, "in any words", true},
		"Denied":  {"AnotherPerson", noVolume, false},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				q := backupv1.BundleRequest{ObjectMeta: metav1.ObjectMeta{Name: "check"}}
				q.Status = backupv1.BundleRequestStatus{Phase: backupv1.Failed, Reason: tc.reason, Message: tc.message}
				if err := json.NewEncoder(w).Encode(q); err != nil {
					t.Error(err)
				}
			}))
			defer server.Close()
			err := For(&rest.Config{Host: server.URL}, dev.Namespace).CheckBackupAccess(t.Context(), dev, steading.BackupSource{Export: "first"})
			if (err == nil) != tc.allowed || err != nil && err.Error() != tc.message {
				t.Errorf("got %v, want access: %t", err, tc.allowed)
			}
		})
	}
}
