package up

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/manifest"
	"github.com/steading-dev/steading/kubectl/plan"
	"github.com/steading-dev/steading/kubectl/power"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// deploy writes the Secrets and then the claim, and waits.
func (o *Options) deploy(ctx context.Context, p *project.Project, stored *steading.Environment, stack *compose.Stack) error {
	secrets := composeSecrets{role: o.role, of: stored}
	if o.DryRun != client.DryRunClient {
		secrets = secretsOf(ctx, o.role, stored)
	}
	if o.SecretOnly {
		return o.writeOnlySecrets(ctx, secrets, stack)
	}
	if err := secrets.fit(ctx, stack, o.IsDryRun()); err != nil {
		return err
	}
	e := stored.DeepCopy()
	o.folder.fit(stack, stored)
	o.folder.remember(e)
	if o.Watch {
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationRollbackNotBefore, *rollbackTime())
	}
	if err := o.apply(e, p, stack); err != nil {
		return err
	}
	if err := secrets.checkComplete(e, stack); err != nil {
		return err
	}
	if err := o.checkRollback(stored, e); err != nil {
		return err
	}
	earlierExits, err := o.earlierExits(ctx, stored, stack)
	if err != nil {
		return err
	}
	o.requestRestarts(stored, e, stack, earlierExits)
	o.postponeCorrections(stored, e, stack)
	o.recordSources(e, p, stack)
	switches := o.switches(stored, e)
	o.stopRolledBack(stored, e, switches)
	o.stopCrashing(stored, e, switches)
	switches.Edit(e)
	o.sayWhatChanges(stored, e)
	sayLeavingVolumes(o.Streams, stored, e)
	if o.DryRun == client.DryRunClient {
		if len(stack.Secret)+len(stack.RuntimeSecret) > 0 {
			terminal.Say(o.Err, "The claim needs a Secret, which is not printed: run \"up --secret-only\" to create it")
		}
		return o.Report(e, "created")
	}
	start := power.Change{State: steading.StateRunning}
	if err := start.Check(e); err != nil && !errors.Is(err, power.ErrGit) {
		return fmt.Errorf("cannot bring %s up: %w", e.Name, err)
	}
	start.Edit(e)
	if err := o.validate(ctx, p, stored, e, stack); err != nil { // Validate first, so that an invalid claim leaves no Secret behind.
		return err
	}
	if o.DryRun == client.DryRunServer {
		return o.showPlan(ctx, e)
	}
	var began time.Time
	err = o.guarded(ctx, func() error {
		replaced, err := secrets.add(ctx, stack)
		if err != nil {
			return err
		}
		if err := o.stopOthers(ctx, stored, switches); err != nil {
			return err
		}
		began = time.Now()
		return o.writeAndSend(ctx, stored, e, replaced)
	})
	if o.written != nil && !o.watching && o.Project == nil {
		project.Target{Project: p.Name, Folder: p.Folder, Name: o.Name}.Remember(ctx, o.Caller, e, o.Err)
	}
	if err != nil || !o.Wait {
		return err
	}
	await := func(ctx context.Context) (*steading.Environment, error) {
		if err := o.awaitRestarts(ctx, stored, e); err != nil {
			return nil, err
		}
		return o.awaitServices(ctx, stored, e, switches, began)
	}
	if o.Abort.enabled() {
		return o.runUntilExit(ctx, attachment{env: e, stack: stack, began: began, earlierExits: earlierExits, await: await})
	}
	e, err = await(ctx)
	if err != nil {
		return err
	}
	if err := secrets.prune(ctx); err != nil {
		terminal.Say(o.Err, "Warning: cannot remove old values from the Secret: "+err.Error())
	}
	if o.forRun {
		return nil
	}
	return o.showAddresses(p, e)
}

func (o *Options) guarded(ctx context.Context, write func() error) error {
	if o.Guard == nil {
		return write()
	}
	return o.Guard(ctx, write)
}

// write creates or patches the claim, and returns kubectl's verb for the result: created, configured or unchanged.
func (o *Options) write(ctx context.Context, stored, e *steading.Environment, dryRun bool) (verb string, _ error) {
	if stored.UID == "" {
		creation := applyenv.Writer{Caller: o.Caller, DryRun: client.DryRunServer}
		if !dryRun {
			creation.DryRun = client.DryRunNone
		}
		return "created", explainOldPlatform(creation.Submit(ctx, e))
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
	if err := o.Caller.Patch(ctx, ref, json.RawMessage(patch)); err != nil || dryRun {
		return "", explainOldPlatform(err)
	}
	// Report "unchanged" if the generation is the same. The patch may only have removed default values, which the API server restores.
	if now, err := client.Get[steading.Environment](ctx, o.Caller, ref); err == nil && now.Generation == stored.Generation {
		return "unchanged", nil
	}
	return "configured", nil
}

func explainOldPlatform(err error) error {
	if kerrors.IsBadRequest(err) && strings.Contains(err.Error(), `unknown field "spec.services"`) {
		return errors.New("this platform is too old for services: ask an operator to upgrade it")
	}
	if kerrors.IsBadRequest(err) && strings.Contains(err.Error(), `].synced"`) {
		return errors.New("this platform is too old to receive the project directory: pass --no-sync, or ask an operator to upgrade the platform")
	}
	if kerrors.IsBadRequest(err) && (strings.Contains(err.Error(), `.postStart"`) || strings.Contains(err.Error(), `.preStop"`)) {
		return errors.New("this platform is too old for post_start and pre_stop: ask an operator to upgrade it to v0.6.0, " +
			"or remove the key with \"!reset null\" in an override file that you pass with -f")
	}
	return err
}

func (o *Options) writeOnlySecrets(ctx context.Context, secrets composeSecrets, stack *compose.Stack) error {
	if o.IsDryRun() || o.Format != "" {
		return terminal.UsageError("--secret-only cannot be combined with --dry-run or -o, since a Secret is never printed")
	}
	if len(stack.Secret)+len(stack.RuntimeSecret) == 0 {
		terminal.Say(o.Err, "The claim needs no Secret")
		return nil
	}
	if _, err := secrets.add(ctx, stack); err != nil {
		return err
	}
	_, err := fmt.Fprintf(o.Out, "secret/%s configured\n", secrets.prefix+names.ComposeSecret(secrets.of.Name))
	return err
}

func (o *Options) showPlan(ctx context.Context, e *steading.Environment) error {
	answer, err := plan.Evaluate(ctx, o.Caller, e, o.Timeout)
	if err != nil {
		return err
	}
	return answer.Show(o.Out, o.Format, e)
}
