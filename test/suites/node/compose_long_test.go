//go:build node && long

package node

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	"github.com/steading-dev/steading/internal/podselect"
	"github.com/steading-dev/steading/test/harness"
)

func TestComposeCommands(t *testing.T) { //nolint:tparallel // Other tests change the settings, or kill processes.
	beginLong(t)
	sideBySide(t, map[string]func(*testing.T){
		"rollback": aRollbackRunsNoTask, "data": aTaskFollowsItsDatabase, "names": aProxyFollowsItsApp, "run": runEntersWhatDoesNotRun,
		"readme": commandsOfAReadmeWork, "large": aLargeStackIsDeployed, "timeout": downHasItsOwnTimeout, "result": aTaskKeepsItsResult,
		"task": aTaskStaysFinished,
	})
}

func aRollbackRunsNoTask(t *testing.T) {
	const services = `
  db: {<<: *idle, volumes: ["data:/data"]}
  migrate: {<<: *idle, volumes: ["data:/data"], command: [sh, -c, 'echo %s >>/data/schema']}
  flyway: {<<: *idle, volumes: ["data:/data"], command: [sh, -c, 'echo %[1]s >>/data/rows']}
  app: {<<: *idle, command: [sh, -c, '%s'], depends_on: {migrate: {condition: service_completed_successfully}}}`
	p := newComposeUser(t, "daybreak")
	p.up(fmt.Sprintf(services, "v1", "sleep 9999"), 0)
	p.up(fmt.Sprintf(services, "v2", "exit 1"), 1, "A rollback does not run tasks")
	p.shows("because the change was rolled back", false, "logs", "shop", "migrate")
	p.shows("because the change was rolled back", false, "logs", "shop", "flyway")
	p.shows("app Running", false, "ps", "shop")
	p.Want(t, "restart shop db", 1, "was rolled back", "fix the spec first")
	p.up(fmt.Sprintf(services, "v2", "sleep 9998"), 0)
	p.says("db", "cat /data/schema /data/rows", "v1 v2 v1 v2")
	p.down()
}

func aTaskFollowsItsDatabase(t *testing.T) {
	const services = `
  db:
    <<: *idle
    %s
    command: [sh, -c, 'mkdir -p /w/cgi-bin; printf "#!/bin/sh\necho run >>/db/runs; echo; echo done\n" >/w/cgi-bin/a; chmod +x /w/cgi-bin/a; exec httpd -f -p 5000 -h /w']
    healthcheck: {test: [CMD, test, -x, /w/cgi-bin/a]}
  migrate: {<<: *idle, depends_on: [db], command: [sh, -c, 'until timeout 30 wget -qO- http://db:5000/cgi-bin/a; do sleep 1; done']}
  app: {<<: *idle, depends_on: {migrate: {condition: service_completed_successfully}}}`
	p := newComposeUser(t, "daydata")
	for _, place := range []string{"tmpfs: [/db]", `volumes: ["data:/db"]`, `volumes: ["new:/db"]`} {
		p.up(fmt.Sprintf(services, place), 0)
		p.says("db", "cat /db/runs", "run")
		p.Want(t, "restart shop db", 0)
		p.says("db", "cat /db/runs", "run")
		p.Want(t, "restart shop", 0)
		p.says("db", "cat /db/runs", "run")
	}
	p.Want(t, "restart shop migrate", 0)
	p.says("db", "cat /db/runs", "run run")
	p.down()
}

func aTaskKeepsItsResult(t *testing.T) {
	p := newComposeUser(t, "dayresult")
	p.up(`  job: {<<: *idle, command: [echo, migrated], restart: on-failure}`, 0)
	idlesAfter := func(restarts int32) {
		harness.Eventually(t, "the completed task idles", func(ctx context.Context) error {
			pods := &corev1.PodList{}
			err := suite.Admin.List(ctx, pods, client.InNamespace(names.EnvironmentNamespace("dayresult", "shop")), client.MatchingLabels{names.LabelService: "job"})
			if err != nil || len(pods.Items) != 1 {
				return fmt.Errorf("found %d pods: %w", len(pods.Items), err)
			}
			c, state := podselect.Status(&pods.Items[0], names.ServiceContainer), podstate.Judge(&pods.Items[0]).State
			if c.State.Running == nil || c.RestartCount < restarts || state != podstate.Completed {
				return fmt.Errorf("the pod is %s after %d restarts", state, c.RestartCount)
			}
			return nil
		})
	}
	idlesAfter(1)
	p.Try(t, "exec", "shop", "job", "--", "sh", "-c", "kill 1") // The container's exit may kill the shell.
	idlesAfter(2)
	p.shows("job Completed", false, "ps", "shop")
	p.shows("migrated", true, "logs", "shop", "job")
	p.down()
}

func aProxyFollowsItsApp(t *testing.T) {
	const services = `
  app: {<<: *idle, command: [sh, -c, 'mkdir -p /w; echo %s >/w/index.html; exec httpd -f -p 8000 -h /w']}
  proxy:
    <<: *idle
    depends_on: [app]
    command: [sh, -c, 'timeout 2 wget -O /dev/null http://app:8000 2>&1 | sed -n "s/.*(\(.*\))/\1/p" >/upstream; sleep 9999']`
	const ask = "timeout 5 wget -qO- http://$(cat /upstream)"
	p := newComposeUser(t, "daynames")
	p.up(fmt.Sprintf(services, "one"), 0)
	p.says("proxy", ask, "one")
	p.up(fmt.Sprintf(services, "two"), 0, "proxy restarts too")
	p.says("proxy", ask, "two")
	p.Want(t, "restart shop app", 0, "proxy restarts too")
	p.says("proxy", ask, "two")
	p.Want(t, "restart shop", 0) // A stop does not count as the services exiting.
	p.says("proxy", ask, "two")
	app := []client.DeleteAllOfOption{client.InNamespace(names.EnvironmentNamespace("daynames", "shop")), client.MatchingLabels{names.LabelService: "app"}}
	p.says("proxy", "touch /old", "")
	if err := suite.Admin.DeleteAllOf(t.Context(), &corev1.Pod{}, app...); err != nil {
		t.Fatal(err)
	}
	p.says("proxy", "test ! -e /old && "+ask, "two")
	p.down()
}

func runEntersWhatDoesNotRun(t *testing.T) {
	const services = `
  migrate: {<<: *idle, volumes: ["data:/data"], entrypoint: [env, BEHIND=entrypoint], command: [sh, -c, 'echo run >>/data/runs']}
  app: {<<: *idle, volumes: ["data:/data"], ports: [80], command: [sh, -c, 'test -e /data/mended && sleep 9999']}`
	p := newComposeUser(t, "dayrun")
	p.up(services, 1, "keeps crashing")
	p.Want(t, "run shop app -w /data -- touch mended", 0, "a new pod is created")
	p.shows("app Running", false, "ps", "shop")
	p.Want(t, "run --rm shop migrate -e A=b -- env", 0, "BEHIND=entrypoint", "A=b")
	if out, code := p.Try(t, "run", "shop", "migrate", "--", "sh", "-c", "exit 7"); code != 7 {
		t.Errorf("exit code %d: %s", code, out)
	}
	p.shows("migrate Completed", false, "ps", "shop")
	p.up(services, 0, "unchanged")
	p.Want(t, "run shop app -- cat /data/runs", 0, "run")
	p.says("app", "cat /data/runs", "run")
	p.down()
}
