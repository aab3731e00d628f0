// Package cli implements the operator's commands for managing keys, exporting and importing bundles as files, and recovering a lost control
// plane. See docs/operate/recovery.md. The commands are available as kubectl steading bundles.
package cli

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/rest"
)

// Command returns the parent command. Subcommands that need the platform call config.
func Command(config func() (*rest.Config, error)) *cobra.Command {
	c := &session{config: config}
	parent := &cobra.Command{
		Use:   "bundles",
		Short: "Manage backup keys and the backup bucket, and run a disaster recovery",
		Example: `  # Generate the keys (needed only once), and keep their file outside the cluster
  (umask 077 && set -C && kubectl steading bundles keys >backup-keys.yaml) && kubectl create -f backup-keys.yaml

  # Verify a tenant's bundles by reading them in full
  kubectl steading bundles verify acme

  # Restore a deleted tenant and its environments
  kubectl steading bundles import-tenant acme

  # Prepare for the loss of the control plane, and rebuild it
  kubectl steading bundles kit kit.age --recipient age1...
  kubectl steading bundles recover --kit kit.age -i kit.key`,
		// Without Args and RunE, a mistyped subcommand would print the help and succeed.
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return fmt.Errorf("name a command: see %s --help", cmd.CommandPath())
		},
	}
	parent.AddCommand(c.keyCommands()...)
	parent.AddCommand(c.bucketCommands()...)
	parent.AddCommand(c.fileCommands()...)
	parent.AddCommand(c.kitCommands()...)
	parent.AddCommand(c.importTenantCommand())
	flags := parent.PersistentFlags()
	flags.StringVar(&c.KitFile, "kit", "", "Read the bucket settings and the keys from this recovery kit instead of the platform")
	flags.StringVarP(&c.Identity, "identity", "i", "", "File with the age identity that decrypts the recovery kit")
	flags.StringVar(&c.Endpoint, "endpoint", "", "URL at which this computer reaches the S3 server, if it differs from the URL that the provider uses")
	// The kubectl plugin's help hides inherited flags, so register the persistent flags on each subcommand too.
	for _, cmd := range parent.Commands() {
		flags.VisitAll(func(f *pflag.Flag) { cmd.Flags().VarP(f.Value, f.Name, f.Shorthand, f.Usage) })
	}
	return parent
}

type runner interface {
	run(ctx context.Context, c *session) error
}

// command returns a command that stores its positional arguments through the given pointers, and then runs r. required is the minimum
// number of arguments.
func (c *session) command(r runner, use, short string, required int, into ...*string) *cobra.Command {
	return &cobra.Command{Use: use, Short: short, RunE: func(cmd *cobra.Command, args []string) error {
		if len(args) < required || len(args) > len(into) {
			return fmt.Errorf("usage: %s", cmd.UseLine())
		}
		for i, arg := range args {
			*into[i] = arg
		}
		c.out = cmd.OutOrStdout()
		if err := r.run(cmd.Context(), c); err != nil {
			return errors.Join(err, c.rejected)
		}
		return nil
	}}
}

func (c *session) keyCommands() []*cobra.Command {
	k := &keysCommand{}
	keys := c.command(k, "keys", "Print a Secret with new keys, for kubectl create", 0)
	keys.Flags().StringVar(&k.Name, "name", "backup-keys", "Name of the Secret")
	return []*cobra.Command{keys, c.command(publicCommand{}, "public", "Print the platform's age recipient and public signing key", 0)}
}

func (c *session) bucketCommands() []*cobra.Command {
	l, v := &listCommand{}, &verifyCommand{}
	return []*cobra.Command{
		c.command(l, "list [TENANT[/EXPORT]]", "List the bundles in the bucket", 0, &l.Folder),
		c.command(v, "verify [TENANT[/EXPORT] | BUNDLE]", "Verify bundles by reading them in full", 0, &v.Folder),
		c.deleteCommand(),
	}
}

func (c *session) deleteCommand() *cobra.Command {
	const short = "Permanently delete bundles from the bucket, incremental backups before their bases"
	return &cobra.Command{Use: "delete BUNDLE...", Short: short, RunE: func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return fmt.Errorf("usage: %s", cmd.UseLine())
		}
		c.out = cmd.OutOrStdout()
		c.warnings = cmd.ErrOrStderr()
		return deleteCommand{Bundles: args}.run(cmd.Context(), c)
	}}
}

func (c *session) fileCommands() []*cobra.Command {
	e, i := &exportCommand{}, &importCommand{}
	exporting := c.command(e, "export BUNDLE FILE", "Write a bundle as one file", 2, &e.Bundle, &e.File)
	exporting.Flags().StringSliceVarP(&e.Recipient, "recipient", "r", nil, "age public keys to encrypt the file to (default: the bundle's recipients)")
	importing := c.command(i, "import FILE", "Verify an exported bundle file, and upload it to the bucket", 1, &i.File)
	importing.Flags().StringVar(&i.Signer, "signer", "", "Public signing key of the platform that wrote the file, if it was a different platform")
	importing.Flags().BoolVar(&i.DryRun, "dry-run", false, "Only verify the file")
	return []*cobra.Command{exporting, importing}
}

func (c *session) kitCommands() []*cobra.Command {
	k, r := &kitCommand{}, &recoverCommand{}
	kit := c.command(k, "kit FILE", "Write a recovery kit, an encrypted file for rebuilding the control plane", 1, &k.File)
	kit.Flags().StringSliceVarP(&k.Recipient, "recipient", "r", nil, "age public keys to encrypt the kit to. Keep the private keys outside the platform")
	utilruntime.Must(kit.MarkFlagRequired("recipient"))
	recovering := c.command(r, "recover", "Recreate the objects in the recovery kit (--kit) on a new control plane", 0)
	recovering.Flags().DurationVar(&r.Timeout, "timeout", 5*time.Minute, "How long to wait for a tenant's namespace")
	return []*cobra.Command{kit, recovering}
}

func (c *session) importTenantCommand() *cobra.Command {
	i := &importTenantCommand{}
	cmd := c.command(i, "import-tenant TENANT", "Create a tenant and its environments from backups of this platform or, with --kit, of another platform", 1, &i.Tenant)
	flags := cmd.Flags()
	flags.StringSliceVarP(&i.Environments, "environment", "e", nil, "Import only these environments (default: all that have a backup, including deleted environments)")
	flags.StringVar(&i.As, "as-tenant", "", "Name of the imported tenant (default: its original name)")
	flags.BoolVar(&i.DryRun, "dry-run", false, "Only print what would be created")
	flags.StringVar(&i.OwnEndpoint, "own-endpoint", "", "With --kit, URL at which this computer reaches the S3 server of the target platform")
	flags.DurationVar(&i.Timeout, "timeout", 5*time.Minute, "How long to wait for the tenant's namespace")
	return cmd
}
