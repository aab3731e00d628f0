package project

import "github.com/spf13/cobra"

// AddFlags adds the flags that say what to read. Most are those of docker compose. Call it after the command's own flags that have letters.
func (f *Files) AddFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	short := "f"
	if flags.ShorthandLookup(short) != nil { // It is --follow for logs.
		short = ""
	}
	flags.StringArrayVarP(&f.Compose.Files, "file", short, nil, "Compose `FILE`, or - for standard input (repeatable)")
	flags.StringArrayVar(&f.Compose.Profiles, "profile", nil, "`PROFILE` to enable (repeatable)")
	flags.StringArrayVar(&f.Compose.EnvFiles, "env-file", nil, "`FILE` of variables for the compose file, instead of .env (repeatable)")
	flags.StringVar(&f.Compose.Dir, "project-directory", "", "`FOLDER` in which relative paths begin (default: that of the first file)")
	flags.StringVar(&f.DevContainer, "devcontainer", "", "Use the devcontainer.json even if there is a compose file; --devcontainer=`PATH` names another")
	flags.Lookup("devcontainer").NoOptDefVal = "."
}

// AddDevContainerFlags adds the flags that say how a dev container is set up.
func (f *Files) AddDevContainerFlags(cmd *cobra.Command) {
	flags, d := cmd.Flags(), &f.DevContainerOptions
	flags.BoolVar(&d.Copy, "copy", false, "Give a dev container a copy of this folder, instead of a clone of its remote")
	flags.StringVar(&d.Secret, "repository-secret", "", "`SECRET` of the tenant with the password or SSH key for a dev container's clone")
	flags.BoolVar(&d.SkipCommands, "skip-setup", false, "Leave a dev container's commands out, to get in and see why they fail")
}
