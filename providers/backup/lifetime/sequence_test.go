package lifetime

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/precedence"
	"github.com/steading-dev/steading/test/harness/slow"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

var (
	firstSeed = flag.Uint64("seed", 1, "the `seed` of the first random sequence")
	sequences = flag.Uint64("sequences", 60, "the `number` of random sequences")
)

// stepsPerSequence does not include the steps that start and end every sequence.
const stepsPerSequence = 30

// A sequence runs random steps on a platform, and keeps its own record of what users may expect.
type sequence struct {
	*platform
	random *rand.Rand
	// counts is shared by all sequences.
	counts map[string]int
	log    []string
	names  int

	// skew is how far the platform's clock is ahead of the true time.
	skew time.Duration
	// uncopied holds the files that have not arrived in the bucket yet.
	uncopied map[string][]byte
	// files maps the bundles that an operator has exported to their paths.
	files map[string]string

	// backups holds every backup that was ever taken, oldest first.
	backups      []*backup
	restoredFrom map[*environment]*environment
	// loading maps each unfinished clone to the backup that it has accepted.
	loading map[*environment]*backup
	blocked map[*environment]*precedence.Deletion
	waits   map[*environment]wait
}

// TestRandomSequencesLoseNoBackup checks the promises about backups after each step. To repeat a failed sequence, pass -seed and
// -sequences=1.
func TestRandomSequencesLoseNoBackup(t *testing.T) {
	slow.Test(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))    // A sequence is sequential, and further threads only add switches.
	defer debug.SetGCPercent(debug.SetGCPercent(1000)) // A sequence produces much garbage, and retains little.
	settings, counts := installedSettings(t), map[string]int{}
	for i := range *sequences {
		seed := *firstSeed + i
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) { runSequence(t, seed, settings, counts) })
	}
	t.Logf("%d sequences: %v", *sequences, counts)
}

func runSequence(t *testing.T, seed uint64, settings steading.TenantBackup, counts map[string]int) {
	s := &sequence{
		random: rand.New(rand.NewPCG(seed, 0)), counts: counts, files: map[string]string{},
		restoredFrom: map[*environment]*environment{}, waits: map[*environment]wait{},
		loading: map[*environment]*backup{}, blocked: map[*environment]*precedence.Deletion{},
	}
	settings.Keep = pick(s, retentions)
	settings.KeepObsolete = pick(s, periods)
	s.platform = newPlatform(t, &lostwrites.Line{}, settings)
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("with keep %+v and keepObsolete %q:\n%s", *settings.Keep, settings.KeepObsolete, strings.Join(s.log, "\n"))
		}
	})
	s.do(step{"create", (*sequence).createEmpty})
	s.do(step{"night", (*sequence).takeScheduled})
	var last string
	for done := 0; done < stepsPerSequence; {
		if next := s.stepAfter(last); s.do(next) {
			last = next.name
			done++
		}
	}
	s.do(step{"finish", (*sequence).finishEverything})
	s.checkCleanUp()
}

// A step returns false, and does nothing, if it is impossible in the current state.
type step struct {
	name string
	run  func(*sequence) bool
}

// do runs a step and the catalog's controller, and checks the result.
func (s *sequence) do(st step) bool {
	s.Helper()
	logged := len(s.log)
	s.log = append(s.log, s.now().Format(time.DateTime)+" "+st.name)
	if !st.run(s) {
		s.log = s.log[:logged]
		return false
	}
	s.counts["steps"]++
	s.counts[st.name]++
	s.sync()
	s.check()
	s.pass(time.Minute)
	return true
}

// note adds a detail to the last line of the log.
func (s *sequence) note(details ...any) {
	s.log[len(s.log)-1] += " " + strings.TrimSpace(fmt.Sprintln(details...))
}

func (s *sequence) violate(promise, format string, args ...any) {
	s.Helper()
	s.Fatalf("promise %q is broken: %s", promise, fmt.Sprintf(format, args...))
}

// pass advances the clock while the platform is running. It runs the catalog's controller at each date on the way.
func (s *sequence) pass(d time.Duration) {
	s.Helper()
	for until := s.now().Add(d); s.now().Before(until); {
		next := until
		for _, b := range s.backups {
			if b.stored && b.shown.After(s.now()) && !b.shown.After(next) {
				next = b.shown
			}
		}
		s.api.Clock.SetTime(next)
		if next.Before(until) {
			s.sync()
			s.check()
		}
	}
}

// pick returns a random element, or the zero value if there is none.
func pick[T any](s *sequence, from []T) (element T) {
	if len(from) > 0 {
		element = from[s.random.IntN(len(from))]
	}
	return element
}

func (s *sequence) oneIn(n int) bool { return s.random.IntN(n) == 0 }
