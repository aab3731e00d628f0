package main

import "sync"

// sideBySide starts the suites in order, each as soon as there are fewer unfinished packages than cores. The first platform therefore
// starts alongside the last unit test, and there is at most one platform per core. With more platforms, the API servers would respond too
// late for leases and handshakes.
//
// The function run must call finished for each package that finishes before its suite does.
func sideBySide(suites []suite, cores int, run func(s suite, finished func())) {
	var running sync.WaitGroup
	changed := sync.NewCond(&sync.Mutex{})
	unfinished := 0
	finish := func(packages int) {
		changed.L.Lock()
		defer changed.L.Unlock()
		unfinished -= packages
		changed.Signal()
	}
	for _, s := range suites {
		left := max(len(s.dirs), 1)
		changed.L.Lock()
		for unfinished >= cores {
			changed.Wait()
		}
		unfinished += left
		changed.L.Unlock()
		running.Go(func() {
			run(s, func() {
				left--
				finish(1)
			})
			finish(left)
		})
	}
	running.Wait()
}
