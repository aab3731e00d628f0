package up

import (
	"cmp"
	"context"
	"fmt"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// copyData makes a new environment start from a backup of the environment in --data-from. An existing environment keeps its data, so
// that CI can run the same command for each commit.
func (r *inputReader) copyData(ctx context.Context, e *steading.Environment) error {
	if r.DataFrom == "" || r.SecretOnly {
		return nil
	}
	name, err := client.ParseEnvironment(r.DataFrom)
	if err != nil {
		return fmt.Errorf("--data-from: %w", err)
	}
	switch tenant := client.TenantOf(e); {
	case cmp.Or(name.Tenant, tenant) != tenant:
		return fmt.Errorf("data cannot be copied between tenants: --data-from must name an environment of %s", tenant)
	case e.UID != "":
		terminal.Say(r.Err, e.Name+" already exists, so it keeps its own data")
		return nil
	case r.DryRun == client.DryRunClient: // Name no backup, so that the platform chooses one by the same rule.
		e.Spec.From = &steading.BackupSource{Environment: name.Name}
		return nil
	}
	if !r.IsDryRun() {
		if err := r.Caller.AwaitSeedBackups(ctx, e.Namespace, name.Name, r.Err); err != nil {
			return fmt.Errorf("cannot copy data: %w", err)
		}
	}
	b, err := r.Caller.ChooseSeedBackup(ctx, e.Namespace, name.Name)
	if err != nil {
		return fmt.Errorf("cannot copy data: %w", err)
	}
	if b.NeedsKey {
		return fmt.Errorf("cannot copy data: the platform has no key for %s; create a backup without --passphrase and --recipient", b)
	}
	terminal.Say(r.Err, "The environment's data comes from "+b.String())
	if b.Note != "" {
		terminal.Say(r.Err, b.Note)
	}
	e.Spec.From = &steading.BackupSource{Export: b.Export, Environment: name.Name}
	return nil
}

// checkData returns an error if an environment that starts from a backup has not received all data. It does so for each up with --data-from,
// so that repeating a CI job does not hide the gap. Otherwise only the up that has waited for the restore prints the result, which may have
// notes.
func (r *rollout) checkData(e *steading.Environment) error {
	loaded := r.stored.AwaitsRestore() || r.stored.UID == ""
	switch restored := e.Status.GetCondition(steading.ConditionRestored); {
	case r.mode.inWatch():
	case datagaps.Of(e) != "" && (loaded || r.flags.DataFrom != ""):
		if r.private != nil {
			e = datagaps.WithoutOutput(e)
		}
		return datagaps.Failure(e, e.Spec.From, datagaps.Of(e))
	case loaded && len(datagaps.Lines(restored.Message)) > 1 && restored.Reason == steading.ReasonRestored:
		terminal.Say(r.Err, "Note: "+e.Name+" was "+restored.Message)
	}
	return nil
}

// recheckData reads the claim again for [rollout.checkData]. A service may exit before the wait for the other services has checked the data.
func (r *rollout) recheckData(ctx context.Context) error {
	if r.flags.DataFrom == "" {
		return nil
	}
	e, err := client.Get[steading.Environment](ctx, r.Caller, client.RefOf(r.claim))
	if err != nil || datagaps.Of(e) == "" {
		return err
	}
	return r.checkData(e)
}
