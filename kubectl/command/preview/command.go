package preview

import (
	"cmp"
	"os"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/login"
)

// Command returns the preview command.
func Command(c *client.Client) *cobra.Command {
	o := &Options{Caller: c, Settings: specflags.Settings{
		Access: string(steading.AccessTeam), Isolated: true, ReplacesNetwork: true, Wake: new(true), StopAfterIdle: "2h", ExpireAfter: "14d",
	}}
	var removes bool
	cmd := &cobra.Command{
		Use:   "preview [URL] [flags]",
		Short: "In CI, deploy a preview environment for a pull request, and post its URL",
		Long: `Build and run a pull request, and post its URL in a comment and a commit status. Delete the previews of the repository's closed pull requests.

The command finds the pull request in the CI variables of Forgejo, Gitea, GitHub or GitLab, and fetches the files itself.
The compose file comes from the default branch, unless you pass --compose-from-pull-request. It can use ` + variableCommit + `.
The comment lists the parts of the pull request that are missing from the preview.
The command signs in with ` + login.Variable + `, and posts with FORGEJO_TOKEN, GITEA_TOKEN, GITHUB_TOKEN or GITLAB_TOKEN.`,
		Example: `  # In a job for a pull request, with a copy of the data in the newest backup of shop-main
  kubectl steading preview --data-from shop-main --memory 2Gi

  # Delete the preview of an open pull request
  kubectl steading preview --remove

  # In any other CI
  kubectl steading preview https://github.com/acme/shop/pull/7`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if len(args) > 1 {
				return terminal.UsageError("give at most one pull request")
			}
			o.Job, err = forge.FindJob(cmp.Or(args...), os.Getenv)
			if err != nil {
				return terminal.UsageError(err.Error())
			}
			o.Job.Stops = o.Job.Stops || removes
			o.Streams = cmdline.Streams(cmd)
			o.StatesAccess = cmd.Flags().Changed("access")
			o.Invitation = os.Getenv(login.Variable)
			return o.Run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.StringVar(&o.DataFrom, "data-from", "", "Populate a new preview from a backup of this `ENVIRONMENT`, as up --data-from does")
	f.StringSliceVar(&o.Expose, "expose", nil, "`SERVICE[:PORT]` that gets a URL (default: every service that publishes an HTTP port; repeatable)")
	f.StringVar(&o.Name, "name", "", "`[TENANT/]NAME` of the previews; -pr-NUMBER is appended (default: the repository's name)")
	f.StringVar(&o.Branch, "trusted-branch", "", "`BRANCH` that has the compose file (default: the repository's default branch)")
	f.StringArrayVarP(&o.Source.Files, "file", "f", nil, "Compose `FILE`, relative to the repository root (repeatable)")
	f.StringArrayVar(&o.Source.Profiles, "profile", nil, "`PROFILE` to enable (repeatable)")
	f.StringArrayVar(&o.Source.EnvFiles, "env-file", nil, "`FILE` in the CI job with variables for the compose file. Replaces .env and each env_file that is not in git (repeatable)")
	f.BoolVar(&o.ComposeFromPullRequest, "compose-from-pull-request", false, "Use the pull request's compose file, except for forks. Its variables come only from --env-file and --pass-env")
	f.StringSliceVar(&o.PassEnv, "pass-env", nil, "`NAME` of a CI variable to pass to the pull request's compose file (repeatable)")
	f.StringArrayVar(&o.Images, "image", nil, "Override a service's image or build, as `SERVICE=IMAGE` (repeatable)")
	f.BoolVar(&o.Forks, "forks", false, "Also deploy pull requests from forks. Their authors can then read everything passed to the services, and the tenant's pull Secret")
	f.BoolVar(&o.BuildSecrets, "build-secrets", false, "Give builds the compose file's build secrets and SSH keys, which the pull request's author can then read")
	f.BoolVar(&o.PrivateLogs, "private-logs", false, "Do not share the logs of new previews with the tenant's members, or print them")
	f.BoolVar(&removes, "remove", false, "Delete the preview with its data, even if the pull request is open")
	o.Settings.AddEnvironmentFlags(cmd, c)
	f.Lookup("expire-after").Usage = "Delete a preview after this `PERIOD` without a commit, in case CI missed that the pull request was closed"
	f.Lookup("allow-host").Usage = "Reach only the listed hosts: a `HOST[:PORT]`, a wildcard, a preset such as npm, or 'none'. Each run replaces the list (repeatable)"
	f.Lookup("access").Usage = "Who may open the preview's URL. With --data-from, the default is at most the access of that environment"
	f.Lookup("wake").DefValue = "true"
	f.Lookup("no-expose").Hidden = true
	applyenv.TimeoutFlag(cmd, &o.Timeout, &o.Limit)
	return cmd
}
