package up

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/draft"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/plan"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

// A deployment executes a plan: it writes the Secrets and the claim, and sends the files.
type deployment struct {
	applyenv.Writer
	*deployPlan
	secrets composeSecrets
	// keepsSecrets is true if the Secrets already hold exactly the values of the stack.
	keepsSecrets bool
	sender       *sender
	// began is the time after the Secrets were written. written is true once the claim has been written, even if a later step fails.
	began   time.Time
	written bool
}

// writesOnlyClaim reports whether a rejected claim would leave nothing behind: no Secret, no files and no stopped service.
func (d *deployment) writesOnlyClaim() bool {
	return d.keepsSecrets && d.sender.folder == nil && d.selection == nil
}

func (d *deployment) execute(ctx context.Context) error {
	if err := d.saveKeys(ctx); err != nil {
		return err
	}
	replaced, err := d.secrets.add(ctx, d.stack)
	if err != nil {
		return err
	}
	if err := d.stopOthers(ctx); err != nil {
		return err
	}
	d.began = time.Now()
	return d.writeAndSend(ctx, replaced)
}

// stopOthers marks services as stopped in the stored claim, before the new claim is written. The files are sent before that write, and
// sending them starts the environment, which would otherwise start those services too.
func (d *deployment) stopOthers(ctx context.Context) error {
	if d.selection == nil || len(d.switches) == 0 || d.stored.Spec.State != steading.StateStopped {
		return nil
	}
	return d.Caller.Patch(ctx, client.RefOf(d.stored), d.switches.Edit(d.stored.DeepCopy()))
}

// writeAndSend writes the claim and sends the files. It sends the files first if the synced volume already exists, and otherwise after the
// write.
func (d *deployment) writeAndSend(ctx context.Context, secretReplaced bool) error {
	stored, e := d.stored, d.claim
	sent, err := d.sender.sendFirst(ctx, stored, e)
	if err != nil {
		return err
	}
	verb, err := d.write(ctx, false)
	if err != nil {
		return err
	}
	d.written = true
	if verb == "unchanged" && len(power.StartingAll(stored)) != len(power.StartingAll(e)) { // Starting a stopped service also counts as a change.
		verb = "configured"
	}
	if verb == "unchanged" && len(d.restarts.containers) > 0 {
		verb = "configured"
	}
	if secretReplaced && verb == "unchanged" {
		verb = "configured"
		terminal.Say(d.Err, "A value in the environment's Secret has changed. The services that use it will restart shortly; up does not wait for them.")
	}
	if stored.Status.Power == steading.PowerRunning {
		sayRestarts(d.Err, stored, e)
		if !runsEarlierVersion(stored) {
			power.SayFollowers(d.Err, e, changedContainers(stored, e))
		}
	}
	if retry := retryCommand(stored); retry != "" && verb == "unchanged" {
		terminal.Say(d.Err, "This version has failed, and is not tried again. To retry it, run "+retry)
	}
	if err := d.Report(e, verb); err != nil || sent {
		return err
	}
	if steading.SyncedVolume(enlargedVolumes(stored, e)) != nil {
		return d.sender.sendToEnlarged(ctx, e)
	}
	return d.sender.sendAfter(ctx, e)
}

// write creates or patches the claim, and returns kubectl's verb for the result: created, configured or unchanged.
func (d *deployment) write(ctx context.Context, dryRun bool) (verb string, _ error) {
	stored, e := d.stored, d.claim
	if stored.UID == "" {
		creation := applyenv.Writer{Caller: d.Caller, DryRun: client.DryRunServer}
		if !dryRun {
			creation.DryRun = client.DryRunNone
		}
		return "created", creation.Submit(ctx, e)
	}
	before, err := json.Marshal(manifest.Of(stored))
	after, failure := json.Marshal(manifest.Of(e))
	if err := errors.Join(err, failure); err != nil {
		return "", err
	}
	patch, err := jsonpatch.CreateMergePatch(before, after)
	if err != nil || string(patch) == "{}" {
		return "unchanged", err
	}
	ref := client.RefOf(e)
	ref.DryRun = dryRun
	var now metav1.PartialObjectMetadata
	if err := d.Caller.PatchInto(ctx, ref, json.RawMessage(patch), &now); err != nil || dryRun {
		return "", err
	}
	// Report "unchanged" if the generation is the same. The patch may only have removed default values, which the API server restores.
	if now.Generation == stored.Generation {
		return "unchanged", nil
	}
	return "configured", nil
}

// showVerdict prints how the platform would evaluate the claim.
func (d *deployment) showVerdict(ctx context.Context) error {
	answer, err := draft.Evaluate(ctx, d.Caller, d.claim, d.Timeout)
	if err != nil {
		return err
	}
	return plan.Show(d.Out, d.Format, d.claim, answer)
}
