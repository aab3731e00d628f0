package loadbundle

import (
	"cmp"
	"context"
	"net/url"
	"slices"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/versioncheck"
)

// rehearsal reports whether the environment is the scratch environment of a rehearsal, which runs no hooks and does not touch external
// buckets.
func (l Loader) rehearsal() bool { return l.Rehearsal }

// hooksFit rejects hooks that could not run, before any data changes.
func (l Loader) hooksFit() error {
	for _, h := range l.Inventory().Hooks {
		if h.Problem != "" && !l.rehearsal() {
			return failure.New(steading.ReasonHookFailed, "the hooks of %s cannot run: %s", h.Of, h.Problem)
		}
	}
	return nil
}

// Hooks runs the Environment's hooks one after the other while its URLs are closed, and then finishes the restore. After an interruption,
// the next attempt restores all data again, so afterRestore never runs on data that it has already changed.
func (l Loader) Hooks(ctx context.Context) error {
	want := l.Task.Want()
	var hooks []decide.RestoreHook
	if !l.rehearsal() {
		hooks = decide.HooksAfterRestore(l.Inventory(), want.DeclaredHooks)
	}
	for i, h := range hooks {
		switch seen := l.Task.Seen().Hook(h.Of, h.Event); {
		case i >= len(want.Hooks):
			return l.requestHook(ctx, h)
		case seen == nil: // The Task's message may still refer to the previous hook.
			l.Status.Wait(cmp.Or(l.Task.Failure(), "waiting to run "+h.Describe()))
			return nil
		case !seen.Ended():
			l.Status.Wait(cmp.Or(l.Task.Message(), "running "+h.Describe()))
			return nil
		case seen.State == runtimev1.HookFailed:
			return failure.New(steading.ReasonHookFailed, "%s failed: %s; for its output, run kubectl steading logs %s/%s --hook",
				h.Describe(), seen.Message, l.Tenant(), l.Claim.Name)
		}
	}
	return l.record(ctx)
}

func (l Loader) requestHook(ctx context.Context, h decide.RestoreHook) error {
	call := runtimev1.HookCall{HookReference: h.HookReference}
	if h.Event == steading.AfterRestore {
		b, err := l.Catalog.Bundle(ctx, l.Status.Bundle)
		if err != nil {
			return err
		}
		call.Variables = l.variables(b.Manifest, h.Of)
	}
	l.Task.Close(h.Up)
	l.Task.Want().Hooks = append(l.Task.Want().Hooks, call)
	l.Status.Wait("waiting to run " + h.Describe())
	return nil
}

// variables returns the hook's environment variables, which describe the source and the target of the restore. Unknown values are empty.
func (l Loader) variables(m bundle.Manifest, of string) []string {
	end := func(prefix, tenant, environment, address string, all []bundle.Program) []string {
		u, err := url.Parse(address)
		if err != nil {
			u = &url.URL{}
		}
		return []string{
			prefix + "TENANT=" + tenant, prefix + "ENVIRONMENT=" + environment, prefix + "URL=" + address, prefix + "HOSTNAME=" + u.Hostname(),
			prefix + "VERSION=" + versioncheck.Named(all, of).Version,
		}
	}
	kind := "clone"
	if l.InPlace && (!l.Refresh || l.isOwn(m)) || l.isMove(m) { // A hook that masks the data of clones must mask a refresh, but not a move.
		kind = "restore"
	}
	return slices.Concat(
		[]string{"STEADING_RESTORE=" + kind},
		end("STEADING_OLD_", m.Tenant, m.Environment, m.URL, writersOf(m)),
		end("STEADING_NEW_", l.Tenant(), l.Claim.Name, l.Inventory().URL, versioncheck.Of(l.Claim)),
	)
}
