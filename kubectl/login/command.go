package login

import (
	"os"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/credential"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Commands returns the login, logout and whoami commands, and the command that a kubeconfig runs to get its tokens.
func Commands(c *client.Client) []*cobra.Command {
	return []*cobra.Command{loginCommand(c), logoutCommand(c), whoAmICommand(c), tokenCommand()}
}

func loginCommand(c *client.Client) *cobra.Command {
	var link, noBrowser bool
	cmd := &cobra.Command{
		Use:   "login [ADDRESS | INVITATION]",
		Short: "Sign in to a platform, and add its context to your kubeconfig",
		Example: `  # With your company's single sign-on
  kubectl steading login dev.example.com

  # With an invitation
  kubectl steading login 'https://login.dev.example.com/invitation?code=CODE'

  # In CI, with its invitation in the variable ` + Variable + `
  kubectl steading login

  # After an invitation, sign in a browser too
  kubectl steading login --link`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			o := &Login{Streams: cmdline.Streams(cmd), Caller: c, Address: os.Getenv(Variable)}
			switch {
			case link && len(args) > 0:
				return terminal.UsageError("--link is for the context that you are signed in to: leave the address out")
			case link:
				return (&Link{Streams: o.Streams, Caller: c}).Run(cmd.Context())
			case len(args) > 0:
				o.Address = args[0]
			}
			if !noBrowser && terminal.Is(o.Err) && os.Getenv("SSH_CONNECTION") == "" {
				o.Browser = terminal.OpenBrowser
			}
			return o.Run(cmd.Context())
		},
	}
	cmd.Flags().BoolVar(&noBrowser, "no-browser", false, "Only print the address to open")
	cmd.Flags().BoolVar(&link, "link", false, "Print a link that signs a browser in as you")
	return cmd
}

func logoutCommand(c *client.Client) *cobra.Command {
	o := &Logout{Caller: c}
	cmd := &cobra.Command{
		Use:     "logout",
		Short:   "End the current context's session, and remove the context",
		Example: "  kubectl steading logout",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Streams = cmdline.Streams(cmd)
			return o.Run(cmd.Context())
		},
	}
	cmd.Flags().BoolVar(&o.Force, "force", false, "Forget the session even if the platform's login cannot end it")
	cmd.Flags().BoolVarP(&o.Yes, "yes", "y", false, "End the session of an invitation without asking")
	return cmd
}

func whoAmICommand(c *client.Client) *cobra.Command {
	o := &WhoAmI{Caller: c}
	cmd := &cobra.Command{
		Use:     "whoami",
		Short:   "Show your name, your groups, and your role in each tenant",
		Example: "  kubectl steading whoami",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Streams = cmdline.Streams(cmd)
			return o.Run(cmd.Context())
		},
	}
	cmdline.OutputFlag(cmd, &o.Output)
	return cmd
}

func tokenCommand() *cobra.Command {
	return &cobra.Command{
		Use:    credential.Command + " FILE",
		Short:  "Print a token of a session as an ExecCredential",
		Hidden: true,
		Args:   cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return printToken(cmd.Context(), cmdline.Streams(cmd), credential.File(args[0]))
		},
	}
}
