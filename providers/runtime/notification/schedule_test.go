package notification

import (
	"fmt"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	crashLine     = "staging: it was running, and has failed (ContainerCrashing). Read its logs, and fix the cause. Details: kubectl steading why acme/staging"
	solvedLine    = "Solved: staging: it is running again."
	crashMessage  = "Steading, tenant acme: 1 new problem (staging)\n" + crashLine
	solvedMessage = "Steading, tenant acme: 1 solved (staging)\n" + solvedLine
)

// crashed returns a world in which the crash of an environment has been sent.
func crashed(t *testing.T) (*world, *steading.Environment) {
	t.Helper()
	w := started(t)
	e := w.running("staging")
	w.crash(e)
	w.run(10 * time.Minute)
	w.want()
	w.run(2 * time.Minute)
	w.want(crashMessage)
	return w, e
}

func TestAProblemIsSentOnceThenWeeklyAndWhenItIsSolved(t *testing.T) {
	w, e := crashed(t)
	w.runEvery(time.Hour, 6*day)
	w.want()
	w.runEvery(time.Hour, 2*day)
	w.want("Steading, tenant acme: 1 unsolved (staging)\nUnsolved: " + crashLine)
	w.repair(e)
	w.run(time.Hour)
	w.want(solvedMessage)
}

func TestAShortFailureIsNotSent(t *testing.T) {
	w := started(t)
	e := w.running("staging")
	for range 10 {
		w.crash(e)
		w.run(8 * time.Minute)
		w.repair(e)
		w.runEvery(time.Hour, 23*time.Hour)
	}
	w.want()
}

func TestADayOfFlappingCausesOneToThreeMessages(t *testing.T) {
	// Each rhythm alternates the minutes of failing and of running.
	for _, rhythm := range [][]int{{15, 10}, {9, 6}, {2, 1}, {70, 65}, {180, 170}, {15, 10, 15, 70, 300, 200}, {11, 690, 739, 0}} {
		w := started(t)
		e := w.running("staging")
		for i, end := 0, w.api.Clock.Now().Add(day); w.api.Clock.Now().Before(end); i++ {
			[]func(*steading.Environment){w.crash, w.repair}[i%2](e)
			period := time.Duration(rhythm[i%len(rhythm)]) * time.Minute
			w.runEvery(period/20, period)
		}
		if got := w.news(); len(got) < 1 || len(got) > 3 {
			t.Errorf("%d: got %q", rhythm, got)
		}
		w.repair(e)
		w.runEvery(time.Hour, 2*day)
		w.want(solvedMessage)
		if left := w.reconciler.tenants["acme"].record.journal.Entries; len(left) > 0 {
			t.Errorf("%d: the journal keeps %+v", rhythm, left)
		}
	}
}

func TestAnExpiryIsNoNewsToTheUserWhoHasJustSetIt(t *testing.T) {
	for name, tc := range map[string]struct {
		age     time.Duration
		own     steading.Period
		overdue bool
		want    int
	}{
		"a new environment":         {0, "2d", false, 0},
		"the Tenant's default":      {0, "", false, 0},
		"an old environment":        {30 * day, "32d", false, 0},
		"a new limit of the Tenant": {30 * day, "90d", false, 2},
		"an expiry that was missed": {30 * day, "14d", true, 2},
	} {
		w := started(t)
		e := w.running("shop")
		w.runEvery(10*day, tc.age)
		w.run(0)
		e.Spec.ExpireAfter = tc.own
		w.announceExpiry(e, 2*day)
		e.Status.Schedule.Overdue = tc.overdue
		w.put(e)
		w.run(0)
		w.restart()
		w.runEvery(time.Hour, 47*time.Hour)
		if got := w.news(); len(got) != tc.want {
			t.Errorf("%s: got %q, want %d messages", name, got, tc.want)
		}
	}
}

func TestAFlappingProblemCountsAsOne(t *testing.T) {
	w := started(t)
	e := w.running("staging")
	for _, minutes := range []int{1, 2, 1, 4, 2, 20, 40, 3} {
		w.crash(e)
		w.run(4 * time.Minute)
		w.repair(e)
		w.run(time.Duration(minutes) * time.Minute)
	}
	w.want(crashMessage)
	w.run(2 * time.Hour)
	w.want(solvedMessage)
}

func TestAProblemIsNotSolvedWhileItCannotBeChecked(t *testing.T) {
	for name, change := range map[string]func(*steading.EnvironmentStatus){
		"deploying": func(s *steading.EnvironmentStatus) { s.Phase = steading.EnvironmentProvisioning },
		"stopped": func(s *steading.EnvironmentStatus) {
			s.Phase, s.Power = steading.EnvironmentRunning, steading.PowerStopped
		},
		"stale": func(s *steading.EnvironmentStatus) { s.Phase, s.Stale = steading.EnvironmentRunning, true },
		"no function": func(s *steading.EnvironmentStatus) {
			s.Phase = steading.EnvironmentRunning
			s.SetConditions(xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionUnknown, Reason: "FatalError"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, e := crashed(t)
			change(&e.Status)
			w.put(e)
			w.run(time.Hour)
			w.crash(e)
			w.run(time.Hour)
			w.want()
		})
	}
}

func TestTheProblemOfADeletedClaimIsDroppedSilently(t *testing.T) {
	w, e := crashed(t)
	w.must(w.api.Delete(t.Context(), e))
	w.runEvery(time.Hour, 8*day)
	w.want()
}

func TestTwoHundredEnvironmentsThatFailTogetherCauseOneMessage(t *testing.T) {
	w := started(t)
	for i := range 200 {
		w.crash(w.running(fmt.Sprintf("shop-%03d", i)))
		if i%40 == 0 {
			w.run(interval)
		}
	}
	w.run(30 * time.Minute)
	messages := w.news()
	if len(messages) != 1 {
		t.Fatalf("got %d messages: %q", len(messages), messages)
	}
	lines := strings.Split(messages[0], "\n")
	if len(lines) != 21 || !strings.HasSuffix(lines[0], "200 new problems (shop-000, shop-001, shop-002 and others)") || !strings.HasPrefix(lines[20], "And 181 more.") {
		t.Errorf("got the message:\n%s", messages[0])
	}
}

func TestMessagesAreAtLeastFiveMinutesApart(t *testing.T) {
	w := started(t)
	var last time.Time
	for i := range 20 {
		w.expireIn(w.running(fmt.Sprint("shop-", i)), 2*day)
		for range 3 {
			w.run(interval)
			if now := w.api.Clock.Now(); len(w.news()) > 0 {
				if now.Sub(last) < 5*time.Minute {
					t.Errorf("two messages are %s apart", now.Sub(last))
				}
				last = now
			}
		}
	}
	w.run(10 * time.Minute)
	if got := strings.Count(strings.Join(w.hook.Messages(), "\n"), "with its data"); got != 20 {
		t.Errorf("%d of 20 problems were sent", got)
	}
}

func TestAYearWithoutIncidentsCausesOnlyTheFirstMessageAndTheExpiryWarnings(t *testing.T) {
	w := newWorld(t)
	w.running("shop")
	e := w.running("staging")
	e.Spec.ExpireAfter = "100d"
	w.expireIn(e, 70*day)
	w.runEvery(2*time.Hour, 70*day)
	e.Status.Phase, e.Status.Schedule.State = steading.EnvironmentExpired, steading.ScheduleExpired
	w.put(e)
	w.run(0)
	w.restart()
	writes := w.writes
	w.runEvery(2*time.Hour, 295*day)
	const warning = "Steading, tenant acme: 1 new problem (staging)\nstaging: expires on 12 March at 00:00 UTC, with its data. Postpone the expiry if you need it. Details: kubectl steading why acme/staging"
	w.want(firstMessage, warning, warning)
	if w.writes != writes {
		t.Errorf("%d writes happened while nothing changed", w.writes-writes)
	}
}

func TestAnExpiryIsSentAgainOnlyIfTheLastWarningIsMisleading(t *testing.T) {
	for name, tc := range map[string]struct {
		// After the time away, the expiry is set to the time left.
		away, left time.Duration
		want       int
	}{
		"postponed for weeks":        {0, 30 * day, 0},
		"postponed by an hour":       {0, 21 * time.Hour, 0},
		"moved closer":               {0, time.Hour, 1},
		"missed, and then announced": {40 * day, day, 1},
	} {
		w := started(t)
		e := w.running("staging")
		w.expireIn(e, 20*time.Hour)
		w.run(10 * time.Minute)
		first := w.news()
		w.api.Clock.Step(tc.away)
		w.expireIn(e, tc.left)
		w.run(30 * time.Minute)
		if later := w.news(); len(first) != 1 || len(later) != tc.want {
			t.Errorf("%s: got %q and then %q, want 1 and then %d messages", name, first, later, tc.want)
		}
	}
}
