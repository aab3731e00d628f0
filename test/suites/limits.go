package suites

import "sync"

// limits say how many suites run at a time, and how many of those may be platforms.
type limits struct{ suites, platforms int }

// limitsFor a machine, unless a number was asked for. Suites often wait, so there is one more than there are cores. With more platforms
// than cores, their API servers answer too late for leases and handshakes.
func limitsFor(cores, asked int) limits {
	if asked > 0 {
		return limits{suites: asked, platforms: asked}
	}
	return limits{suites: cores + 1, platforms: cores}
}

// sideBySide starts the jobs in their order, and returns when all have ended.
func sideBySide(jobs []job, l limits, run func(job)) {
	suites, platforms := make(chan struct{}, l.suites), make(chan struct{}, l.platforms)
	var running sync.WaitGroup
	for _, j := range jobs {
		if j.Platform {
			platforms <- struct{}{}
		}
		suites <- struct{}{}
		running.Go(func() {
			run(j)
			<-suites
			if j.Platform {
				<-platforms
			}
		})
	}
	running.Wait()
}
