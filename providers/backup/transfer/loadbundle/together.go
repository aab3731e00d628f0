package loadbundle

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// loadTogether runs the next step for volumes that are restored concurrently. Each has its own pod, and all pods start at once.
func (l Loader) loadTogether(ctx context.Context, all []*v1alpha1.StoreProgress) error {
	if slices.ContainsFunc(all, isWaiting) {
		for _, s := range all {
			if isWaiting(s) {
				s.State = v1alpha1.StoreCopying // Persist this state before any data changes.
			}
		}
		return nil
	}
	l.Task.Want().RestoreSecrets = l.InPlace
	var restored, total int64
	for _, s := range all {
		if s.State == v1alpha1.StoreCopying {
			if err := l.restore(ctx, s, l.Inventory().Find(s.StoreReference), l.hasStepOf(all)); err != nil {
				return err
			}
		}
		restored += s.DataSize
		total += s.WholeDataSize
	}
	if slices.ContainsFunc(all, isUnfinished) {
		progress := l.Task.Message()
		if restored > 0 {
			progress = reconciliation.Amount(restored, total)
		}
		l.Status.Wait(strings.TrimSuffix(fmt.Sprintf("restoring %s and %d more: %s", all[0].Describe(), len(all)-1, progress), ": "))
	}
	return nil
}

// hasStepOf reports whether the Task's main step restores one of these data stores. If so, the remaining stores are restored concurrently
// with that step. The Task delays its main step until the workloads have stopped.
func (l Loader) hasStepOf(all []*v1alpha1.StoreProgress) bool {
	return slices.ContainsFunc(all, func(s *v1alpha1.StoreProgress) bool { return l.Task.IsStep(l.restoring(s)) })
}

func isWaiting(s *v1alpha1.StoreProgress) bool { return s.State == v1alpha1.StoreWaiting }

func isUnfinished(s *v1alpha1.StoreProgress) bool {
	return isWaiting(s) || s.State == v1alpha1.StoreCopying
}
