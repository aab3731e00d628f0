package trace

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/client-go/rest"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

func TestAShortWaitReadsTheCompositeOnlyAfterAFailure(t *testing.T) {
	crashing := xpv2.Condition{Type: steading.ConditionDeployed, Status: "False", Reason: steading.ReasonContainerCrashing}
	for failed, claim := range map[bool]client.Claim{false: readyClaim(steading.EnvironmentKind), true: readyClaim(steading.EnvironmentKind, crashing)} {
		var asked atomic.Bool
		api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			if strings.HasSuffix(r.URL.Path, "/environments") {
				_ = json.NewEncoder(w).Encode(map[string][]client.Claim{"items": {claim}}) // The client reports a broken response.
				return
			}
			asked.CompareAndSwap(false, strings.HasSuffix(r.URL.Path, "/xenvironments"))
			w.WriteHeader(http.StatusForbidden)
		}))
		ref := client.Ref{Resource: client.Environments, Namespace: "tenant-acme", Name: "dev"}
		err := Until(t.Context(), client.For(&rest.Config{Host: api.URL}, ""), ref, func(*Chain) bool { return true })
		if err != nil || asked.Load() != failed {
			t.Errorf("failed=%t: the composite was read: %t, with the error %v", failed, asked.Load(), err)
		}
		api.Close()
	}
}
