package supervisor

import (
	"cmp"
	"io"
	"syscall"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// healthDefault is Docker's default interval and timeout for health checks.
const healthDefault = 30 * time.Second

func (s *supervisor) checkHealth() {
	for check := s.workload.Spec.Health; check != nil && s.running(); {
		healthy := s.passes(check)
		s.report(func(status *store.Status) { status.Healthy = healthy && status.Phase == store.Running })
		time.Sleep(cmp.Or(check.Interval, healthDefault))
	}
}

func (s *supervisor) passes(check *engine.HealthCheck) bool {
	p, err := s.spawn(wire.Command{Args: check.Command})
	if err != nil {
		return false
	}
	_ = p.stdin.Close()
	defer time.AfterFunc(cmp.Or(check.Timeout, healthDefault), func() { _ = syscall.Kill(-p.cmd.Process.Pid, syscall.SIGKILL) }).Stop()
	return p.wait(io.Discard, io.Discard) == 0
}
