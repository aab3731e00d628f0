package instance

import (
	"fmt"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
)

// dies runs a scenario repeatedly, and crashes the provider after the first mutating call, then after the second, and so on. Each crash
// point is run twice: once with the crash before the next call, and once with the last call's response lost.
func dies(t *testing.T, begin, tell, end func(*world)) {
	t.Helper()
	for _, lost := range []bool{false, true} {
		for after := 0; ; after++ {
			survived := false
			t.Run(fmt.Sprintf("lost=%t/after=%d", lost, after), func(t *testing.T) {
				w := newWorld(t)
				begin(w)
				w.budget, w.lost = after, lost
				if lost {
					w.budget++
				}
				for range 4 {
					_, _ = w.reconcile()
				}
				tell(w)
				survived = !w.died
				w.restart()
				w.poll()
				w.converge()
				end(w)
			})
			if survived {
				break
			}
			if after > 20 {
				t.Fatal("it never survives")
			}
		}
	}
}

// TestACrashDuringCreationLeaksNothing checks that after a crash at any call there is exactly one runner with a working credential, and
// that nothing is left after its deletion.
func TestACrashDuringCreationLeaksNothing(t *testing.T) {
	dies(t, func(w *world) { w.runner() }, func(*world) {}, func(w *world) {
		w.wantOneRunner()
		w.delete()
		w.converge()
		w.wantNothing(false)
	})
}

// TestACrashDuringCreationFollowedByDeletionLeaksNothing deletes the RunnerInstance before the process restarts.
func TestACrashDuringCreationFollowedByDeletionLeaksNothing(t *testing.T) {
	dies(t, func(w *world) { w.runner() }, func(w *world) {
		died := w.died
		w.restart()
		w.delete()
		w.died = died
	}, func(w *world) { w.wantNothing(false) })
}

// TestACrashDuringReleaseLeaksNothing checks that after a crash at any call the result is recorded exactly once, and only history is
// left.
func TestACrashDuringReleaseLeaksNothing(t *testing.T) {
	dies(t, func(w *world) {
		w.ready()
		w.podEnds(1)
		w.poll()
	}, func(*world) {}, func(w *world) {
		if st := w.status(); st.Reason != v1alpha1.RunnerExited || !st.Released {
			w.t.Errorf("%+v", st)
		}
		w.wantNothing(true)
		at := w.status().CompletionTime
		w.later(time.Minute)
		if !w.status().CompletionTime.Equal(at) {
			w.t.Error("it was judged twice")
		}
	})
}

// TestACrashDuringDeletionLeaksNothing checks a crash at every call of a deletion.
func TestACrashDuringDeletionLeaksNothing(t *testing.T) {
	dies(t, func(w *world) {
		w.ready()
		w.delete()
	}, func(*world) {}, func(w *world) { w.wantNothing(false) })
}
