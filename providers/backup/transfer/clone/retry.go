package clone

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
)

// A failed restore is retried once its Environment has changed. This is safe because the environment has never run, so only data from the
// same bundle is overwritten.

// startsAgain reports whether a failed restore is retried. It is false for a restore that failed before v0.5.0, which recorded no revision.
func startsAgain(o *v1alpha1.Origin) bool {
	tried := o.Status.Tried.Revision
	return o.Status.AtProvider.Phase == v1alpha1.Failed && tried != "" && tried != o.Spec.ForProvider.Revision
}

// reopen sets a failed restore back to Running, and records the claim revision of the next attempt.
func reopen(o *v1alpha1.Origin) {
	p := &o.Status.AtProvider
	if p.Phase == v1alpha1.Failed {
		p.Phase = v1alpha1.Running
		p.CompletedAt = nil
	}
	if p.Task == "" {
		o.Status.Tried.Revision = o.Spec.ForProvider.Revision
	}
}

// checkChange rejects a retry if the Environment no longer fits the bundle, or no longer has an afterRestore hook that an earlier attempt
// had. That hook may be responsible for removing personal data from the copy.
func (c clone) checkChange(ctx context.Context) error {
	tried, now := &c.origin.Status.Tried, afterRestore(c.Claim.Spec)
	if c.Status.Attempts > 0 {
		if i := slices.IndexFunc(tried.Hooks, func(name string) bool { return !slices.Contains(now, name) }); i >= 0 {
			return failure.New(steading.ReasonHookFailed,
				`hook afterRestore of %s was removed from the claim before it succeeded: add the hook again, with the command ["true"] if there is nothing to run`, tried.Hooks[i])
		}
		if err := loadbundle.StillFits(ctx, c.Run, c.origin.Spec.ForProvider.From); err != nil {
			return err
		}
	}
	tried.Hooks = now
	return nil
}

// afterRestore returns the names of the components and containers that have an afterRestore hook.
func afterRestore(spec steading.EnvironmentSpec) (all []string) {
	for _, c := range spec.Components {
		if c.Hooks != nil && len(c.Hooks.AfterRestore) > 0 {
			all = append(all, c.Name)
		}
	}
	for _, c := range spec.Containers() {
		if c.Hooks != nil && len(c.Hooks.AfterRestore) > 0 {
			all = append(all, c.Name)
		}
	}
	return all
}
