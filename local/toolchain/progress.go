package toolchain

import (
	"fmt"
	"strings"
	"sync"
	"time"
)

// reportInterval is the time between two progress lines of a step.
const reportInterval = 10 * time.Second

func (c *Cache) say(name, format string, args ...any) {
	if c.options.Progress == nil {
		return
	}
	c.saying.Lock()
	defer c.saying.Unlock()
	c.options.Progress(name + ": " + fmt.Sprintf(format, args...))
}

// sayLeft says that a project's tools are there, and which projects are not yet.
func (c *Cache) sayLeft(name string, left []string) {
	if len(left) == 0 {
		c.say(name, "ready")
		return
	}
	c.say(name, "ready; %d left: %s", len(left), strings.Join(left, ", "))
}

// report prints a step's state at intervals until stop is called.
func (c *Cache) report(name string, state func() string) (stop func()) {
	done := make(chan struct{})
	var reporter sync.WaitGroup
	reporter.Go(func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(reportInterval):
				c.say(name, "%s", state())
			}
		}
	})
	return func() { close(done); reporter.Wait() }
}

func since(began time.Time) time.Duration { return time.Since(began).Round(time.Second) }
