package backups

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

type backup struct {
	caller        *client.Client
	name, keepFor string
	wait          bool
	timeout       time.Duration
	lock          lock
}

func backupCommand(c *client.Client) *cobra.Command {
	o := &backup{caller: c}
	cmd := &cobra.Command{
		Use:   "backup [[TENANT/]NAME]",
		Short: "Make an encrypted, incremental backup of an environment",
		Example: `  # Back it up, and wait until the backup is verified
  kubectl steading backup web

  # With a name, for two weeks
  kubectl steading backup web --name before-upgrade --keep-for 14d

  # So that not even the platform can open it
  kubectl steading backup web --passphrase`,
		Args: oneName, ValidArgsFunction: cmdline.CompleteEnvironment(c), RunE: o.run,
	}
	cmd.Flags().StringVar(&o.name, "name", "", "Name of the backup (default: the environment's, with the time in UTC)")
	cmd.Flags().StringVar(&o.keepFor, "keep-for", "", "Delete the backup after this long, such as 14d (default: it stays)")
	cmd.Flags().BoolVar(&o.wait, "wait", true, "Print progress until it is done")
	cmd.Flags().DurationVar(&o.timeout, "timeout", 0, "How long to wait; the backup goes on after that (default: no limit)")
	o.lock.flags(cmd, "passphrase-file")
	return project.InFolder(c, cmd)
}

func (o *backup) run(cmd *cobra.Command, args []string) error {
	ctx, stderr := cmd.Context(), cmd.ErrOrStderr()
	if o.keepFor != "" && steading.Period(o.keepFor).Duration() == 0 {
		return usageError(cmd, "--keep-for takes one number and one of s, m, h, d, such as 14d")
	}
	e, err := o.caller.Environment(ctx, args[0])
	if err != nil {
		return err
	}
	spec := exportSpec{KeepFor: steading.Period(o.keepFor)}
	if spec.Encryption, err = o.lock.encryption(cmd); err != nil {
		return err
	}
	ref, err := begin(ctx, o.caller, e, o.name, spec)
	if err != nil {
		return err
	}
	if !o.wait {
		terminal.Sayf(cmd.OutOrStdout(), "Backup %s has begun", ref.Name)
		return nil
	}
	ctx, cancel := client.WithTimeout(ctx, o.timeout)
	defer cancel()
	lines := startSteps(stderr)
	b, err := finish(ctx, o.caller, ref, stderr)
	if err != nil {
		return err
	}
	awaitResumed(ctx, o.caller, e, steading.Holder{Kind: "TenantExport", Name: ref.Name}, "the data is saved", lines)
	if !b.good() {
		return fmt.Errorf("backup %s; the rest of the environment is saved", b.verdict())
	}
	terminal.Sayf(cmd.OutOrStdout(), "Backup %s is complete: %s, paused for %ds", b.Export, terminal.Bytes(b.Size), b.status.PausedSeconds)
	return nil
}

// begin creates a TenantExport of one environment. The name may be empty.
func begin(ctx context.Context, c *client.Client, e *steading.Environment, name string, spec exportSpec) (client.Ref, error) {
	spec.Environments = []string{e.Name}
	ref := client.Ref{Resource: Exports, Namespace: e.Namespace}
	x := &Export{TypeMeta: typeMeta("TenantExport"), ObjectMeta: metav1.ObjectMeta{Name: cmp.Or(name, names.RequestedExport(e.Name, time.Now()))}, Spec: spec}
	err := create(ctx, c, ref, x)
	if kerrors.IsAlreadyExists(err) && name != "" {
		return ref, fmt.Errorf("there is a backup %s already: choose another --name", name)
	}
	if kerrors.IsAlreadyExists(err) { // Two were asked for in one second.
		x.Name, x.GenerateName = "", x.Name+"-"
		err = create(ctx, c, ref, x)
	}
	ref.Name = x.Name
	return ref, err
}

// finish waits until a TenantExport of one environment has ended with a bundle, good or not.
func finish(ctx context.Context, c *client.Client, ref client.Ref, out io.Writer) (Backup, error) {
	x, err := follow(ctx, c, ref, startSteps(out), func(x *Export) progress {
		if len(x.Status.Environments) == 0 {
			return progress{}
		}
		return x.Status.Environments[0].progress
	})
	if errors.Is(err, errNotBegun) { // It would otherwise pause the environment when nobody expects it.
		err = errors.Join(err, discard(ctx, c, ref))
	}
	if ctx.Err() != nil {
		terminal.Sayf(out, "The backup goes on. To stop it: kubectl delete tenantexport %s -n %s", ref.Name, ref.Namespace)
	}
	if err != nil {
		return Backup{}, fmt.Errorf("backup %s: %w", ref.Name, err)
	}
	b := Of([]Export{*x}, "")[0]
	if !b.sealed() {
		return Backup{}, fmt.Errorf("cannot back up %s: %s", b.Environment, b.Message)
	}
	sayOmissions(out, b.NotIncluded)
	sayNotes(out, b.status.progress)
	if why := b.status.Restarted; why != "" {
		terminal.Sayf(out, "Restarted instead of frozen: %s", why)
	}
	return b, nil
}

// Begin asks for a backup with the default settings, and returns once the platform has taken or refused it.
func Begin(ctx context.Context, c *client.Client, e *steading.Environment) error {
	ref, err := begin(ctx, c, e, "", exportSpec{})
	if err != nil {
		return err
	}
	var last progress
	_, err = follow(ctx, c, ref, startSteps(io.Discard), func(x *Export) progress {
		if len(x.Status.Environments) > 0 {
			last = x.Status.Environments[0].progress
		}
		if last.Phase == "" || last.Phase == phasePending && (last.Message == "" || last.Reason == steading.ReasonNoDestination) {
			return last
		}
		return progress{Phase: phaseComplete} // That ends the wait.
	})
	switch {
	case err != nil: // It would otherwise pause the environment when nobody expects it.
		return errors.Join(err, discard(ctx, c, ref))
	case last.Phase == phaseFailed, last.Phase == phaseSkipped:
		return errors.New(last.Message)
	default:
		return nil
	}
}
