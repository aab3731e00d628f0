package suites

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestSuitesAtATime(t *testing.T) {
	for name, c := range map[string]struct {
		platform    bool
		asked, want int
	}{
		"one platform for each core": {platform: true, want: 2},
		"one more of other suites":   {want: 3},
		"as many as were asked for":  {platform: true, asked: 4, want: 4},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				jobs := make([]job, 6)
				for i := range jobs {
					jobs[i].Platform = c.platform
				}
				var started atomic.Int64
				go sideBySide(jobs, limitsFor(2, c.asked), func(job) {
					started.Add(1)
					time.Sleep(time.Minute)
				})
				synctest.Wait()
				if have := int(started.Load()); have != c.want {
					t.Errorf("%d run at once, want %d", have, c.want)
				}
				time.Sleep(time.Hour)
				if have := int(started.Load()); have != len(jobs) {
					t.Errorf("%d have run, want all %d", have, len(jobs))
				}
			})
		})
	}
}
