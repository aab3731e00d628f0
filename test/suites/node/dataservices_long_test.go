//go:build node && long

package node

import (
	"context"
	_ "embed"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/databases"
)

//go:embed testdata/records.py
var recordsScript string

// dataServicesStack has a database for each way in which a backup can save one. undumped is a Redis as v0.9.0 translated it, and cache would
// restart empty.
const dataServicesStack = `name: shop
services:
  mongo:
    image: MONGO_IMAGE
    init: true
    command: [--wiredTigerCacheSizeGB, "0.25", --quiet]
    volumes: ["mongo:/data/db"]
  rabbitmq:
    image: RABBITMQ_IMAGE
    init: true
    volumes: ["rabbitmq:/var/lib/rabbitmq"]
  mariadb:
    image: MARIADB_IMAGE
    command: [--port=3307]
    expose: [3307]
    environment: {MARIADB_ROOT_PASSWORD: maria-pw}
    healthcheck: {test: [CMD, mariadb, -h127.0.0.1, -P3307, -pmaria-pw, -e, SELECT 1], retries: 20}
    volumes: ["mariadb:/var/lib/mysql"]
  redis:
    image: REDIS_IMAGE
    init: true
    command: redis-server --requirepass ${PASSWORD}
    volumes: ["redis:/data"]
  undumped:
    image: REDIS_IMAGE
    init: true
    command: redis-server --requirepass ${PASSWORD}
    environment: {REDIS_PASSWORD: "${PASSWORD}"}
    volumes: ["undumped:/data"]
    x-steading: {stores: []}
  cache:
    image: REDIS_IMAGE
    command: redis-server --requirepass ${PASSWORD} --save ""
  writer:
    image: PYTHON_IMAGE
    init: true
    stop_grace_period: 1s
    command: [python3, /records.py, write]
    configs: [{source: records, target: /records.py}]
configs: {records: {file: records.py}}
volumes: {mongo: {}, rabbitmq: {}, mariadb: {}, redis: {}, undumped: {}}
`

// A recordedStack is the checkout of dataServicesStack. In the environment main, its writer adds numbered records to every service.
type recordedStack struct{ syncedProject }

// TestCopiesOfDatabases clones and refreshes a stack with MongoDB, RabbitMQ, MariaDB and Redis while it is being written to.
func TestCopiesOfDatabases(t *testing.T) {
	beginLong(t)
	registry := suite.Registry.Host()
	stack := strings.NewReplacer(
		"MONGO_IMAGE", databases.PushMongo(t, registry), "RABBITMQ_IMAGE", databases.PushRabbitMQ(t, registry), "MARIADB_IMAGE", databases.PushMariaDB(t, registry),
		"REDIS_IMAGE", databases.PushRedis(t, registry), "PYTHON_IMAGE", databases.PushPythonClients(t, registry),
	).Replace(dataServicesStack)
	s := recordedStack{newSyncedProject(t, "records")}
	s.write(map[string]string{"compose.yaml": stack, "records.py": recordsScript, ".env": "PASSWORD=redis-pw\n"})
	s.run("up main --no-sync --cpu 2 --memory 4Gi", "backups have no dump of cache")

	t.Log("A clone has every record that was acknowledged before its backup.")
	acknowledged := s.awaitRecords(20)
	s.owner.Want(t, "clone main copy", 0, "Restarted instead of frozen: service undumped", "recent keys of cache may be missing")
	s.wantRecords("copy", acknowledged, "cache")

	t.Log("A service gets a recipe without a restart.")
	s.run("up copy --no-sync") // The first up gives the clone a Secret of its own, which restarts the services that use it.
	s.write(map[string]string{"compose.yaml": strings.Replace(stack, "    x-steading: {stores: []}\n", "", 1)})
	process := s.redisProcess("copy", "undumped")
	s.run("up copy --no-sync")
	if now := s.redisProcess("copy", "undumped"); now != process {
		t.Errorf("the server was restarted: it had %s, and now has %s", process, now)
	}

	t.Log("A refresh has the later records too, and loads files into the service that now has a recipe.")
	acknowledged = s.awaitRecords(s.awaitRecords(0) + 20)
	s.owner.Want(t, "backup main", 0, "Not included: recent keys of cache")
	if out := s.owner.Want(t, "restore copy --data-from main", 0); strings.Contains(out, "is not restored") || strings.Contains(out, "does not work") {
		t.Error("the refresh reports missing data")
	}
	s.wantRecords("copy", acknowledged, "cache")

	t.Log("The backups have not cost the original any record.")
	s.wantRecords("main", s.awaitRecords(acknowledged+1), "")
}

// awaitRecords waits until all services of main have acknowledged at least this many records, and returns their number.
func (s recordedStack) awaitRecords(least int) (n int) {
	s.t.Helper()
	harness.Eventually(s.t, "the writer's records", func(ctx context.Context) error {
		out, err := s.owner.Command(ctx, "exec", "main", "writer", "--", "cat", "/tmp/acknowledged").Output()
		if err != nil {
			return err
		}
		n, err = strconv.Atoi(string(out))
		if err != nil || n < least {
			return fmt.Errorf("%q records are acknowledged", out)
		}
		return nil
	})
	return n
}

// wantRecords expects that each service of an environment has the records from 1 to least. except may name one service that does not.
func (s recordedStack) wantRecords(environment string, least int, except string) {
	s.t.Helper()
	var out []byte
	harness.Eventually(s.t, "the records of "+environment, func(ctx context.Context) (err error) {
		out, err = s.owner.Command(ctx, "exec", environment, "writer", "--", "python3", "/records.py", "count").Output()
		return err
	})
	words := strings.Fields(string(out))
	s.t.Logf("%d records were acknowledged, and %s has %v", least, environment, words)
	if len(words) != 12 {
		s.t.Fatalf("want the counts of six services, have %q", out)
	}
	for ; len(words) > 0; words = words[2:] {
		if n, _ := strconv.Atoi(words[1]); n < least && words[0] != except {
			s.t.Errorf("%s of %s has only the first %s of %d records", words[0], environment, words[1], least)
		}
	}
}

// redisProcess returns the ID that a Redis server generates at each start.
func (s recordedStack) redisProcess(environment, service string) string {
	s.t.Helper()
	return s.owner.Run(s.t, "exec", environment, service, "--", "sh", "-c", "REDISCLI_AUTH=redis-pw redis-cli info server | grep run_id")
}
