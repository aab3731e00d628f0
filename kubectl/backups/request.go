package backups

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/apis/backup/answer"
	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
)

// ask sends a BundleRequest, and gives the platform the key of the backup for its duration.
func ask(cmd *cobra.Command, c *client.Client, e *steading.Environment, b client.Backup, key *Key, spec backupv1.BundleRequestSpec, use func(answer.Answer) error) error {
	ctx := cmd.Context()
	loan, err := key.Lend(cmd.Context(), cmdline.Streams(cmd), c, e.Namespace, b)
	if err != nil {
		return err
	}
	defer loan.TakeBack(cmd.Context())
	spec.From = steading.BackupSource{Export: b.Export, Environment: e.Name, KeySecretRef: loan.Secret}
	return c.RequestBundle(ctx, e, spec, cmd.ErrOrStderr(), use)
}

// chooseOrLeave leaves the choice to the platform, which sees the bucket, unless the backup is named or needs a key.
func chooseOrLeave(ctx context.Context, c *client.Client, e *steading.Environment, export string) (client.Backup, error) {
	b, err := c.ChooseBackup(ctx, e, export, io.Discard)
	if export == "" && !b.NeedsKey {
		b = client.Backup{Environment: e.Name}
	}
	return b, err
}
