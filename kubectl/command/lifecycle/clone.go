package lifecycle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/draft"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/backups"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

// Clone holds the options of the clone command.
type Clone struct {
	applyenv.Writer
	// Source is the name of the environment to copy. Copies lists the names of the new environments.
	Source string
	Copies []string
	// From is the name of the backup to copy. If it is empty, a new backup is created.
	From string
	// On is the name of the Context that the copies run on. The default is the source claim's spec.contextRef.
	On      string
	Key     backups.Key
	Consent backups.Consent
}

// Run creates the copies, and waits until they run with their data.
func (o *Clone) Run(ctx context.Context) error {
	switch {
	case o.IsDryRun() && o.From == "":
		return terminal.UsageError("--dry-run does not create a backup: select an existing backup with --from")
	case o.Format != "" && len(o.Copies) > 1:
		return terminal.UsageError("-o can print only one manifest: specify only one new environment, or omit -o")
	}
	ctx, cancel := client.WithTimeout(ctx, o.Limit)
	defer cancel()
	source, err := o.Caller.BackupSource(ctx, o.Source)
	if err != nil {
		return err
	}
	free, err := o.freeNames(ctx, source, o.Copies)
	if err != nil {
		return err
	}
	if err := o.checkTarget(ctx, source.Namespace, free[0]); err != nil {
		return err
	}
	first, err := o.Caller.Clone(ctx, source, free[0], client.CloneOptions{Export: o.From, Progress: o.Err})
	if errors.Is(err, client.ErrTimeout) {
		return fmt.Errorf("%w after %s, and no copy was created: when the backup is complete, repeat the command with --from", err, o.Limit)
	}
	if err != nil {
		return err
	}
	terminal.Say(o.Err, "Copying "+first.Backup.String())
	first.Environment.Spec.From = new(o.Consent.Apply(*first.Environment.Spec.From))
	if o.On != "" {
		first.Environment.Spec.ContextRef = &steading.ContextReference{Name: o.On}
	}
	if o.IsDryRun() {
		return o.create(ctx, first.Environment, free)
	}
	loan, err := o.Key.Upload(ctx, o.Streams, o.Caller, source.Namespace, first.Backup)
	if err != nil {
		return err
	}
	first.Environment.Spec.From.KeySecretRef = loan.Secret
	err = o.create(ctx, first.Environment, free)
	loan.DeleteIf(ctx, err == nil && o.Wait)
	return err
}

// freeNames validates the copies' names and checks that they are unused, before a backup is created for them.
func (o *Clone) freeNames(ctx context.Context, source *steading.Environment, texts []string) (free []string, _ error) {
	for _, text := range texts {
		name, err := client.ParseEnvironment(text)
		if err != nil {
			return nil, err
		}
		if tenant := client.TenantOf(source); cmp.Or(name.Tenant, tenant) != tenant {
			return nil, fmt.Errorf("a copy must be in tenant %s: write %s without a tenant", tenant, name.Name)
		}
		e := &steading.Environment{
			ObjectMeta: metav1.ObjectMeta{Namespace: source.Namespace, Name: name.Name}, Spec: steading.EnvironmentSpec{Type: steading.TypeRuntime},
		}
		ref := client.RefOf(e)
		ref.DryRun = true
		err = o.Caller.CreateOwn(ctx, e, func() error { return o.Caller.Create(ctx, ref, manifest.Of(e)) })
		if kerrors.IsAlreadyExists(err) || slices.Contains(free, name.Name) {
			return nil, fmt.Errorf("the name %s is taken in tenant %s: choose another name, or replace that environment's data with "+
				"kubectl steading restore %[2]s/%[1]s --data-from %[3]s", name.Name, client.TenantOf(source), source.Name)
		}
		if err != nil {
			return nil, err
		}
		free = append(free, name.Name)
	}
	return free, nil
}

// targetRefusals are the reasons for which admission rejects a context, regardless of the environment's spec.
var targetRefusals = []xpv2.ConditionReason{
	steading.ReasonUnknownContext, steading.ReasonContextNotRunning, steading.ReasonContextFull, steading.ReasonPlatformDenied,
}

// checkTarget returns an error if the context of --on accepts no environment, before a backup or a claim is created.
func (o *Clone) checkTarget(ctx context.Context, namespace, name string) error {
	if o.On == "" || o.IsDryRun() {
		return nil
	}
	e := &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		// Admission places only an environment that has a version.
		Spec: steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1", ContextRef: &steading.ContextReference{Name: o.On}},
	}
	plan, err := draft.Evaluate(ctx, o.Caller, e, client.ProviderTimeout)
	if slices.Contains(targetRefusals, xpv2.ConditionReason(plan.Verdict.Reason)) {
		return fmt.Errorf("cannot create a copy on %s: %s", o.On, plan.Verdict.Message)
	}
	return err
}

// create creates all copies before it waits for the first, so that they are restored concurrently.
func (o *Clone) create(ctx context.Context, template *steading.Environment, names []string) (err error) {
	var copies []*steading.Environment
	for _, name := range names {
		e := template.DeepCopy()
		e.Name = name
		if err := o.Submit(ctx, e); err != nil {
			return err
		}
		if err := o.Report(e, "created"); err != nil {
			return err
		}
		copies = append(copies, e)
	}
	for _, e := range copies {
		err = errors.Join(err, o.awaitData(ctx, e))
		if ctx.Err() != nil {
			break
		}
	}
	return err
}

// awaitData waits until a copy is running, and prints the message of its Restored condition, which may name a safety copy. It fails if
// the copy has not received all data.
func (o *Clone) awaitData(ctx context.Context, e *steading.Environment) error {
	var result string
	var missingData error
	var placed bool
	filled := func(c *trace.Chain) bool {
		now, ok := c.Claim.(*steading.Environment)
		if !ok {
			return false
		}
		if !placed && now.Status.Context != nil {
			placed = true
			o.Caller.AnnouncePlacement(ctx, o.Err, now)
		}
		restored := now.Status.GetCondition(steading.ConditionRestored)
		result = restored.Message
		missingData = datagaps.Failure(now, now.Spec.From, datagaps.Of(now))
		return c.State.Urgency() == 0 && restored.Status == corev1.ConditionTrue
	}
	err := o.Await(ctx, e, filled, func(c *trace.Chain) bool { return c.Failed() || c.BundleRefused() })
	if err == nil && missingData == nil && result != "" {
		terminal.Say(o.Err, e.Name+": "+result)
	}
	return errors.Join(err, missingData)
}
