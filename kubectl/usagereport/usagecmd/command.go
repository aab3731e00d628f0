// Package usagecmd implements the usage command. It is separate from package usagereport, which the web UI imports.
package usagecmd

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/terminal"
	"github.com/steading-dev/steading/kubectl/usagereport"
)

// Command returns the usage command.
func Command(c *client.Client) *cobra.Command {
	o := &usagereport.Options{Caller: c, Format: usagereport.FormatTable}
	cmd := &cobra.Command{
		Use:   "usage [TENANT | [TENANT/]ENVIRONMENT]",
		Short: "Report reserved and used CPU, memory and storage hours, for billing and chargeback",
		Long: `Show what tenants and environments reserved, to the second, and beside it what they really used. Runner pools
have the hours of their runners.

Deleted environments are included. A stopped one counts with what it still holds. Owners see their own tenants.`,
		Example: `  # This month so far
  kubectl steading usage

  # One environment since a day
  kubectl steading usage acme/dev --from 2026-12-01

  # A month for a spreadsheet
  kubectl steading usage --month 2026-11 --time-zone Europe/Berlin -o csv

  # The same for CI
  kubectl steading usage --month 2026-11 --time-zone Europe/Berlin -o csv --runners`,
		Args: cobra.MaximumNArgs(1),
		ValidArgsFunction: func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 || strings.Contains(typed, "/") {
				return cmdline.CompleteEnvironment(c)(cmd, args, typed)
			}
			return c.Complete(cmd.Context(), "", typed, client.Tenants), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Name = strings.Join(args, "")
			return o.Run(cmd.Context())
		},
	}
	cmdline.ChoiceFlag(cmd, &o.Format, "output", "o", "Output format", usagereport.FormatTable, usagereport.FormatCSV, terminal.JSON, terminal.YAML)
	cmd.Flags().StringVar(&o.Request.From, "from", "", "First day, or a time (default: the start of this month)")
	cmd.Flags().StringVar(&o.Request.To, "to", "", "Last day, which is included, or a time (default: now)")
	cmd.Flags().StringVar(&o.Request.Month, "month", "", "A whole month, such as 2026-12")
	cmd.Flags().StringVar(&o.Request.TimeZone, "time-zone", "", "Zone in which days begin, such as Europe/Berlin (default: this computer's)")
	cmd.Flags().BoolVar(&o.Runners, "runners", false, "Report only the runner pools; the CSV has them only with this flag")
	return cmd
}
