package up_test

import (
	"encoding/json"
	"net/http"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// setFailure sets the claim's Deployed condition to false.
func (c *cluster) setFailure(phase steading.EnvironmentPhase, reason string) {
	c.t.Helper()
	c.edit(func(e *steading.Environment) {
		e.Status.Phase = phase
		conditions := `[{"type": "Ready", "status": "False"}, {"type": "Deployed", "status": "False", "reason": "` + reason + `"}]`
		if err := json.Unmarshal([]byte(conditions), &e.Status.Conditions); err != nil {
			c.t.Fatal(err)
		}
	})
}

func TestUpDoesNotFailOnAServiceThatItDoesNotSelect(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": strings.Replace(jobsFile, "seed: {", "seed: {profiles: [seed], ", 1)})
	c.want("up --profile seed", "shop: db seed tests")
	c.edit(setState("seed", steading.ServiceFailed))
	c.setFailure(steading.EnvironmentFailed, "ContainerCrashing")
	c.wantExit("up", 0, "seed has failed, and this \"up\" does not start it again")
	c.wantExit("up db", 0, "seed has failed")
}

func TestUpFailsOnASelectedServiceAlthoughTheEnvironmentIsReady(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.edit(setState("db", steading.ServiceFailed))
	c.wantExit("up db", 1, "service db has failed")
}

func TestUpDoesNotRepeatARolledBackServiceThatItDoesNotSelect(t *testing.T) {
	for _, line := range []string{"up", "up db"} {
		c := newCluster(t, map[string]string{"compose.yaml": strings.Replace(jobsFile, "seed: {", "seed: {profiles: [seed], ", 1)})
		c.want("up --profile seed", "shop: db seed tests")
		c.edit(setState("seed", steading.ServicePending))
		c.setFailure(steading.EnvironmentRunning, "RolledBack")
		c.want(line, "shop: db (seed) tests", "Leaving seed stopped")
	}
}

func TestUpStopsAFailingServiceThatWouldRollItsChangeBack(t *testing.T) {
	for _, key := range []string{`ports: ["80"]`, `healthcheck: {test: "false"}`} {
		c := newCluster(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: web}, api: {image: api, " + key + "}}}"})
		c.want("up", "shop: api web")
		c.edit(setState("api", steading.ServiceFailed))
		c.want("up web", "shop: api web")
		c.want("up web --image web=web:2", "shop: (api) web", "Stopping api, which keeps failing")
	}
}

func TestUpWaitsForTheRetryOfAFailedStart(t *testing.T) {
	for name, tc := range map[string]struct {
		power      steading.Power
		failsAgain bool
	}{
		"the first start":  {},
		"a later start":    {power: steading.PowerStopped},
		"a second failure": {failsAgain: true},
	} {
		t.Run(name, func(t *testing.T) {
			c := newJobsCluster(t)
			c.want("up", "shop: db seed tests")
			running := c.shop().Status
			fail := func() {
				c.edit(setState("tests", steading.ServiceFailed))
				c.edit(func(e *steading.Environment) { e.Status.Power = tc.power })
				c.setFailure(steading.EnvironmentFailed, "ContainerCrashing")
			}
			fail()
			// The status shows the earlier failure until up has requested the pod of the retried service.
			var retried atomic.Bool
			c.intercept = func(_ http.ResponseWriter, r *http.Request) bool {
				if path.Base(r.URL.Path) == "pods" && strings.Contains(r.URL.Query().Get("labelSelector"), "=tests") {
					retried.Store(true)
				}
				if retried.Load() && !tc.failsAgain {
					c.edit(func(e *steading.Environment) { e.Status = *running.DeepCopy() })
				} else {
					fail()
				}
				return false
			}
			if tc.failsAgain {
				c.exits["tests"] = 1
				c.wantExit("up", 1, "Waiting for the new pod of tests", "The environment was not deleted")
				return
			}
			c.wantExit("up", 0, "Waiting for the new pod of tests")
		})
	}
}

func TestAnUnreadableProjectIsReportedBeforeAMissingEnvironment(t *testing.T) {
	c := newJobsCluster(t)
	c.write(map[string]string{"broken.yaml": "services: {db: {imgae: x}}"})
	for _, line := range []string{"logs --file broken.yaml db", "run --env-file missing.env db -- true"} {
		out := c.wantExit(line, 1, `environment "db" not found`)
		if first, _, _ := strings.Cut(out, "\n"); !strings.Contains(first, "cannot read the compose file") {
			t.Errorf("%s: want the cause in the first line:\n%s", line, out)
		}
	}
}

func TestAVariableInALegacyEncodingIsRefusedBeforeAnyChange(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: x, env_file: app.env}}}", "app.env": "CITY=K\xf6ln\n"})
	c.wantExit("up --dry-run=client", 1, "the value of CITY is not valid UTF-8", "nothing was started")
}
