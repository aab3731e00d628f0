package toolchain

import (
	"fmt"
	"strings"
	"sync"
	"time"
)

// A long step reports its progress after firstReport, and then at doubling intervals up to maxReportInterval, so that its lines do not
// drown out other output.
const firstReport, maxReportInterval = 10 * time.Second, 40 * time.Second

func (c *Cache) logf(name, format string, args ...any) {
	if c.options.Progress == nil {
		return
	}
	c.saying.Lock()
	defer c.saying.Unlock()
	c.options.Progress(name + ": " + fmt.Sprintf(format, args...))
}

// logRemaining reports that a project's tools are ready, and lists the projects that are still pending.
func (c *Cache) logRemaining(name string, left []string) {
	if len(left) == 0 {
		c.logf(name, "ready")
		return
	}
	c.logf(name, "ready; %d left: %s", len(left), strings.Join(left, ", "))
}

// report prints a step's state at intervals until stop is called.
func (c *Cache) report(name string, state func() string) (stop func()) {
	done := make(chan struct{})
	var reporter sync.WaitGroup
	reporter.Go(func() {
		for wait := firstReport; ; wait = min(2*wait, maxReportInterval) {
			select {
			case <-done:
				return
			case <-time.After(wait):
				c.logf(name, "%s", state())
			}
		}
	})
	return func() { close(done); reporter.Wait() }
}

func since(began time.Time) time.Duration { return time.Since(began).Round(time.Second) }
