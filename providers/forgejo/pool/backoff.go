package pool

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
)

// doublings is the maximum number of times that the backoff delay doubles. With a poll interval of 30 seconds, the longest delay is 16
// minutes.
const doublings = 5

// A Backoff counts the failed starts since a runner last completed a job. All runners that were created before a failure was known count as
// one attempt. They probably fail for the same reason, and do not reflect later fixes.
type Backoff struct {
	// Verdicts is the total number of runner results counted.
	Verdicts int64
	// Failures is the number of consecutive failures.
	Failures int32
	// Raised is the value of Verdicts when Failures last increased.
	Raised int64
	// Next is when runners may be created again. Zero means immediately.
	Next time.Time
}

// count returns the backoff after one more runner result.
func (t Backoff) count(i *forgejov1.RunnerInstance, interval time.Duration) Backoff {
	t.Verdicts++
	o := i.Status.AtProvider
	switch {
	case o.Reason == forgejov1.RunnerConsumed, o.Reason == forgejov1.JobCancelled:
		t.Failures, t.Next = 0, time.Time{}
	case failedToStart(i) && madeAt(i, t) >= t.Raised:
		t.Failures++
		t.Raised = t.Verdicts
		if o.CompletionTime != nil {
			t.Next = o.CompletionTime.Add(delay(interval, t.Failures))
		}
	}
	return t
}

// madeAt returns the pool's result count at a runner's creation, or the current count if that is unknown. Counts are compared instead of
// times, because clocks differ.
func madeAt(i *forgejov1.RunnerInstance, t Backoff) int64 {
	n, err := strconv.ParseInt(i.Annotations[names.AnnotationMadeAt], 10, 64)
	if err != nil {
		return t.Verdicts
	}
	return n
}

func delay(interval time.Duration, failures int32) time.Duration {
	return interval << min(max(0, failures), doublings)
}

// failedToStart reports whether a runner failed by its own fault before it had a job. A timeout while waiting for a job does not count,
// since the job may have been canceled.
func failedToStart(i *forgejov1.RunnerInstance) bool {
	o := i.Status.AtProvider
	if o.ActiveTime != nil {
		return false
	}
	switch o.Reason {
	case forgejov1.RegistrationLost:
		return o.OnlineTime == nil
	case forgejov1.RunnerExited:
		// Do not count a targeted VM runner that was online. A guest image that passes --handle without --wait exits immediately when the
		// server withholds its job.
		return o.OnlineTime == nil || i.Spec.ForProvider.Config.VM == nil || runnerobjects.Handle(i) == ""
	case forgejov1.StartupTimeout, forgejov1.CredentialsLost, forgejov1.CreateFailed:
		return true
	default:
		return false
	}
}

// mark encodes the backoff for the annotation on the RunnerInstance that was just counted.
func (t Backoff) mark() string {
	next := int64(0)
	if !t.Next.IsZero() {
		next = t.Next.Unix()
	}
	return fmt.Sprintf("%d %d %d %d", t.Verdicts, t.Failures, next, t.Raised)
}

// parseBackoff is the inverse of mark.
func parseBackoff(mark string) (Backoff, bool) {
	var (
		t    Backoff
		next int64
	)
	if n, err := fmt.Sscanf(mark, "%d %d %d %d", &t.Verdicts, &t.Failures, &next, &t.Raised); err != nil || n != 4 {
		return Backoff{}, false
	}
	if next != 0 {
		t.Next = time.Unix(next, 0).UTC()
	}
	return t, true
}

// counted reports whether a runner's result has been counted.
func counted(i *forgejov1.RunnerInstance) bool {
	_, ok := parseBackoff(i.Annotations[names.AnnotationCounted])
	return ok
}

// latestBackoff returns the newest of the backoffs in the pool's status and in the RunnerInstances' annotations. An annotation is newer if
// the provider stopped before it wrote the status.
func latestBackoff(status Backoff, instances []forgejov1.RunnerInstance) Backoff {
	last := status
	for n := range instances {
		if t, ok := parseBackoff(instances[n].Annotations[names.AnnotationCounted]); ok && t.Verdicts > last.Verdicts {
			last = t
		}
	}
	return last
}

// uncounted returns the runners whose result is not counted yet, in order of completion.
func uncounted(instances []forgejov1.RunnerInstance) []*forgejov1.RunnerInstance {
	var all []*forgejov1.RunnerInstance
	for n := range instances {
		if i := &instances[n]; hasResult(i) && !counted(i) {
			all = append(all, i)
		}
	}
	slices.SortFunc(all, func(a, b *forgejov1.RunnerInstance) int { return -later(a, b) })
	return all
}
