package install

import (
	"context"
	"errors"
	"fmt"
	"time"

	"filippo.io/age"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// annotationKitRecipient is set on the Secret with the backup keys until recovery kits are enabled, so that an interrupted run can resume.
// Its value is the public key of the saved key for the kits.
const annotationKitRecipient = "steading.dev/kit-recipient"

// firstKitTimeout limits the wait for the first recovery kit.
const firstKitTimeout = time.Minute

// A kitPlan enables recovery kits. They are enabled in the live settings and not in the values, because that must happen only after their
// key is saved, and after the first tenant exists.
type kitPlan struct {
	// file is the name of the file for a new key. It is empty if this run generates none.
	file string
	// recipient is the public key for the kits. It is empty until the private key is saved.
	recipient string
}

// planKits enables recovery kits for a new installation with --bucket. A bucket that has kits belongs to a platform that is about to be
// recovered, and new kits would make those kits expire.
func (o *Install) planKits(p *plan) {
	switch has := p.at.secret(keysSecret(p.values, p.at)); {
	case has != nil:
		p.kits.recipient = has.Annotations[annotationKitRecipient]
	case o.Backups.Bucket == "", p.buckets.settings.RecoveryKit != nil, !p.isNewInstallation():
	case !p.buckets.listed:
		p.warn("Recovery kits", "stay off if the bucket cannot be listed first. To enable them, see docs/operate/recovery.md")
	default:
		p.kits.file = newFileName("recovery-kit", ".key")
	}
}

// saveKitKey generates and saves the key for recovery kits, if the plan has one. It returns the public key, or "".
func (o *Install) saveKitKey(p *plan) string {
	if p.kits.file == "" {
		return ""
	}
	identity, err := age.GenerateX25519Identity()
	if err == nil {
		err = writeNew(p.kits.file, fmt.Appendf(nil, "# public key: %s\n%s\n", identity.Recipient(), identity))
	}
	if err != nil {
		terminal.Sayf(o.Err, "Warning: cannot save the key for recovery kits: %v", err)
		return ""
	}
	p.keys.written = append(p.keys.written, p.kits.file)
	p.kits.recipient = identity.Recipient().String()
	return p.kits.recipient
}

// kitSteps returns the step that enables recovery kits.
func (o *Install) kitSteps(p *plan) []step {
	what := "Enable recovery kits, with a new key that is saved to " + p.kits.file
	switch {
	case p.kits.recipient != "":
		what = "Enable recovery kits, with the key that an earlier run saved"
	case p.kits.file == "":
		return nil
	}
	return []step{{what, func(ctx context.Context) error {
		if p.kits.recipient == "" {
			terminal.Say(o.Out, "Warning: recovery kits stay off, because their key could not be saved. To enable them, see docs/operate/recovery.md")
			return nil
		}
		return o.enableKits(ctx, p)
	}}}
}

func (o *Install) enableKits(ctx context.Context, p *plan) error {
	config := configsOf("backup").Named("", names.DefaultProviderConfig)
	if p.buckets.settings.RecoveryKit == nil { // Keep the recipients that an operator has set since an interrupted run.
		patch := map[string]map[string]backupv1.RecoveryKit{"spec": {"recoveryKit": {Recipients: []string{p.kits.recipient}}}}
		if err := o.Caller.Patch(ctx, config, patch); err != nil {
			return fmt.Errorf("cannot enable recovery kits: %w", err)
		}
	}
	if err := o.removeAnnotation(ctx, p.keys.secret.Name, annotationKitRecipient); err != nil {
		return err
	}
	// Wait, so that the first kit does not contain the tenant of the smoke test.
	wait := *o.progress
	wait.timeout = firstKitTimeout
	err := wait.await(ctx, "the first recovery kit", func(ctx context.Context) error {
		has, err := client.Get[backupv1.ClusterProviderConfig](ctx, o.Caller, config)
		if err != nil {
			return err
		}
		switch s := has.Status.RecoveryKit; {
		case s != nil && s.Failure != "":
			return finalError{errors.New(s.Failure)}
		case s == nil || s.LastSuccess == nil:
			return errors.New("the kit is not written yet")
		}
		return nil
	})
	if err != nil && ctx.Err() == nil {
		terminal.Sayf(o.Out, "Warning: the platform has no recovery kit yet: %v. It keeps trying, and kubectl steading doctor shows the result.", err)
	}
	return ctx.Err()
}
