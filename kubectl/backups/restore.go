package backups

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// reasonNoPath fails a restore whose path is not in the backup.
const reasonNoPath = "NoPath"

type restore struct {
	selection
	caller    *client.Client
	from      string
	service   string
	overwrite bool
	all       bool
	timeout   time.Duration
	consent   Consent
	key       Key
}

func restoreCommand(c *client.Client) *cobra.Command {
	o := &restore{caller: c}
	cmd := &cobra.Command{
		Use:   "restore [[TENANT/]NAME]",
		Short: "Restore a file, a service, a component or a whole environment from a backup",
		Long: `Restore a file, a service, a component or a whole environment from a backup.

With --path the environment keeps running. A missing file is restored in its place. An existing file stays, and the
backup's version is put beside it. Without --path the environment is paused, a safety copy is made, and the data is replaced.`,
		Example: `  # One deleted file, from the newest backup that has it
  kubectl steading restore web --path src/main.go

  # One database, whether it still starts or not
  kubectl steading restore web --component db

  # One service, such as the database of a compose file
  kubectl steading restore web --service db

  # Everything, as it was in one backup
  kubectl steading restore web --from before-upgrade

  # Each environment of the tenant acme, from its newest good backup
  kubectl steading restore --all acme`,
		Args: o.args, ValidArgsFunction: cmdline.CompleteEnvironment(c), RunE: o.run,
	}
	FromFlag(cmd, c, &o.from, "the newest good one")
	o.flags(cmd, "Restore only this component's data; devops is the home with all services", "Restore only this file or folder: absolute, or from the home")
	cmd.Flags().StringVar(&o.service, "service", "", "Restore only this service's dumps, and the volumes that it writes to")
	cmd.Flags().BoolVar(&o.overwrite, "overwrite", false, "Replace what is at the path now, without a safety copy")
	cmd.Flags().BoolVar(&o.all, "all", false, "Restore all environments of the tenant that NAME names, one after the other")
	cmd.Flags().DurationVar(&o.timeout, "timeout", 0, "How long to wait at each step; the restore goes on after that (default: no limit)")
	o.consent.Flags(cmd)
	o.key.Flags(cmd)
	return cmd
}

func (o *restore) args(cmd *cobra.Command, args []string) error {
	if o.all && len(args) != 1 {
		return usageError(cmd, "with --all, name one tenant")
	}
	if len(args) == 0 { // It is the project's.
		return nil
	}
	return oneName(cmd, args)
}

func (o *restore) run(cmd *cobra.Command, args []string) error {
	if err := o.check(cmd, "volume", "overwrite"); err != nil {
		return err
	}
	if o.all {
		return o.runAll(cmd, args[0])
	}
	if o.service != "" && o.Component+o.Path != "" {
		return usageError(cmd, "--service restores a whole service, so it takes neither --component nor --path")
	}
	name, err := project.Named(cmd.Context(), o.caller, args)
	if err != nil {
		return err
	}
	e, err := Source(cmd.Context(), o.caller, name)
	if err != nil {
		return err
	}
	if e.UID == "" {
		return fmt.Errorf("environment %s was deleted; to create it again from a backup: kubectl steading clone %s %[1]s", e.Name, client.NameOf(e))
	}
	if e.Status.Phase == steading.EnvironmentExpired {
		return fmt.Errorf("environment %s has expired; to get its data into a new one: kubectl steading clone %s NEW", e.Name, client.NameOf(e))
	}
	o.caller.Announce(cmd.Context(), cmd.ErrOrStderr(), e)
	b, err := chooseOrLeave(cmd.Context(), o.caller, e, o.from)
	if err != nil {
		return err
	}
	loan, err := o.key.Lend(cmd.Context(), cmdline.Streams(cmd), o.caller, e.Namespace, b)
	if err != nil {
		return err
	}
	status, err := o.carryOut(cmd, e, o.consent.Apply(steading.BackupSource{Export: b.Export, KeySecretRef: loan.Secret}))
	loan.TakeBackIf(cmd.Context(), status != nil)
	if err != nil {
		return err
	}
	return o.report(cmd, e, *status)
}

// sayBackup names the backup that the platform has taken.
func (o *restore) sayBackup(cmd *cobra.Command, namespace, bundle string) {
	_, environment, _ := names.BundleOf(bundle)
	all, _ := list(cmd.Context(), o.caller, client.Scope{Namespaces: []string{namespace}}, environment) // The result names the backup too.
	if i := slices.IndexFunc(all, func(b Backup) bool { return b.status.Bundle == bundle }); i >= 0 {
		terminal.Sayf(cmd.ErrOrStderr(), "Restoring from %s", all[i])
		sayOmissions(cmd.ErrOrStderr(), all[i].NotIncluded)
	}
}

// carryOut returns no status while the restore may still run.
func (o *restore) carryOut(cmd *cobra.Command, e *steading.Environment, from steading.BackupSource) (*restoreStatus, error) {
	spec := restoreSpec{selection: o.selection, Environment: e.Name, EnvironmentUID: e.UID, From: from, Service: o.service, Overwrite: o.overwrite}
	lines := startSteps(cmd.ErrOrStderr())
	r, err := o.submit(cmd, e.Namespace, e.Name, spec)
	if r == nil {
		return nil, err
	}
	if r.Status.Phase == phaseComplete {
		ctx, cancel := client.WithTimeout(cmd.Context(), o.timeout)
		defer cancel()
		awaitResumed(ctx, o.caller, e, steading.Holder{Kind: "TenantRestore", Name: r.Name}, "the data is back", lines)
	}
	return &r.Status, err
}

// submit creates a TenantRestore and follows it. It returns none while the restore may still run.
func (o *restore) submit(cmd *cobra.Command, namespace, name string, spec restoreSpec) (*tenantRestore, error) {
	ctx, ref := cmd.Context(), client.Ref{Resource: restores, Namespace: namespace}
	r := &tenantRestore{TypeMeta: typeMeta("TenantRestore"), ObjectMeta: metav1.ObjectMeta{GenerateName: name + "-"}, Spec: spec}
	if err := create(ctx, o.caller, ref, r); err != nil {
		return &tenantRestore{}, err
	}
	ref.Name = r.Name
	ctx, cancel := client.WithTimeout(ctx, o.timeout)
	defer cancel()
	said := spec.Path != "" // The result of a path names its backup soon enough.
	r, err := follow(ctx, o.caller, ref, startSteps(cmd.ErrOrStderr()), func(r *tenantRestore) progress {
		if r.Status.Bundle != "" && !said {
			said = true
			o.sayBackup(cmd, namespace, r.Status.Bundle)
		}
		return r.Status.progress
	})
	switch {
	case errors.Is(err, errNotBegun): // It would otherwise replace the data when nobody expects it.
		return &tenantRestore{}, errors.Join(fmt.Errorf("restore of %s: %w", name, err), discard(ctx, o.caller, ref))
	case err != nil:
		terminal.Sayf(cmd.ErrOrStderr(), "The restore may go on. To follow it: kubectl get tenantrestore %s -n %s --watch", ref.Name, ref.Namespace)
		return nil, err
	default:
		return r, nil
	}
}

func (o *restore) report(cmd *cobra.Command, e *steading.Environment, status restoreStatus) error {
	if status.Reason == reasonNoPath && o.Component == "" {
		return fmt.Errorf("cannot restore %s: %s; to see the files: kubectl steading backups %s --path FOLDER", e.Name, status.Message, client.NameOf(e))
	}
	if status.Phase != phaseComplete {
		return fmt.Errorf("cannot restore %s: %s", e.Name, status.Message)
	}
	terminal.Sayf(cmd.OutOrStdout(), "%s: %s", client.NameOf(e), strings.TrimSuffix(status.Message, "; "+strings.Join(status.Notes, "; ")))
	sayNotes(cmd.ErrOrStderr(), status.progress)
	if steading.SyncedVolume(e.Spec.Volumes) != nil && o.service+o.Component+o.Path == "" {
		terminal.Sayf(cmd.ErrOrStderr(), "It has the backup's copy of the project's folder too. A running watch sends yours again, and so does kubectl steading sync %s", client.NameOf(e))
	}
	if status.SafetyExport != "" {
		o.sayUndo(cmd.ErrOrStderr(), client.NameOf(e), status.SafetyExport)
	}
	return nil
}

// sayUndo prints the command that restores the same data from the safety copy.
func (o *restore) sayUndo(w io.Writer, target, safetyExport string) {
	flags := ""
	if o.Component != "" {
		flags = " --component " + o.Component
	} else if o.service != "" {
		flags = " --service " + o.service
	}
	if o.consent.ExternalBuckets {
		flags += " --restore-external-buckets"
	}
	terminal.Sayf(w, "To undo this: kubectl steading restore %s --from %s%s", target, safetyExport, flags)
}
