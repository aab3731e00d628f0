// Package up implements the up, sync, down and manifest commands, which run the project in a directory as an environment, sync its files,
// stop or delete it, and write it to a manifest for git.
//
// The up command has three stages:
//
//   - [Options] and [Flags] hold what the caller has requested. An inputReader adds what the files and the cluster contain.
//   - A planner translates the project and computes a deployPlan, without side effects. Dry runs and [Export] use the same
//     planner as a real up.
//   - A deployment writes the plan, with a sender for the files. A rollout then waits for the result.
//
// An operation runs these stages once, and has an imageBuilder build the images that the translation needs. A watch runs one more
// operation for each rebuild.
package up

import (
	"cmp"
	"context"
	"fmt"
	"maps"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// A mode is the reason for which an [operation] runs.
type mode int

const (
	modeUp mode = iota
	// modeRun adds the services that the run command needs, without starting them.
	modeRun
	// modeRebuild rebuilds images for a watch. It sends no files, because the watch continues to send them concurrently.
	modeRebuild
	// modeRedeploy is a rebuild after the compose files have changed. It also sends the files.
	modeRedeploy
)

// inWatch reports whether the operation follows the first deployment of a watch.
func (m mode) inWatch() bool { return m == modeRebuild || m == modeRedeploy }

// An operation takes a project through the stages of up once.
type operation struct {
	Options
	mode   mode
	sender *sender
	// keptImages holds the current images of the services that a rebuild does not build, by their names in the compose files.
	keptImages map[string]string

	// serviceNames maps each service's name in the compose files to its name in the claim. It is nil before the translation.
	serviceNames map[string]string
	// written is the claim that was written, or nil before the write.
	written *steading.Environment
}

func newOperation(o Options, m mode) *operation {
	return &operation{Options: o, mode: m, sender: &sender{Writer: o.Writer, mode: m}}
}

func (op *operation) close() { op.sender.close() }

// Run reads the project, builds its images, writes its Secrets and its claim, sends its files, and waits until its services run.
func (o *Options) Run(ctx context.Context) error {
	if o.Watch || o.Abort.enabled() { // These keep running after the deployment, so only their waits are limited.
		return o.readAndRun(ctx)
	}
	return applyenv.Within(ctx, o.Limit, o.readAndRun)
}

func (o *Options) readAndRun(ctx context.Context) error {
	op := newOperation(*o, modeUp)
	defer op.close()
	if op.Project != nil {
		return op.run(ctx, op.Project)
	}
	p, err := op.Files.Read(ctx)
	if err == nil {
		err = op.splitArguments(ctx, p)
	}
	if err == nil {
		err = op.checkAbort(p)
	}
	switch {
	case err != nil:
		return err
	case op.Watch:
		return op.watch(ctx, p)
	default:
		return op.run(ctx, p)
	}
}

func (op *operation) run(ctx context.Context, p *project.Project) error {
	callerRole := &role{caller: op.Caller}
	pl, err := (&inputReader{Options: &op.Options, mode: op.mode, role: callerRole}).read(ctx, p)
	if err != nil {
		return err
	}
	if err := op.keepImages(pl); err != nil {
		return err
	}
	t, err := op.prepare(ctx, pl)
	if err != nil {
		return err
	}
	secrets := composeSecrets{role: callerRole, of: pl.stored}
	if op.DryRun != client.DryRunClient {
		secrets = secretsOf(ctx, callerRole, pl.stored)
	}
	if op.SecretOnly {
		return op.writeOnlySecrets(ctx, secrets, t.stack)
	}
	op.sender.dialAhead(ctx, pl.stored)
	planned, err := op.plan(ctx, pl, t, secrets)
	if err != nil {
		return err
	}
	planned.notes.print(op.Err)
	if err := op.confirmPlan(ctx, planned); err != nil {
		return err
	}
	sayWhatChanges(op.Err, planned.stored, planned.claim, op.IsDryRun())
	sayLeavingVolumes(op.Streams, planned.stored, planned.claim)
	if op.DryRun == client.DryRunClient {
		return op.showManifest(planned)
	}
	return op.deploy(ctx, pl, &deployment{
		Writer: op.Writer, deployPlan: planned, secrets: secrets, keepsSecrets: secretsAreCurrent(planned.stack, pl.storedSecret), sender: op.sender,
	})
}

// keepImages gives the planner the current images of the services that are not built again.
func (op *operation) keepImages(pl *planner) error {
	warnOfUnsentFiles(op.Err, pl.project, pl.images)
	for service, image := range op.keptImages {
		pl.images[service] = cmp.Or(pl.images[service], image)
	}
	return pl.keepBuiltImages()
}

// prepare returns the translation with its final images. It reports all problems that it can find before it starts a build.
func (op *operation) prepare(ctx context.Context, pl *planner) (translation, error) {
	t, err := pl.translate()
	if err != nil {
		return t, err
	}
	op.serviceNames = t.stack.Names
	if err := pl.checkShared(t); err != nil {
		return t, err
	}
	e, err := pl.claim(t)
	if err != nil {
		return t, err
	}
	builds := pl.builds(t)
	if len(builds)+len(t.stack.Report.With(compose.Refused)) > 0 {
		op.checkImages(ctx, pl.stored, t.stack)
	}
	if err := showReport(op.reportTo(t.stack.Report), pl.project, t.stack.Report, op.Verbose || op.IsDryRun()); err != nil {
		return t, err
	}
	if err := op.sayHowUpDiffers(pl.project, pl.stored); err != nil {
		return t, err
	}
	if err := op.sender.scanFolder(ctx, pl.stored, t.stack, op.SendIgnored); err != nil {
		return t, err
	}
	if len(builds) > 0 {
		built, err := (&imageBuilder{Writer: op.Writer, Flags: op.Flags}).build(ctx, pl.project, e, builds)
		if err != nil {
			return t, err
		}
		maps.Copy(pl.images, built)
		shown := t.stack.Report
		t, err = pl.translate()
		if err != nil {
			return t, err
		}
		sayFindings(op.reportTo(nil), t.stack.Report, "environment", shown) // These findings depend on the registry of a built image.
	}
	warnings := keepUpdates(pl.stored, t.stack)
	warnings.print(op.Err)
	return t, op.pinImages(ctx, pl.stored, t.stack)
}

// plan reads the inputs that depend on the translation, which are the stored Secret and the exits of the pods, and returns the plan.
func (op *operation) plan(ctx context.Context, pl *planner, t translation, secrets composeSecrets) (*deployPlan, error) {
	storedSecret, err := secrets.fit(ctx, t.stack, op.DryRun == client.DryRunClient)
	if err != nil {
		return nil, err
	}
	pl.storedSecret = storedSecret
	op.sender.folder.fit(t.stack, pl.stored)
	e, err := pl.groupedClaim(t)
	if err != nil {
		return nil, err
	}
	if secrets.prefix == "" { // A member's keys have no revisions, so copies of the environment may refer to any of them.
		t.stack.DropUnused(e.Spec)
	}
	op.sender.folder.remember(e)
	if err := secrets.checkComplete(e, t.stack); err != nil {
		return nil, err
	}
	if err := op.Abort.check(t, pl.stored, e); err != nil {
		return nil, err
	}
	exits, err := op.earlierExits(ctx, pl.stored)
	if err != nil {
		return nil, err
	}
	return pl.plan(t, e, exits), nil
}

// earlierExits returns the exits that have happened before this up, if an abort flag is set.
func (op *operation) earlierExits(ctx context.Context, stored *steading.Environment) ([]containercmd.Exit, error) {
	if !op.Abort.enabled() || stored.Status.Power != steading.PowerRunning {
		return nil, nil
	}
	c := op.sender.connect(stored)
	if err := c.logIn(ctx); err != nil {
		return nil, err
	}
	return c.stack.Exits(ctx)
}

// deploy validates and executes a deployment, and waits for the result.
func (op *operation) deploy(ctx context.Context, pl *planner, d *deployment) error {
	if err := d.start(); err != nil {
		return err
	}
	if op.IsDryRun() || op.Guard != nil || !d.writesOnlyClaim() {
		if _, err := d.write(ctx, true); err != nil { // Validate first, so that an invalid claim leaves nothing behind.
			return err
		}
	}
	if op.DryRun == client.DryRunServer {
		return d.showVerdict(ctx)
	}
	err := op.guarded(ctx, func() error { return d.execute(ctx) })
	if d.written {
		op.written = d.claim
	}
	if d.written && !op.mode.inWatch() && op.Project == nil {
		project.Target{Project: pl.project.Name, Folder: pl.project.Folder, Name: op.Name}.Remember(ctx, op.Caller, d.claim, op.Err)
	}
	if err != nil || !op.Wait {
		return err
	}
	r := &rollout{Writer: op.Writer, deployPlan: d.deployPlan, flags: op.Flags, mode: op.mode, began: d.began, private: op.Details}
	if op.Abort.enabled() {
		return (&attachment{rollout: r}).runUntilExit(ctx)
	}
	r.UntilListening = op.mode == modeUp && !op.InCI && !op.Watch
	if len(d.restarts.containers)+len(d.switches) == 0 {
		r.Replacement = trace.ReplacementOf(d.stored)
	}
	e, err := r.await(ctx)
	if err != nil {
		return err
	}
	if !d.keepsSecrets {
		if err := d.secrets.prune(ctx, func() bool { return r.isFinal(ctx) }); err != nil {
			terminal.Say(op.Err, "Warning: cannot remove old values from the Secret: "+err.Error())
		}
	}
	if op.mode == modeRun {
		return nil
	}
	return op.showAddresses(pl.project, e)
}

func (op *operation) writeOnlySecrets(ctx context.Context, secrets composeSecrets, stack *compose.Stack) error {
	if op.IsDryRun() || op.Format != "" {
		return terminal.UsageError("--secret-only cannot be combined with --dry-run or -o, since a Secret is never printed")
	}
	if len(stack.Secret)+len(stack.RuntimeSecret) == 0 {
		terminal.Say(op.Err, "The claim needs no Secret")
		return nil
	}
	secrets.claimFollows = true
	if _, err := secrets.add(ctx, stack); err != nil {
		return err
	}
	_, err := fmt.Fprintf(op.Out, "secret/%s configured\n", secrets.prefix+names.ComposeSecret(secrets.of.Name))
	return err
}
