package up_test

import (
	"net/http"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
	"github.com/steading-dev/steading/test/harness/slow"
)

const jobsFile = `name: shop
x-any: &any {image: "${APP_IMAGE}", entrypoint: [run], command: [it]}
services:
  db: {<<: *any, restart: always}
  seed: {<<: *any}
  tests: {<<: *any, depends_on: [db]}
`

func newJobsCluster(t *testing.T) *cluster {
	t.Helper()
	return newCluster(t, map[string]string{"compose.yaml": jobsFile})
}

func setState(service string, state steading.ServiceState) func(*steading.Environment) {
	return func(e *steading.Environment) {
		for i, s := range e.Status.Services {
			if s.Name == service {
				e.Status.Services[i].State = state
			}
		}
	}
}

func TestUpReturnsTheExitCodeAndStopsTheServices(t *testing.T) {
	const stopped = "shop: (db) (seed) (tests)"
	for flags, tc := range map[string]struct {
		exits map[string]int32
		want  int
	}{
		"--exit-code-from tests":                              {map[string]int32{"tests": 42}, 42},
		"--exit-code-from tests tests seed":                   {map[string]int32{"tests": 0}, 0},
		"--exit-code-from db":                                 {map[string]int32{"tests": 0}, 143},
		"--abort-on-container-exit":                           {map[string]int32{"tests": 0}, 0},
		"--abort-on-container-failure":                        {map[string]int32{"seed": 0, "tests": 111}, 111},
		"--abort-on-container-failure --exit-code-from tests": {map[string]int32{"seed": 3, "tests": 0}, 0},
	} {
		c := newJobsCluster(t)
		c.exits = tc.exits
		c.wantExit("up "+flags, tc.want, "tests | output of tests", "tests exited with code")
		c.want("ps", stopped)
	}
}

func TestAnAttachedUpRunsCompletedTasksAgainAndIgnoresEarlierExits(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.edit(setState("tests", steading.ServiceCompleted))
	c.exits["tests"] = 7
	c.oldCrash = "db"
	if out := c.wantExit("up --abort-on-container-exit tests", 7, "output of tests-restarted"); strings.Contains(out, "db exited") {
		t.Errorf("an earlier crash is reported:\n%s", out)
	}
	c.want("ps", "shop: (db) seed (tests)")
}

func TestAHookOfPreStartBelongsToItsService(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": strings.Replace(jobsFile, "depends_on: [db]", "depends_on: [db], pre_start: [{command: prepare}]", 1)})
	c.want("up --no-deps --force-recreate tests", "shop: tests-pre-start-0 tests")
	if got := c.restarted(); got != "tests-pre-start-0 tests" {
		t.Errorf("up has recreated %q", got)
	}
	c.exits = map[string]int32{"tests-pre-start-0": 0, "tests": 4}
	c.wantExit("up --abort-on-container-exit tests", 4)
}

func TestAbortFlagsThatCannotWorkAreRejected(t *testing.T) {
	c := newJobsCluster(t)
	for flags, want := range map[string]string{
		"--exit-code-from test":                     "name one of db, seed, tests",
		"--exit-code-from tests db":                 "not among the services that this \"up\" starts",
		"--exit-code-from tests -d":                 "leave out -d",
		"--abort-on-container-exit --watch":         "do not combine them with --watch",
		"--abort-on-container-failure --wait=false": "do not combine them with --watch",
	} {
		c.want("up "+flags, "", want)
	}
}

func TestWaitReturnsTheExitCode(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.exits = map[string]int32{"seed": 0, "tests": 5}
	c.oldCrash = "db"
	c.wantExit("wait seed", 0, "seed exited with code 0")
	c.wantExit("wait tests seed", 5, "tests exited with code 5", "seed exited with code 0")
	c.wantExit("wait db --timeout 1ms", 1, "db did not exit within 1ms")
	c.wantExit("wait", 1, "name the services")
	c.wantExit("wait --down-project seed", 0)
	c.want("wait seed", "shop: (db) (seed) (tests)", "is stopped")
}

func TestWaitEndsWhenItsServiceIsStopped(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.heard = func(r *http.Request) {
		if path.Base(r.URL.Path) == "pods" {
			c.edit(func(e *steading.Environment) { e.Annotations[names.AnnotationStopOf("db")] = "true" })
		}
	}
	c.wantExit("wait db", 143)
}

func TestLogsFollowsAServiceAcrossItsRestartUntilAllHaveStopped(t *testing.T) {
	slow.Test(t)
	for line, want := range map[string][]string{
		"logs -f":       {"tests | output of tests ", "tests | output of tests-restarted", "db | output of db"},
		"logs -f tests": {"output of tests output of tests-restarted"},
	} {
		c := newJobsCluster(t)
		c.want("up", "shop: db seed tests")
		c.heard = func(r *http.Request) {
			switch {
			case strings.HasSuffix(r.URL.Path, "/tests/log"):
				c.edit(func(e *steading.Environment) { e.Annotations[names.AnnotationRestartOf("tests")] = "now" })
			case strings.HasSuffix(r.URL.Path, "/tests-restarted/log"):
				c.edit(func(e *steading.Environment) { e.Spec.State = steading.StateStopped })
			}
		}
		c.wantExit(line, 0, want...)
	}
}

func TestLogsOfACompletedJobPrintsItsRunAndReturns(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.exits["tests"] = 0
	var previous atomic.Bool
	c.heard = func(r *http.Request) {
		if r.URL.Query().Has("previous") {
			previous.Store(true)
		}
	}
	if out, code := c.run(t.Context(), "logs -f -t tests"); code != 0 || out != "2026-01-02T03:04:05Z output of tests\n" || !previous.Load() {
		t.Errorf("exit code %d, asked for the previous run: %t, and %q", code, previous.Load(), out)
	}
}

func TestWhichServicesUpRecreates(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	for flags, want := range map[string]string{
		"":                                 "",
		"--force-recreate":                 "db seed tests",
		"--force-recreate tests":           "tests",
		"--force-recreate --no-deps tests": "tests",
		"--always-recreate-deps tests":     "db",
	} {
		c.wantExit("up "+flags, 0)
		if got := c.restarted(); got != want {
			t.Errorf("up %s has recreated %q, want %q", flags, got, want)
		}
	}
	c.edit(setState("tests", steading.ServiceFailed))
	c.wantExit("up", 0, "configured")
	if got := c.restarted(); got != "tests" {
		t.Errorf("up has started %q again, want the job that has no retries left", got)
	}
}

func TestNoDepsStartsOnlyTheNamedServices(t *testing.T) {
	c := newJobsCluster(t)
	dependencies := func() int { return len(c.shop().Spec.Services[len(c.shop().Spec.Services)-1].DependsOn) }
	if c.want("up --no-deps tests", "shop: tests"); dependencies() != 0 {
		t.Error("it waits for a service that does not exist")
	}
	c.want("up", "shop: db seed tests")
	if c.want("up --no-deps tests", "shop: db seed tests"); dependencies() != 1 {
		t.Error("it has lost a dependency that runs, and so restarts")
	}
	c.want("down", "shop: (db) (seed) (tests)")
	if c.want("up --no-deps tests", "shop: (db) (seed) tests"); dependencies() != 0 {
		t.Error("it waits for a stopped service")
	}
}

func TestRunRefusesAVariableThatNeedsTheImagesValueAgain(t *testing.T) {
	const file = `name: shop
x-any: &any {image: "${APP_IMAGE}", entrypoint: [run], command: [it]}
services:
  db: {<<: *any, restart: always, pre_stop: [{command: flush, environment: {KEY: a}}]}
  tests: {<<: *any, expose: [80], environment: [NOT_SET_ANYWHERE], depends_on: [db]}
`
	c := newCluster(t, map[string]string{"compose.yaml": file})
	c.want("up", "shop: db tests")
	c.write(map[string]string{"compose.yaml": strings.Replace(file, "NOT_SET_ANYWHERE", "", 1)})
	if c.command("run tests -- true", "tests differs from the last \"up\" in these settings: environment") != "" {
		t.Error("the command has run without the image's value")
	}
}

func TestUpStartsAServerAgainThatHasExited(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": strings.Replace(jobsFile, "depends_on: [db]", "expose: [80]", 1)})
	c.want("up", "shop: db seed tests")
	c.edit(setState("seed", steading.ServiceCompleted))
	c.edit(setState("tests", steading.ServiceCompleted))
	c.wantExit("up", 0)
	if got := c.restarted(); got != "tests" {
		t.Errorf("up has started %q again, want only the service with a port", got)
	}
}

func TestUpLeavesTheServicesOfOtherFiles(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": jobsFile, "debug.yaml": "services: {debugger: {image: x, restart: always}}"})
	const both = "up -f compose.yaml -f debug.yaml"
	c.want(both, "shop: db debugger seed tests")
	c.want("up", "shop: db debugger seed tests", "Leaving debugger unchanged")
	c.want("stop -f compose.yaml", "shop: (db) debugger (seed) (tests)", "discards the files")
	c.want("up --remove-orphans", "shop: db seed tests", "This removes debugger")
	c.want(both, "shop: db debugger seed tests")
	c.write(map[string]string{"debug.yaml": "services: {}"})
	c.want(both, "shop: db seed tests", "This removes debugger")
}

func TestRecreatingReportsTheDependencyThatFails(t *testing.T) {
	c := newCluster(t, map[string]string{
		"compose.yaml": strings.Replace(jobsFile, "restart: always", "restart: always, depends_on: {seed: {condition: service_completed_successfully}}", 1),
	})
	c.want("up", "shop: db seed tests")
	c.exits["seed"] = 3
	c.unready = "db"
	c.wantExit("up --force-recreate --timeout 1m", 1, "service seed:", "exit code 3")
}

func TestNoDepsDoesNotWaitForAFailedJob(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": strings.Replace(jobsFile, "[db]", "{seed: {condition: service_completed_successfully}}", 1)})
	c.want("up", "shop: db seed tests")
	c.edit(setState("seed", steading.ServiceFailed))
	c.wantExit("up --no-deps tests", 0)
	if awaited := c.shop().Spec.Services[2].DependsOn; len(awaited) > 0 {
		t.Errorf("it waits for %v", awaited)
	}
}

func TestNoDepsNeedsTheServiceWhoseNetworkOrVolumesAreShared(t *testing.T) {
	for key, what := range map[string]string{"network_mode: 'service:db'": "network", "volumes_from: ['db:ro']": "volumes"} {
		c := newCluster(t, map[string]string{"compose.yaml": strings.Replace(jobsFile, "depends_on: [db]", key, 1)})
		c.want("up", "shop: db seed tests")
		c.wantExit("up --no-deps tests", 0)
		c.want("stop db", "shop: (db) seed tests")
		c.wantExit("up --no-deps tests", 1, "tests shares the "+what+" of db, which is not running")
		c.wantExit("up --no-deps tests db", 0)
	}
}

func TestRmRemovesContainersOnlyWithStop(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.want("rm -f", "shop: db seed tests", "pass --stop")
	c.wantExit("rm shop cache", 1, "cache")
	c.want("rm -sf tests", "shop: db seed (tests)")
	c.want("up", "shop: db seed tests")
	c.want("rm --stop --force", "shop: (db) (seed) (tests)")
}

func TestWaitTimeoutLimitsTheWaitForTheServices(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.unready = "db"
	c.wantExit("up --force-recreate --wait --wait-timeout 1 db", 1, "1s")
	c.wantExit("up --wait-timeout 90s", 1, "write a number of seconds")
}

func TestAnAttachedUpNeverReturnsTheExitCodeOfThePreviousVersion(t *testing.T) {
	c := newJobsCluster(t)
	c.want("up", "shop: db seed tests")
	c.exits["tests"] = 0
	c.edit(func(e *steading.Environment) {
		e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionFalse, Reason: steading.ReasonRolledBack})
	})
	c.wantExit("up --exit-code-from tests", 1, "was rolled back")
}

func TestAnAttachedUpPrintsTheLogOfAContainerThatWasReplacedAtOnce(t *testing.T) {
	c := newJobsCluster(t)
	c.exits["tests"] = 3
	c.lagging = "tests"
	c.wantExit("up --exit-code-from tests", 3, "tests | output of tests")
}

func TestShellCompletionOffersTheProjectsServices(t *testing.T) {
	c := newJobsCluster(t)
	c.write(map[string]string{"other.yaml": "services: {second: {image: app, env_file: missing.env}}"})
	for line, want := range map[string]string{"exec se": "seed\n", "run -f other.yaml se": "second\n"} {
		if out, _ := plugintest.Execute(t.Context(), t, "__complete --server "+c.server.URL+" "+line); !strings.HasPrefix(out, want) {
			t.Errorf("%s: want %q first in:\n%s", line, want, out)
		}
	}
}
