package backups

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

type restore struct {
	selection
	caller    *client.Client
	from      string
	dataFrom  string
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

With --path, the environment keeps running. A missing file is restored to its original path. An existing file is kept, and the
backup's version is written next to it. Without --path, the environment is paused, a safety copy is taken, and the data is replaced.

With --data-from, the data comes from another environment's backup. The home and the synced directory are kept, and the one-off
services that depend on the data run again. If a hook fails, the environment stays stopped.`,
		Example: `  # Restore a deleted file from the newest backup that contains it
  kubectl steading restore web --path src/main.go

  # Restore one database, even if it no longer starts
  kubectl steading restore web --component db

  # Restore one service, such as the database of a compose file
  kubectl steading restore web --service db

  # Restore the whole environment from a specific backup
  kubectl steading restore web --from before-upgrade

  # Replace the databases and volumes with those of a seed
  kubectl steading restore web --data-from web-main

  # Restore each environment of the tenant acme from its newest usable backup
  kubectl steading restore --all acme`,
		Args: o.args, ValidArgsFunction: cmdline.CompleteEnvironment(c), RunE: o.run,
	}
	FromFlag(cmd, c, &o.from, "the newest usable backup")
	o.flags(cmd, "Restore only this component's data; the value \"devops\" selects the home and all services", "Restore only this file or directory: absolute, or relative to the home")
	cmd.Flags().StringVar(&o.service, "service", "", "Restore only this service's dumps, and the volumes that it writes to")
	cmd.Flags().StringVar(&o.dataFrom, "data-from", "", "Refresh the data from a backup of this `ENVIRONMENT` in the same tenant, and keep the home and the synced directory")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("data-from", func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		return cmdline.CompleteEnvironment(c)(cmd, nil, typed)
	}))
	cmd.Flags().BoolVar(&o.overwrite, "overwrite", false, "Overwrite existing files at the path, without a safety copy")
	cmd.Flags().BoolVar(&o.all, "all", false, "Treat NAME as a tenant, and restore all of its environments one at a time")
	cmd.Flags().DurationVar(&o.timeout, "timeout", 0, "How long to wait; the restore continues after a timeout (default: no limit)")
	o.consent.Flags(cmd)
	o.key.Flags(cmd)
	return cmd
}

func (o *restore) args(cmd *cobra.Command, args []string) error {
	if o.all && len(args) != 1 {
		return usageError(cmd, "with --all, name one tenant")
	}
	if len(args) == 0 { // Without an argument, the project's environment is restored.
		return nil
	}
	return oneName(cmd, args)
}

func (o *restore) run(cmd *cobra.Command, args []string) error {
	if err := o.check(cmd, "volume", "overwrite"); err != nil {
		return err
	}
	if o.dataFrom != "" && (o.all || o.Path != "") {
		return usageError(cmd, "--data-from replaces whole volumes and databases of one environment, so it cannot be combined with --all or --path")
	}
	if o.all {
		return o.runAll(cmd, args[0])
	}
	if o.service != "" && o.Component+o.Path != "" {
		return usageError(cmd, "--service restores a whole service, so it cannot be combined with --component or --path")
	}
	name, err := project.Named(cmd.Context(), o.caller, args)
	if err != nil {
		return err
	}
	e, err := o.caller.BackupSource(cmd.Context(), name)
	if err != nil {
		return err
	}
	if e.UID == "" {
		return fmt.Errorf("environment %s was deleted; to create it again from a backup: kubectl steading clone %s %[1]s", e.Name, client.NameOf(e))
	}
	if e.Status.Phase == steading.EnvironmentExpired {
		return fmt.Errorf("environment %s has expired; to restore its data into a new environment: kubectl steading clone %s NEW", e.Name, client.NameOf(e))
	}
	o.caller.Announce(cmd.Context(), cmd.ErrOrStderr(), e)
	b, err := o.choose(cmd, e)
	if err != nil {
		return err
	}
	loan, err := o.key.Upload(cmd.Context(), cmdline.Streams(cmd), o.caller, e.Namespace, b)
	if err != nil {
		return err
	}
	from := steading.BackupSource{Export: b.Export, KeySecretRef: loan.Secret}
	if b.Environment != e.Name {
		from.Environment = b.Environment
	}
	status, err := o.carryOut(cmd, e, o.consent.Apply(from))
	loan.DeleteIf(cmd.Context(), status != nil)
	if err != nil {
		return err
	}
	if err := o.report(cmd, e, *status); err != nil || o.dataFrom == "" || !datagaps.Has(status.Progress) {
		return err
	}
	return datagaps.Failure(e, &from, status.Message)
}

// choose returns the backup to restore. Its Export is empty if the platform chooses the backup.
func (o *restore) choose(cmd *cobra.Command, e *steading.Environment) (client.Backup, error) {
	if o.dataFrom == "" {
		return chooseIfRequired(cmd.Context(), o.caller, e, o.from)
	}
	name, err := client.ParseEnvironment(o.dataFrom)
	if err != nil {
		return client.Backup{}, fmt.Errorf("--data-from: %w", err)
	}
	if tenant := client.TenantOf(e); cmp.Or(name.Tenant, tenant) != tenant {
		return client.Backup{}, fmt.Errorf("data cannot be copied between tenants: --data-from must name an environment of %s", tenant)
	}
	if o.from != "" {
		seed := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: name.Name}}
		return o.caller.ChooseBackup(cmd.Context(), seed, o.from, io.Discard)
	}
	if err := o.caller.AwaitSeedBackups(cmd.Context(), e.Namespace, name.Name, cmd.ErrOrStderr()); err != nil {
		return client.Backup{}, fmt.Errorf("cannot refresh %s: %w", e.Name, err)
	}
	b, err := o.caller.ChooseSeedBackup(cmd.Context(), e.Namespace, name.Name)
	if err != nil {
		return client.Backup{}, fmt.Errorf("cannot refresh %s: %w", e.Name, err)
	}
	if b.Note != "" { // The backup itself is printed once the platform has accepted it.
		terminal.Say(cmd.ErrOrStderr(), b.Note)
	}
	return b.Backup, nil
}

// carryOut runs the restore and returns its status. The status is nil if the restore may still be running.
func (o *restore) carryOut(cmd *cobra.Command, e *steading.Environment, from steading.BackupSource) (*backupv1.TenantRestoreStatus, error) {
	spec := backupv1.TenantRestoreSpec{Selection: o.Selection, Environment: e.Name, EnvironmentUID: e.UID, From: from, Service: o.service, Overwrite: o.overwrite}
	spec.Refresh = o.dataFrom != ""
	lines := client.NewSteps(cmd.ErrOrStderr())
	ctx, cancel := client.WithTimeout(cmd.Context(), o.timeout) // The wait after the restore gets only the remaining time.
	defer cancel()
	r, err := o.caller.Restore(cmd.Context(), e.Namespace, e.Name, spec, client.RestoreOptions{Timeout: o.timeout, Progress: cmd.ErrOrStderr()})
	if r == nil {
		return nil, err
	}
	holder, done := steading.Holder{Kind: "TenantRestore", Name: r.Name}, "the data is restored"
	touched := func(s backupv1.StoreProgress) bool { return s.State != backupv1.StoreWaiting }
	switch {
	case r.Status.Phase == backupv1.Complete:
	case spec.Refresh && r.Status.Phase == backupv1.Failed && slices.ContainsFunc(r.Status.Stores, touched):
		o.caller.AwaitKeptStopped(ctx, e, holder, lines)
		return &r.Status, err
	case !spec.Refresh && slices.ContainsFunc(r.Status.Stores, func(s backupv1.StoreProgress) bool { return s.Errors != "" }):
		done = "some statements have failed" // Wait in this case too, because the user's next command is likely to repair the database.
	default:
		return &r.Status, err
	}
	o.caller.AwaitResumed(ctx, e, holder, done, lines)
	return &r.Status, err
}

func (o *restore) report(cmd *cobra.Command, e *steading.Environment, status backupv1.TenantRestoreStatus) error {
	if status.Reason == backupv1.ReasonNoPath && o.Component == "" {
		return fmt.Errorf("cannot restore %s: %s; to see the files: kubectl steading backups %s --path DIRECTORY", e.Name, status.Message, client.NameOf(e))
	}
	if status.Phase != backupv1.Complete {
		return fmt.Errorf("cannot restore %s: %s", e.Name, status.Message)
	}
	terminal.Sayf(cmd.OutOrStdout(), "%s: %s", client.NameOf(e), strings.TrimSuffix(status.Message, "; "+strings.Join(status.Notes, "; ")))
	client.PrintNotes(cmd.ErrOrStderr(), status.Progress)
	switch {
	case o.dataFrom != "":
		terminal.Say(cmd.ErrOrStderr(), "The home and any synced directory were kept.")
	case steading.SyncedVolume(e.Spec.Volumes) != nil && o.service+o.Component+o.Path == "":
		terminal.Sayf(cmd.ErrOrStderr(), "The synced project directory was also restored from the backup. "+
			"To upload your local files again, keep \"up --watch\" running, or run kubectl steading sync %s", client.NameOf(e))
	}
	if status.SafetyExport == "" || status.SafetyExport == o.from { // After an unfinished refresh, no new safety copy is taken.
		return nil
	}
	target := client.NameOf(e)
	if o.dataFrom != "" { // Undo a refresh with another refresh, which keeps the files that have changed since.
		target += " --data-from " + e.Name
	}
	o.printUndo(cmd.ErrOrStderr(), target, status.SafetyExport)
	return nil
}

// printUndo prints the command that restores the same data from the safety copy.
func (o *restore) printUndo(w io.Writer, target, safetyExport string) {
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
