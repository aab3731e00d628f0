package invite

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/login"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Command returns the command invite.
func Command(c *caller.Caller) *cobra.Command {
	o := &Invite{Caller: c}
	var list, revoke bool
	cmd := &cobra.Command{
		Use:   "invite NAME",
		Short: "Let a person or CI in without an identity provider",
		Example: `  # Make Ada a member, and print the link to send her
  kubectl steading invite ada@example.com --tenant acme

  # Print the one secret with which CI makes previews from the backups of shop-main
  kubectl steading invite previews --tenant acme --ci --seed shop-main

  # See who is invited, and end an invitation
  kubectl steading invite --list
  kubectl steading invite ada@example.com --revoke`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			switch {
			case (list || revoke) && o.Tenant != "":
				return terminal.UsageError("--list and --revoke are for all Tenants: leave --tenant out")
			case list && len(args) == 0:
				return (&List{Streams: o.Streams, Caller: c}).Run(cmd.Context())
			case list, len(args) != 1:
				return terminal.UsageError("give one name, such as an email address, or else --list")
			case revoke:
				return (&Revoke{Streams: o.Streams, Caller: c, Name: args[0]}).Run(cmd.Context())
			}
			o.Name = args[0]
			return o.Run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.StringVar(&o.Tenant, "tenant", "", "The `TENANT` that the name joins")
	cmdline.ChoiceFlag(cmd, &o.Role, "role", "", "The role there; member unless the name has one", login.Member, login.Viewer, login.Owner)
	f.StringVar((*string)(&o.ExpireAfter), "expire-after", "", "`PERIOD` for which the link works (default "+string(personLife)+", and "+string(ciLife)+" for CI)")
	f.BoolVar(&o.CI, "ci", false, "Make a link that works any number of times, and in no browser")
	f.StringVar(&o.Seed, "seed", "", "An `ENVIRONMENT` whose later backups the name may copy, without entering it")
	f.BoolVar(&o.Replace, "replace", false, "End the name's accepted invitation and its sessions")
	f.BoolVar(&list, "list", false, "List the invitations")
	f.BoolVar(&revoke, "revoke", false, "End the name's invitation, and remove the name from all Tenants")
	for _, other := range []string{"role", "expire-after", "ci", "seed", "replace"} {
		cmd.MarkFlagsMutuallyExclusive("list", "revoke", other)
	}
	return cmd
}
