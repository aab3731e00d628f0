// Package mcp implements the command mcp, which serves the tools of package gate/mcp/tools on standard input and output, or prints a token
// for the same tools in the login service.
package mcp

import (
	"os"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/agentgrant"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

// Command returns the mcp command.
func Command(c *client.Client) *cobra.Command {
	var (
		o          Settings
		printToken bool
		validFor   string
	)
	s := defaultFlags()
	cmd := &cobra.Command{
		Use:   "mcp [[TENANT/]NAME...] [flags] [-- COMMAND...]",
		Short: "Run an MCP server on standard input and output that lets a coding agent use environments",
		Long: `Run an MCP server on standard input and output that lets a coding agent use environments.

The agent acts with your permissions, but only on environments that it created or that you pass as arguments.
The flags are the same as for create, and configure the environments that the agent creates. These get an external URL only with --access.
Without --allow-host, they reach only the hosts that all environments in the arguments may reach.

With --print-token, the command instead prints a bearer token for the platform's MCP URL. The platform then enforces the same limits.`,
		Example: `  # The command for your agent's list of MCP servers
  kubectl steading mcp

  # Larger environments, with your code
  kubectl steading mcp --image golang:1.26 --memory 4Gi --repository https://git.example.com/acme/shop

  # Let the agent work in your environment dev, but not create environments
  kubectl steading mcp globex/dev --max-environments 0

  # A token for an agent in CI, which has neither the plugin nor a browser
  kubectl steading mcp --print-token --agent nightly --valid-for 12h`,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if o.MaxEnvironments < 0 {
				return terminal.UsageError("--max-environments cannot be negative")
			}
			life := steading.Period(validFor).Duration()
			if life <= 0 {
				return terminal.UsageError("write --valid-for as a period such as 12h or 30d")
			}
			if cmd.Flags().Changed("valid-for") && !printToken {
				return terminal.UsageError("--valid-for needs --print-token")
			}
			if o.Agent == "" {
				o.Agent, err = os.Getwd()
				if err != nil {
					return err
				}
			}
			o.Named, s.Command = cmdline.SplitAtDash(cmd, args)
			for _, name := range o.Named {
				if _, err := project.Named(cmd.Context(), c, []string{name}); err != nil {
					return err
				}
			}
			o.Version = cmd.Root().Version
			o.Template, err = templateOf(s)
			if err != nil {
				return err
			}
			if printToken {
				return Token{Settings: o, Streams: cmdline.Streams(cmd), ValidFor: life}.Run(cmd.Context(), c)
			}
			return o.Serve(cmd.Context(), c)
		},
	}
	cmd.Flags().StringVar(&o.Agent, "agent", "", "`NAME` that identifies the agent's environments across sessions (default: the current directory)")
	cmd.Flags().IntVar(&o.MaxEnvironments, "max-environments", agentgrant.DefaultMaxEnvironments, "How many environments the agent may have")
	cmd.Flags().BoolVar(&printToken, "print-token", false, "Print a bearer token for the platform's MCP URL, instead of running a server")
	cmd.Flags().StringVar(&validFor, "valid-for", "24h", "`PERIOD` after which the printed token expires, such as 30d")
	s.AddFlags(cmd, c)
	return cmd
}

func defaultFlags() specflags.Settings {
	return specflags.Settings{
		CPU: agentgrant.DefaultCPU, Memory: agentgrant.DefaultMemory, Storage: agentgrant.DefaultStorage,
		StopAfterIdle: agentgrant.DefaultStopAfterIdle, ExpireAfter: agentgrant.DefaultExpireAfter, Isolated: true,
	}
}

// templateOf returns the base spec of the coding agent's environments.
func templateOf(s specflags.Settings) (steading.EnvironmentSpec, error) {
	if len(s.VariableFiles) > 0 {
		return steading.EnvironmentSpec{}, terminal.UsageError("--env-file would put its values into claims, which every viewer can read: " +
			"run kubectl create secret generic NAME --from-env-file FILE in the tenant's namespace, and pass --env-from secret/NAME")
	}
	s.Unexposed = s.Unexposed || s.Access == ""
	e := &steading.Environment{Spec: steading.EnvironmentSpec{Type: steading.TypeRuntime, Runtime: &steading.Runtime{}}}
	err := s.Apply(e)
	return e.Spec, err
}
