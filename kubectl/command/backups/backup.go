package backups

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

type backup struct {
	caller        *client.Client
	name, keepFor string
	wait, files   bool
	timeout       time.Duration
	lock          encryptionFlags
}

func backupCommand(c *client.Client) *cobra.Command {
	o := &backup{caller: c}
	cmd := &cobra.Command{
		Use:   "backup [[TENANT/]NAME]",
		Short: "Create an encrypted, incremental backup of an environment",
		Example: `  # Back up an environment, and wait until the backup is verified
  kubectl steading backup web

  # Name the backup, and keep it for two weeks
  kubectl steading backup web --name before-upgrade --keep-for 14d

  # Copy databases as files, which are much faster to clone
  kubectl steading backup shop-main --files

  # Encrypt with a passphrase, so that the platform cannot decrypt the backup
  kubectl steading backup web --passphrase`,
		Args: oneName, ValidArgsFunction: cmdline.CompleteEnvironment(c), RunE: o.run,
	}
	cmd.Flags().StringVar(&o.name, "name", "", "Name of the backup (default: the environment's name and the time in UTC)")
	cmd.Flags().StringVar(&o.keepFor, "keep-for", "", "Delete the backup after this long, such as 14d (default: never)")
	cmd.Flags().BoolVar(&o.files, "files", false, "Copy the files of databases instead of dumping them; restores need the same major version and passwords")
	cmd.Flags().BoolVar(&o.wait, "wait", true, "Print progress until the backup is complete")
	cmd.Flags().DurationVar(&o.timeout, "timeout", 0, "How long to wait; the backup continues after a timeout (default: no limit)")
	o.lock.flags(cmd, "passphrase-file")
	return project.InFolder(c, cmd)
}

func (o *backup) run(cmd *cobra.Command, args []string) error {
	ctx, stderr := cmd.Context(), cmd.ErrOrStderr()
	if o.keepFor != "" && steading.Period(o.keepFor).Duration() == 0 {
		return usageError(cmd, "--keep-for takes one number and a unit (s, m, h or d), such as 14d")
	}
	e, err := o.caller.Environment(ctx, args[0])
	if err != nil {
		return err
	}
	spec := backupv1.TenantExportSpec{KeepFor: steading.Period(o.keepFor), Files: o.files}
	spec.Encryption, err = o.lock.encryption(cmd)
	if err != nil {
		return err
	}
	ref, err := o.caller.StartBackup(ctx, e, o.name, spec)
	if err != nil {
		return err
	}
	if !o.wait {
		terminal.Sayf(cmd.OutOrStdout(), "Backup %s has started", ref.Name)
		return nil
	}
	ctx, cancel := client.WithTimeout(ctx, o.timeout)
	defer cancel()
	lines := client.NewSteps(stderr)
	b, err := o.caller.AwaitBackup(ctx, ref, stderr)
	if err != nil {
		return err
	}
	o.caller.AwaitResumed(ctx, e, steading.Holder{Kind: "TenantExport", Name: ref.Name}, "the data is saved", lines)
	if b.Defect != nil && b.Defect.Reason == steading.ReasonRestoreUnfinished {
		return fmt.Errorf("backup %s; to see the remedies, run kubectl steading why %s", b.DescribeDefect(), client.NameOf(e))
	}
	if !b.Good() {
		return fmt.Errorf("backup %s; the rest of the environment is saved", b.DescribeDefect())
	}
	terminal.Sayf(cmd.OutOrStdout(), "Backup %s is complete: %s, paused for %ds", b.Export, terminal.Bytes(b.Size), b.Status.PausedSeconds)
	return nil
}
