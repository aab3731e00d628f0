package compose

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func database(t *testing.T, keys string) (*Stack, steading.Service) {
	t.Helper()
	s := translate(t, files{
		".env": "PW=hunter22", "redis.conf": "requirepass hunter22\nport 6380\n",
		"compose.yaml": "services: {db: {" + keys + "}}\nvolumes: {data: {}}",
	})
	s.want(t, Kept)
	return s, s.Spec.Services[len(s.Spec.Services)-1]
}

const (
	mysqlKeys = `image: "mysql:8.4", environment: {MYSQL_ROOT_PASSWORD: a}, volumes: ["data:/var/lib/mysql"], `
	redisKeys = `image: "redis:7", volumes: ["data:/data"], `
)

func TestARecipeGetsTheServersPort(t *testing.T) {
	for keys, want := range map[string]string{
		mysqlKeys + "command: [--require-secure-transport=ON]":                                       "",
		mysqlKeys + "command: [--port=3306]":                                                         "",
		mysqlKeys + `command: [-P, "3307"]`:                                                          "3307",
		`image: redis, command: /redis.conf, volumes: ["data:/data", "./redis.conf:/redis.conf:ro"]`: "6380",
	} {
		if s, db := database(t, keys); len(db.Stores) != 1 || db.Stores[0].Options["port"] != want {
			t.Errorf("%s gives the stores %+v, want the port %q: %+v", keys, db.Stores, want, s.Dumps)
		}
	}
}

func TestADatabaseWithoutARecipeHasAReason(t *testing.T) {
	for keys, want := range map[string]string{
		`image: "postgres:12"`:                                                              "version 13 or later",
		`image: postgres`:                                                                   "no volume of its own in /var/lib/postgresql",
		`image: timescale/timescaledb`:                                                      "no recipe is known",
		`image: mysql, volumes: ["data:/var/lib/mysql"]`:                                    "MYSQL_ROOT_PASSWORD is not set",
		mysqlKeys + `command: [sh, -c, "mysqld --port $$PORT"]`:                             "port is not known",
		redisKeys + "command: redis-server /etc/redis.conf":                                 "its configuration file cannot be read",
		redisKeys + "command: --aclfile /a":                                                 "access control lists",
		redisKeys + "command: --replicaof primary 6379":                                     "replica",
		redisKeys + `command: [sh, -c, "redis-server --requirepass $$(cat /a)"]`:            "does not show its password",
		redisKeys + "command: --requirepass a, environment: {REDIS_PASSWORD: b}":            "differs from its variable",
		`image: postgres, command: [psql, -h, db]`:                                          "",
		redisKeys + "command: --aclfile /a, x-steading: {stores: []}":                       "",
		redisKeys + `command: [sh, -c, "if a; then redis-server; else redis-server -; fi"]`: "its command cannot be read",
	} {
		s, db := database(t, keys)
		if got := s.Dumps["db"].Obstacle; len(db.Stores) > 0 || (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s gives the stores %+v and the reason %q, want %q", keys, db.Stores, got, want)
		}
	}
}

func TestTheRecipeGetsThePasswordWithoutDisclosingIt(t *testing.T) {
	for keys, want := range map[string]struct {
		key string
	}{
		redisKeys + "command: redis-server --requirepass hunter22":                                   {},
		redisKeys + "command: 'redis-server --requirepass ${PW}'":                                    {key: "env.db.COMPOSE_COMMAND_2"},
		redisKeys + `command: [sh, -c, "redis-server --requirepass ${PW}"]`:                          {key: "env.db.REDIS_PASSWORD"},
		redisKeys + `command: [sh, -c, "redis-server --requirepass $$A"], environment: {A: "${PW}"}`: {key: "env.db.A"},
		redisKeys + `command: "--requirepass ${PW}", environment: {REDIS_PASSWORD: "${PW}"}`:         {key: "env.db.REDIS_PASSWORD"},
		`image: redis, command: /redis.conf, volumes: ["data:/data", "./redis.conf:/redis.conf:ro"]`: {key: "env.db.REDIS_PASSWORD"},
	} {
		s, db := database(t, keys)
		i := slices.IndexFunc(db.Env, func(v steading.ServiceVariable) bool { return v.Name == passwordVariable })
		if i < 0 || len(db.Stores) != 1 {
			t.Fatalf("%s gives %s and %+v", keys, asJSON(t, db), s.Dumps)
		}
		password := db.Env[i].Value
		if want.key != "" {
			password = string(s.Secret[want.key])
		}
		if password != "hunter22" || want.key != "" && (db.Env[i].From.Key != want.key || strings.Contains(asJSON(t, db), "hunter22")) {
			t.Errorf("%s gives the password %q in %s", keys, password, asJSON(t, db))
		}
	}
}

func TestTheRecipeGetsAGeneratedPassword(t *testing.T) {
	for _, command := range []string{`"--requirepass ${STEADING_SECRET_A}"`, `[sh, -c, "redis-server --requirepass ${STEADING_SECRET_A}"]`} {
		_, db := database(t, redisKeys+"command: "+command)
		if diff := cmp.Diff([]steading.ServiceVariable{{Name: passwordVariable, Value: "$(STEADING_SECRET_A)"}}, db.Env); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", command, diff)
		}
	}
}
