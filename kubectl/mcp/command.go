// Package mcp implements the command mcp, which serves the tools of package mcptools on standard input and output.
package mcp

import (
	"os"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/specflags"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Command returns the mcp command.
func Command(c *client.Client) *cobra.Command {
	var o Stdio
	s := specflags.Settings{CPU: "1", Memory: "1Gi", Storage: "5Gi", StopAfterIdle: "30m", ExpireAfter: "7d", Isolated: true}
	cmd := &cobra.Command{
		Use:   "mcp [[TENANT/]NAME...] [flags] [-- COMMAND...]",
		Short: "Run an MCP server on standard input and output that lets a coding agent use environments",
		Long: `Run an MCP server on standard input and output that lets a coding agent use environments.

The agent acts with your permissions, but only on environments that it created or that you pass as arguments.
The flags are the same as for create, and configure the environments that the agent creates. These get an external URL only with --access.`,
		Example: `  # The command for your agent's list of MCP servers
  kubectl steading mcp

  # Larger environments, with your code
  kubectl steading mcp --image golang:1.26 --memory 4Gi --repository https://git.example.com/acme/shop

  # Let the agent work in your environment dev, but not create environments
  kubectl steading mcp globex/dev --max-environments 0`,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if o.MaxEnvironments < 0 {
				return terminal.UsageError("--max-environments cannot be negative")
			}
			if o.Agent == "" {
				if o.Agent, err = os.Getwd(); err != nil {
					return err
				}
			}
			o.Named, s.Command = cmdline.SplitAtDash(cmd, args)
			for _, name := range o.Named {
				if _, err := project.Named(cmd.Context(), c, []string{name}); err != nil {
					return err
				}
			}
			s.Unexposed = s.Unexposed || s.Access == ""
			e := &steading.Environment{Spec: steading.EnvironmentSpec{Type: steading.TypeRuntime, Runtime: &steading.Runtime{}}}
			if err := s.Apply(e); err != nil {
				return err
			}
			o.Version = cmd.Root().Version
			o.Template = e.Spec
			return o.Run(cmd.Context(), c)
		},
	}
	cmd.Flags().StringVar(&o.Agent, "agent", "", "`NAME` that identifies the agent's environments across sessions (default: the current directory)")
	cmd.Flags().IntVar(&o.MaxEnvironments, "max-environments", 5, "How many environments the agent may have")
	s.AddFlags(cmd, c)
	return cmd
}
