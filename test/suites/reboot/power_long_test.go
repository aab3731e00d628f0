//go:build node && long

package reboot

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"
)

var seed = flag.Uint64("seed", 0, "selects the moments of the power failures; 0 chooses a new seed")

const tenant = `kubectl apply -f - <<EOF
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata: {name: outage, namespace: steading-system}
spec: {owners: [{kind: User, name: olga}]}
EOF
kubectl wait -n steading-system tenants.steading.dev/outage --for condition=Ready --timeout 5m`

// deploy deploys a stack whose task writes the file task-%[1]d, and whose server has the version %[2]d. Neither flushes its files.
const deploy = `echo %[2]d >config/version
cat >compose.yaml <<EOF
services:
  setup:
    image: $STEADING_REGISTRY/local/busybox:1
    command: [sh, -ec, "echo %[1]d >/data/task-%[1]d"]
    volumes: ["data:/data"]
  web:
    image: $STEADING_REGISTRY/local/busybox:1
    init: true
    command: [sleep, 1d]
    environment: {VERSION: "%[2]d"}
    depends_on: {setup: {condition: service_completed_successfully}}
    volumes: ["data:/data", "./config:/config:ro"]
volumes: {data: {}}
EOF
kubectl steading up -n tenant-outage --cpu 500m --memory 512Mi --storage 10Gi --timeout 7m`

const (
	inWeb = "kubectl steading exec outage/shop web -- "
	// settled succeeds if no backup or restore is unfinished.
	settled = `kubectl get tenantexports,tenantrestores -n tenant-outage --no-headers -o custom-columns=:.status.phase | awk '!/^(Complete|Failed)$/ {exit 1}'`
)

// A shop is the user's environment, with everything that the platform has acknowledged.
type shop struct {
	*machine
	task, version int
	// tasks lists the completed runs of the task, and backups the completed backups.
	tasks   []int
	backups []string
	// orders is the number of records that the user has written, both to the volume and to etcd.
	orders int
}

// An operation returns a command, and a function to call if the command succeeds.
type operation func(*testing.T) (command string, acknowledge func())

func TestAPowerFailureLosesNothingThatWasAcknowledged(t *testing.T) {
	if *seed == 0 {
		*seed = rand.Uint64()
	}
	t.Logf("to repeat this run, pass -seed=%d", *seed)
	random := rand.New(rand.NewPCG(*seed, 0))
	s := &shop{machine: newMachine(t)}
	s.up(t)
	s.types(t, tenant+"\nmkdir config")
	s.complete(t, s.runTask)

	for _, round := range []struct {
		name string
		do   operation
	}{{"upgrade", s.upgrade}, {"backup", s.backUp}, {"restore", s.restore}, {"task", s.runTask}} {
		moment := random.Float64() * 1.25 // In a fifth of the rounds, the power fails right after the operation.
		if !t.Run(round.name, func(t *testing.T) { s.interrupt(t, round.do, moment) }) {
			return
		}
	}
	t.Run("etcd", s.restoreEtcd)
	t.Run("disk", s.loseDisk)
}

// complete runs an operation without a failure, and returns its duration.
func (s *shop) complete(t *testing.T, do operation) time.Duration {
	t.Helper()
	command, acknowledge := do(t)
	began := time.Now()
	s.types(t, command)
	acknowledge()
	return time.Since(began)
}

// interrupt runs an operation twice, and cuts the power during the second run, at the given share of the first run's duration.
func (s *shop) interrupt(t *testing.T, do operation, moment float64) {
	s.order(t)
	delay := time.Duration(moment * float64(s.complete(t, do)))
	command, acknowledge := do(t)
	ctx, cancel := context.WithTimeout(t.Context(), delay)
	defer cancel()
	_, err := s.try(ctx, command)
	if ctx.Err() == nil {
		must(t, err)
		acknowledge()
	}
	s.cutPower(t)
	t.Logf("the power failed within %s; the operation had finished: %t", delay, err == nil)
	if out := s.up(t); strings.Contains(out, "Warning: cannot start platform") {
		t.Fatal("the state was damaged")
	}
	s.wantEverything(t)
}

// order writes a record to the volume as a database does, and another one to etcd.
func (s *shop) order(t *testing.T) {
	t.Helper()
	s.orders++
	s.types(t, fmt.Sprintf(inWeb+"sh -ec 'echo %d >/data/order-%[1]d; sync /data/order-%[1]d /data'\nkubectl create configmap order-%[1]d", s.orders))
}

func (s *shop) upgrade(*testing.T) (string, func()) {
	s.version++
	return fmt.Sprintf(deploy, s.task, s.version), func() {}
}

func (s *shop) runTask(*testing.T) (string, func()) {
	s.task++
	return fmt.Sprintf(deploy, s.task, s.version), func() { s.tasks = append(s.tasks, s.task) }
}

func (s *shop) backUp(*testing.T) (string, func()) {
	name := fmt.Sprintf("backup-%x", rand.Uint32())
	return "kubectl steading backup outage/shop --name " + name, func() { s.backups = append(s.backups, name) }
}

// restore backs up everything that is acknowledged, adds a file, and returns the command that removes the file again.
func (s *shop) restore(t *testing.T) (string, func()) {
	t.Helper()
	s.complete(t, s.backUp)
	s.await(t, inWeb+"sh -ec 'touch /data/mistake; sync /data'", "")
	return "kubectl steading restore outage/shop --from " + s.backups[len(s.backups)-1], func() {}
}

// wantEverything expects the interrupted operation to finish, every acknowledged record to exist, and every complete backup to verify.
func (s *shop) wantEverything(t *testing.T) {
	t.Helper()
	s.await(t, settled, "")
	restores := s.types(t, "kubectl get tenantrestores -n tenant-outage -o custom-columns=:.metadata.name,:.status.phase")
	if strings.Contains(restores, "Failed") {
		t.Fatalf("a restore has failed:\n%s", restores)
	}
	// The task does not run again if it is recorded as completed, and neither is a recorded file sent again.
	s.types(t, fmt.Sprintf(deploy, s.task, s.version))
	checks := []string{fmt.Sprintf("grep -x %d /config/version; test $VERSION = %[1]d", s.version)}
	for _, task := range append(s.tasks, s.task) {
		checks = append(checks, fmt.Sprintf("grep -x %d /data/task-%[1]d", task))
	}
	for order := 1; order <= s.orders; order++ {
		checks = append(checks, fmt.Sprintf("grep -x %d /data/order-%[1]d", order))
		s.types(t, fmt.Sprintf("kubectl get configmap order-%d", order))
	}
	if strings.Count(restores, "Complete") == 2 { // The interrupted restore had been requested.
		checks = append(checks, "test ! -e /data/mistake")
	}
	s.await(t, inWeb+"true", "")
	s.types(t, inWeb+"sh -exc '"+strings.Join(checks, "; ")+"'")
	complete := s.types(t, `kubectl get tenantexports -n tenant-outage -o jsonpath='{.items[?(@.status.phase=="Complete")].metadata.name}'`)
	for _, name := range s.backups {
		if !strings.Contains(complete, name) {
			t.Errorf("the backup %s is not among the complete ones: %s", name, complete)
		}
	}
	for name := range strings.FieldsSeq(complete) {
		directory, _, _ := strings.Cut(name, ".") // The TenantExport of a safety copy has a suffix.
		s.await(t, "kubectl steading bundles verify outage/"+directory, "")
	}
}
