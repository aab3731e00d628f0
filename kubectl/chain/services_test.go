package chain

import (
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestTheCauseIsTheServiceThatOthersWaitFor(t *testing.T) {
	for state, deployed := range map[steading.ServiceState]Part{
		steading.ServiceStarting: {State: Waiting, Reason: string(steading.ReasonCheckFailing)},
		steading.ServiceFailed:   {State: Broken, Reason: string(steading.ReasonContainerCrashing)},
	} {
		deployed.Kind, deployed.Name = KindCondition, string(steading.ConditionDeployed)
		r := &reading{Chain: Chain{Summary: Summary{Tenant: "acme", Name: "shop", State: deployed.State}, Root: Part{Parts: []Part{deployed}}}}
		r.services(&steading.Environment{Status: steading.EnvironmentStatus{Services: []steading.ServiceStatus{
			{Name: "web", State: steading.ServiceWaiting}, {Name: "db", State: state}, {Name: "cache", State: steading.ServiceRunning},
		}}})
		if cause := causeOf(r.Summary, []Part{deployed}, r.Root); !strings.HasSuffix(cause.Advice, "kubectl steading logs acme/shop db") {
			t.Errorf("%s: %+v", state, cause)
		}
	}
}
