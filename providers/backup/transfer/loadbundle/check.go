package loadbundle

import (
	"context"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// Check runs the checks of the restored stores, and goes on to the hooks.
func (l Loader) Check(ctx context.Context) error {
	if l.Task.Want().RestoredFrom == l.Status.Bundle { // The checks have ended, and the Task no longer reports on their servers.
		return l.Hooks(ctx)
	}
	if err := l.loadErrors(); err != nil {
		return err
	}
	if done, err := l.resetOneOffs(ctx); !done {
		return err
	}
	checks, err := l.dueChecks(ctx)
	if err != nil {
		return err
	}
	if passed, err := l.runChecks(ctx, checks, l.rehearsal()); !passed {
		return err
	}
	return l.Hooks(ctx)
}

// loadErrors returns an error that lists the failed statements of all stores, or nil.
func (l Loader) loadErrors() error {
	var all []string
	for _, s := range l.Status.Stores {
		if s.Errors != "" {
			all = append(all, s.Describe()+": "+s.Errors)
		}
	}
	if len(all) == 0 {
		return nil
	}
	return failure.New(mover.CommandFailed, "%s", strings.Join(all, "; "))
}

func (l Loader) checks() []decide.StoreCheck {
	return decide.Checks(l.Inventory(), l.Status.Stores, l.rehearsal())
}

// record records the bundle's ID on the home's PersistentVolumeClaim, and finishes the restore.
func (l Loader) record(ctx context.Context) error {
	l.Task.Want().RestoredFrom = l.Status.Bundle
	if l.Task.Seen().RestoredFrom != l.Status.Bundle {
		l.Status.Wait("recording the restore")
		return nil
	}
	l.finish(AsOf(ctx, l.Run))
	if unchecked := decide.Unchecked(l.checks(), l.Status.Stores); l.rehearsal() && len(unchecked) > 0 {
		l.Status.Message += "; not checked, since they declare no check: " + strings.Join(unchecked, ", ")
	}
	return nil
}

// runChecks reports whether all checks have passed. It resumes at the Task's current job, because all earlier checks have passed.
func (l Loader) runChecks(ctx context.Context, checks []decide.StoreCheck, rehearsal bool) (bool, error) {
	current := slices.IndexFunc(checks, func(c decide.StoreCheck) bool { return l.Task.Ordered(checking(c)) })
	for i, c := range checks {
		if i >= current && !l.hasFailed(c) {
			if c.Store.Host != "" && (rehearsal || c.Advisory || l.Refresh) {
				l.Task.Close(decide.AllServers(l.Inventory()))
			}
			switch report, err := l.Task.Take(ctx, checking(c)); {
			case failure.OfServer(err) && c.Advisory:
				l.noteFailedCheck(c, err)
				return false, nil // Write the result to the status before the next job is ordered.
			case !report.Done:
				return false, err
			}
		}
		for j, s := range l.Status.Stores {
			if s.StoreReference == c.Store.StoreReference {
				l.Status.Stores[j].State = v1alpha1.StoreChecked
			}
		}
	}
	return true, nil
}

// hasFailed reports whether the failure of a check is in the status. The Task reports a crashing server only between its restarts.
func (l Loader) hasFailed(c decide.StoreCheck) bool {
	return slices.ContainsFunc(l.Status.FailedChecks, func(f v1alpha1.FailedCheck) bool { return f.StoreReference == c.Store.StoreReference })
}

// noteFailedCheck records that a server does not work with its restored files.
func (l Loader) noteFailedCheck(c decide.StoreCheck, cause error) {
	store := c.Store.StoreReference
	message := datagaps.FailedCheckNote(cause)
	l.Status.FailedChecks = append(l.Status.FailedChecks, v1alpha1.FailedCheck{StoreReference: store, Message: message, Settings: datagaps.Settings(l.Claim.Spec, store)})
	l.Status.Note("%s", message)
}

// forgetFailedChecks removes the results of an earlier attempt, because each attempt checks the servers again.
func (l Loader) forgetFailedChecks() {
	for _, f := range l.Status.FailedChecks {
		l.Status.Notes = slices.DeleteFunc(l.Status.Notes, func(note string) bool { return note == f.Message })
	}
	l.Status.FailedChecks = nil
}

func checking(c decide.StoreCheck) reconciliation.Job {
	verb := "checking "
	if c.Store.Kind == datastores.Check {
		verb = "running "
	}
	return reconciliation.Job{Action: mover.Check, Store: &c.Store, Doing: verb + c.Store.Describe()}
}
