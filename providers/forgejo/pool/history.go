package pool

import (
	"cmp"
	"slices"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
)

// excessHistory returns the names of the released and counted RunnerInstances that exceed the history limits. It excludes those that
// finished after the poll began. The listing may still show their job as waiting, and without the RunnerInstance that job would get a
// second runner.
func excessHistory(s State) []string {
	if s.Listing == nil {
		return nil
	}
	var names []string
	snap := snapshotOf(s)
	for phase, limit := range map[forgejov1.RunnerPhase]int32{
		forgejov1.RunnerCompleted: s.Settings.SuccessfulJobsHistoryLimit,
		forgejov1.RunnerFailed:    s.Settings.FailedJobsHistoryLimit,
	} {
		var kept []*forgejov1.RunnerInstance
		for n := range s.Instances {
			if i := &s.Instances[n]; i.Status.AtProvider.Phase == phase && i.DeletionTimestamp == nil && i.Status.AtProvider.Released && counted(i) {
				kept = append(kept, i)
			}
		}
		slices.SortFunc(kept, later)
		for _, i := range kept[min(int(limit), len(kept)):] {
			if at := i.Status.AtProvider.CompletionTime; at == nil || snap.before(at.Time) {
				names = append(names, i.Name)
			}
		}
	}
	slices.Sort(names)
	return names
}

// later orders instances by completion time, newest first.
func later(a, b *forgejov1.RunnerInstance) int {
	x, y := a.Status.AtProvider.CompletionTime, b.Status.AtProvider.CompletionTime
	if x == nil || y == nil {
		return cmp.Compare(a.Name, b.Name)
	}
	return cmp.Or(y.Compare(x.Time), cmp.Compare(a.Name, b.Name))
}
