// Package contexts implements the context command, which registers and removes a tenant's cluster.
package contexts

import (
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Command returns the context command.
func Command(c *client.Client) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "context",
		Short:   "Register or remove a tenant's own cluster",
		Example: "  kubectl steading context add acme/lab --from-kubeconfig lab.yaml",
		Args:    cobra.NoArgs,
		RunE:    func(*cobra.Command, []string) error { return terminal.UsageError("name the subcommand add or remove") },
	}
	cmd.AddCommand(addCommand(c), removeCommand(c))
	return cmd
}

func addCommand(c *client.Client) *cobra.Command {
	o := &Add{Writer: applyenv.Writer{Caller: c}}
	var capacity int32
	cmd := &cobra.Command{
		Use:   "add [TENANT/]NAME",
		Short: "Register a cluster from its kubeconfig",
		Long: `Create a cluster-admin ServiceAccount on the cluster, store its token in a Secret of the tenant, and create the Context.

The kubeconfig's own credential is not stored. Repeat the command to rotate the token, or to change the Context; omitted flags keep their settings.`,
		Example: `  # Register a k3s server with URLs, and print the Context for git
  kubectl steading context add acme/server --from-kubeconfig k3s.yaml --server https://203.0.113.7:6443 --zone apps.example.com -o yaml`,
		Args:              cmdline.OneName,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Name = args[0]
			if cmd.Flags().Changed("max-environments") {
				o.MaxEnvironments = &capacity
			}
			return o.Run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	o.Cluster.addFlags(f)
	f.StringVar(&o.Server, "server", "", "`URL` at which the platform reaches the cluster's API server (default: from the kubeconfig)")
	f.Int32Var(&capacity, "max-environments", 0, "Maximum number of environments on the cluster (default 20)")
	o.Addresses.AddFlags(cmd)
	f.BoolFunc("wildcard-certificate", "Use the ingress controller's certificate for *.ZONE", func(text string) error {
		has, err := strconv.ParseBool(text)
		o.WildcardCertificate = &has
		return err
	})
	f.BoolVarP(&o.Yes, "yes", "y", false, "Do not prompt for confirmation")
	o.AddDryRunFlags(cmd)
	o.AddWaitFlag(cmd)
	f.DurationVar(&o.Timeout, "timeout", 2*time.Minute, "How long to wait; 0 means no limit")
	return cmd
}

func removeCommand(c *client.Client) *cobra.Command {
	o := &Remove{Caller: c}
	cmd := &cobra.Command{
		Use:               "remove [TENANT/]NAME",
		Short:             "Delete a Context without environments, and Steading's objects on its cluster",
		Example:           "  kubectl steading context remove acme/lab --from-kubeconfig lab.yaml",
		Args:              cmdline.OneName,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Name = args[0]
			return o.Run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	o.Cluster.addFlags(f)
	f.BoolVarP(&o.Yes, "yes", "y", false, "Do not prompt for confirmation")
	f.DurationVar(&o.Timeout, "timeout", 5*time.Minute, "How long to wait; 0 means no limit")
	return cmd
}
