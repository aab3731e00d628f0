// Package fullvolumes fills the volumes of a stack at seeded moments of a start, a sync, a backup and a restore. It then follows the advice
// that the plugin prints, and expects every acknowledged record to be there. It needs a real node whose volumes can grow.
package fullvolumes

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/fakes/githost"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/databases"
)

const (
	environment = "shop"
	// recoveryTimeout limits the time from a fill until the environment works again.
	recoveryTimeout = 10 * time.Minute
)

// A Platform is where the scenario runs.
type Platform struct {
	Admin client.Client
	// Owner owns Tenant, whose default class has block volumes.
	Owner  harness.PluginUser
	Tenant string
	// Registry is the host of the node's registry, and KubeletDir is a path of this machine to the kubelet's directory with its mounts.
	Registry, KubeletDir string
}

// An operation is a command during which the volumes are filled.
type operation struct {
	command string
	// window is about how long the command takes.
	window  time.Duration
	prepare func(*stack)
}

var operations = []operation{
	{command: "start " + environment, window: 10 * time.Second, prepare: func(s *stack) { s.must("stop " + environment) }},
	{command: "sync", window: time.Second, prepare: (*stack).editProject},
	{command: "backup " + environment, window: 20 * time.Second, prepare: func(*stack) {}},
	{command: "restore " + environment + " --from good", window: time.Minute, prepare: func(s *stack) { s.must("backup " + environment + " --name good") }},
}

// Run runs each operation once, in an order and with delays that the seed selects.
func Run(t *testing.T, p Platform, seed uint64) {
	random := rand.New(rand.NewPCG(seed, 0)) //nolint:gosec // The sequence must be repeatable.
	s := newStack(t, p)
	for _, i := range random.Perm(len(operations)) {
		op := operations[i]
		s.addRecords(true)
		op.prepare(s)
		output, succeeded := s.fillDuring(op, random)
		if !strings.HasPrefix(op.command, "restore") { // A repeated restore would rightly remove these records.
			s.addRecords(false)
		}
		s.recover(op, output, succeeded)
		s.wantRecords()
		for _, v := range s.volumes {
			s.check(v.removeFiller(t.Context()))
		}
	}
	s.must("stop " + environment)
	s.must("start " + environment)
	s.wantRecords()
}

// A stack is a checkout and its environment.
type stack struct {
	Platform
	t        *testing.T
	dir      string
	template string
	volumes  []*volume
	records  records
}

const composeFile = `name: shop
x-steading: {size: SIZE_OF_` + names.ProjectVolume + `}
services:
  app: {image: "%s/local/busybox:1", init: true, command: [sleep, infinity], volumes: [".:/app"]}
  db:
    image: "%s"
    environment: {POSTGRES_USER: app, POSTGRES_DB: app, POSTGRES_PASSWORD: secret, PGDATA: /var/lib/postgresql/data/pgdata}
    volumes: ["rows:/var/lib/postgresql/data"]
    tmpfs: [/var/run/postgresql]
    healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1], interval: 10s, retries: 30}
  cache: {image: "%s", command: redis-server --protected-mode no, volumes: ["keys:/data"]}
volumes:
  rows: {x-steading: {size: SIZE_OF_rows}}
  keys: {x-steading: {size: SIZE_OF_keys}}
`

func newStack(t *testing.T, p Platform) *stack {
	s := &stack{Platform: p, t: t, dir: t.TempDir()}
	s.template = fmt.Sprintf(composeFile, p.Registry, databases.PushPostgres(t, p.Registry), databases.PushRedis(t, p.Registry))
	for _, name := range []string{names.ProjectVolume, "rows", "keys"} {
		s.volumes = append(s.volumes, &volume{Platform: p, name: name, size: 512 << 20})
	}
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	githost.Git(t, s.dir, "init", "--quiet")
	s.writeComposeFile()
	s.must("up --cpu 1 --memory 1Gi --storage 20Gi")
	s.createTables()
	return s
}

func (s *stack) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *stack) write(name, content string) {
	s.t.Helper()
	s.check(os.WriteFile(filepath.Join(s.dir, name), []byte(content), 0o600))
}

// try runs a command of the plugin in the checkout, and reports whether it has succeeded.
func (s *stack) try(line string) (string, bool) {
	ctx, cancel := context.WithTimeout(s.t.Context(), recoveryTimeout)
	defer cancel()
	cmd := s.Owner.Command(ctx, strings.Fields(line)...)
	cmd.Dir = s.dir
	output, err := cmd.CombinedOutput()
	s.t.Logf("$ kubectl steading %s\n%s", line, output)
	return string(output), err == nil
}

func (s *stack) must(line string) {
	s.t.Helper()
	if _, ok := s.try(line); !ok {
		s.t.Fatalf("%s has failed", line)
	}
}

// fillDuring runs an operation, and fills each volume after a random delay, or as soon after that as the volume is mounted.
func (s *stack) fillDuring(op operation, random *rand.Rand) (output string, succeeded bool) {
	ctx := s.t.Context()
	running, finish := context.WithCancel(ctx)
	var filling sync.WaitGroup
	for _, v := range s.volumes {
		delay := time.Duration(random.Int64N(int64(op.window)))
		filling.Go(func() {
			select {
			case <-running.Done():
			case <-time.After(delay):
			}
			filled, err := v.fill(ctx)
			for ; !filled && err == nil && running.Err() == nil; time.Sleep(100 * time.Millisecond) {
				filled, err = v.fill(ctx)
			}
			s.t.Logf("volume %s is filled after at least %s: %t", v.name, delay.Round(time.Millisecond), filled)
			if err != nil {
				s.t.Errorf("cannot fill volume %s: %v", v.name, err)
			}
		})
	}
	output, succeeded = s.try(op.command)
	finish()
	filling.Wait()
	return output, succeeded
}
