package up

import (
	"slices"

	"github.com/spf13/cobra"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Command returns the up command.
func Command(c *client.Client) *cobra.Command {
	o := &Options{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "up [[TENANT/]NAME] [SERVICE...] [flags]",
		Short: "Run this directory's compose file or dev container as an environment",
		Long: `Run this directory's compose file as an environment, and wait until its services are running.

The command reads the files as docker compose does, and reports the keys that behave differently or are refused.
The environment is named after the project, unless you passed a name to the last "up" in this directory.
Run "up" again after a change: only the affected services restart.
Bind mounts contain a copy of this directory. With --watch, each edit is synced immediately.`,
		Example: `  # In a directory with a compose file
  kubectl steading up

  # Sync each edit, follow the logs, and forward the ports to localhost
  kubectl steading up --watch

  # Start only the service db and its dependencies
  kubectl steading up db

  # In CI: run the service tests, stop everything, and return its exit code
  kubectl steading up --exit-code-from tests

  # Choose the environment's name, and give the service web a URL
  kubectl steading up globex/shop-ada --expose web

  # Use other compose files, a profile, and an image that CI has built
  kubectl steading up -f compose.yaml -f compose.ci.yaml --profile debug --image web=ghcr.io/acme/shop:1.2

  # Start with a copy of the data in the newest backup of shop-main
  kubectl steading up globex/shop-pr-7 --data-from shop-main

  # Run the dev container in a directory that also has a compose file
  kubectl steading up --devcontainer

  # Print only the claim, and create the Secret that it needs. For GitOps, see kubectl steading manifest
  kubectl steading up globex/shop --dry-run=client -o yaml > shop.yaml
  kubectl steading up globex/shop --secret-only`,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			// Docker's syntax is --pull always, but a flag with an optional value accepts only --pull=always, so take the policy from the
			// arguments.
			if i := slices.IndexFunc(args, func(word string) bool { return slices.Contains(pullPolicies, word) }); i >= 0 && o.Pull == PullAlways {
				o.Pull = args[i]
				args = slices.Delete(args, i, i+1)
			}
			if detach, _ := cmd.Flags().GetBool("detach"); detach && o.Abort.enabled() { // The flag comes from docker compose.
				return terminal.UsageError("--abort-on-container-exit, --abort-on-container-failure and --exit-code-from wait for a service to exit: leave out -d")
			}
			o.Streams = cmdline.Streams(cmd)
			o.Arguments = args
			o.confirmed, _ = cmd.Flags().GetBool("yes") // The flag comes from docker compose.
			o.SendIgnored = sendIgnored(cmd)
			return o.Run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	o.Files.AddFlags(cmd)
	f.BoolVarP(&o.Watch, "watch", "w", false, "Keep running: sync each edit, stream the logs, and forward the published ports to localhost")
	f.BoolVar(&o.NoDeps, "no-deps", false, "Do not start or change the dependencies of the named services")
	f.BoolVar(&o.Recreate.Services, "force-recreate", false, "Recreate the containers of the named services (default: all), even if they are unchanged")
	f.BoolVar(&o.Recreate.Dependencies, "always-recreate-deps", false, "Recreate the containers of the named services' dependencies")
	f.BoolVar(&o.RemoveOrphans, "remove-orphans", false, "Also remove services that came from compose files that this \"up\" does not read")
	f.BoolVar(&o.Abort.OnExit, "abort-on-container-exit", false, "Stream the logs until a service exits, then stop all services and return that exit code")
	f.BoolVar(&o.Abort.OnFailure, "abort-on-container-failure", false, "Like --abort-on-container-exit, but only for a non-zero exit code")
	f.StringVar(&o.Abort.ExitCodeFrom, "exit-code-from", "", "`SERVICE` whose exit code to return; implies --abort-on-container-exit")
	cmd.MarkFlagsMutuallyExclusive("abort-on-container-exit", "abort-on-container-failure")
	addSendIgnoredFlag(cmd)
	f.BoolVar(&o.NoSync, "no-sync", false, "Do not sync the project directory: store bind-mounted files in the Secret or the image, as for a manifest in git")
	f.StringArrayVar(&o.Images, "image", nil, "Override a service's image or build, as `SERVICE=IMAGE` (repeatable)")
	f.StringSliceVar(&o.Expose, "expose", nil, "`SERVICE[:PORT]` to expose at a URL, for HTTP (repeatable)")
	f.StringVar(&o.DataFrom, "data-from", "", "Initialize a new environment from a backup of this `ENVIRONMENT` in the same tenant, usually the newest")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("data-from", func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		return cmdline.CompleteEnvironment(c)(cmd, nil, typed)
	}))
	f.BoolVar(&o.Build.Afresh, "build", false, "Rebuild all images from their newest base images, even if they are unchanged or this is a dry run")
	f.BoolVar(&o.Build.Never, "no-build", false, "Keep the environment's current images, even if their source files have changed")
	cmd.MarkFlagsMutuallyExclusive("build", "no-build")
	cmdline.ChoiceFlag(cmd, &o.Pull, "pull", "", "Run the newest image of each tag (default: each service's pull_policy)", pullPolicies...)
	f.Lookup("pull").NoOptDefVal = PullAlways
	o.Build.addFlags(cmd)
	o.Files.AddDevContainerFlags(cmd)
	o.Settings.AddEnvironmentFlags(cmd, c)
	f.Lookup("no-expose").Usage = "Remove the environment's URLs"
	f.BoolVar(&o.Verbose, "verbose", false, "Also list the files that were read and the keys that work as under docker (always on in a dry run)")
	f.BoolVar(&o.SecretOnly, "secret-only", false, "Write only the Secret, for a claim that is deployed from git")
	f.BoolVar(&o.Force, "force", false, "Change the environment even if it comes from git or from another project")
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	cmdline.WaitTimeoutFlag(cmd, &o.WaitTimeout)
	return cmd
}

// DownCommand returns the down command.
func DownCommand(c *client.Client) *cobra.Command {
	o := &Down{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "down [[TENANT/]NAME] [SERVICE...] [flags]",
		Short: "Stop the environment of this directory's compose file, and keep its volumes",
		Example: `  # Stop the environment, and keep its data for the next "up"
  kubectl steading down

  # Stop only the service worker
  kubectl steading down worker

  # Delete the environment, with its volumes and its Secret
  kubectl steading down --volumes`,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Arguments = args
			return o.Run(cmd.Context())
		},
	}
	o.Files.AddFlags(cmd)
	cmd.Flags().FuncP("stop-timeout", "t", "Kill the services that have not exited after `SECONDS` (default: each service's stop_grace_period)", o.setStopTimeout)
	cmd.Flags().BoolVarP(&o.Volumes, "volumes", "v", false, "Delete the environment, with its volumes and its Secret")
	cmd.Flags().BoolVarP(&o.Yes, "yes", "y", false, "Do not ask before deleting")
	cmd.Flags().BoolVar(&o.SkipBackup, "skip-backup", false, "With --volumes, skip the final backup")
	cmd.Flags().BoolVar(&o.Force, "force", false, "Proceed even if the environment comes from git or from another project")
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	return cmd
}

func atMostOneName(_ *cobra.Command, args []string) error {
	if len(args) > 1 {
		return terminal.UsageError("specify at most one name, which must be an environment and not a service")
	}
	return nil
}
