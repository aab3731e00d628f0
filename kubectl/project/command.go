package project

import (
	"slices"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/client"
)

// InFolder applies [Named] to a command whose first argument is an environment. If the command's check of its arguments misses one,
// it gets the project's environment.
func InFolder(c *client.Client, cmd *cobra.Command) *cobra.Command {
	check, run := cmd.Args, cmd.RunE
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if check(cmd, slices.Concat([]string{"environment"}, args)) == nil {
			return nil
		}
		return check(cmd, args)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		given := 1
		if check(cmd, args) != nil {
			given = 0
		} else if len(args) == 0 { // The command needs none.
			return run(cmd, args)
		}
		name, err := Named(cmd.Context(), c, args[:given])
		if err != nil {
			return err
		}
		return run(cmd, slices.Concat([]string{name}, args[given:]))
	}
	return cmd
}
