package preview

import (
	"cmp"
	"os"
	"time"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/forge"
	"github.com/steading-dev/steading/kubectl/login"
	"github.com/steading-dev/steading/kubectl/specflags"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Command returns the preview command.
func Command(c *client.Client) *cobra.Command {
	o := &Options{Caller: c, Settings: specflags.Settings{
		Access: string(steading.AccessTeam), Isolated: true, Wake: new(true), StopAfterIdle: "2h", ExpireAfter: "14d",
	}}
	cmd := &cobra.Command{
		Use:   "preview [URL] [flags]",
		Short: "In CI, keep an environment for a pull request, and post its link there",
		Long: `Build and run a pull request, and put its link in a comment and a commit status. Remove it once the pull request is closed.

It finds the pull request in the variables of Forgejo, Gitea, GitHub or GitLab, and fetches the files itself.
The compose file comes from the default branch, unless you pass --compose-from-pull-request. It can use ` + variableCommit + `.
The comment lists what the preview does not have of the pull request.
It signs in with ` + login.Variable + `, and writes with FORGEJO_TOKEN, GITEA_TOKEN, GITHUB_TOKEN or GITLAB_TOKEN.`,
		Example: `  # In a job for a pull request, with a copy of the data in the newest backup of shop-main
  kubectl steading preview --data-from shop-main --memory 2Gi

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
			o.Streams = cmdline.Streams(cmd)
			o.Invitation = os.Getenv(login.Variable)
			return o.Run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.StringVar(&o.DataFrom, "data-from", "", "`ENVIRONMENT` whose newest backup a new preview starts with")
	f.StringSliceVar(&o.Expose, "expose", nil, "`SERVICE[:PORT]` that gets a link (default: each that publishes a port for HTTP; repeatable)")
	f.StringVar(&o.Name, "name", "", "`[TENANT/]NAME` of the previews, before -pr-NUMBER (default: the repository's)")
	f.StringVar(&o.Branch, "trusted-branch", "", "`BRANCH` that has the compose file (default: the repository's default branch)")
	f.StringArrayVarP(&o.Source.Files, "file", "f", nil, "Compose `FILE`, from the top of the repository (repeatable)")
	f.StringArrayVar(&o.Source.Profiles, "profile", nil, "`PROFILE` to enable (repeatable)")
	f.StringArrayVar(&o.Source.EnvFiles, "env-file", nil, "The job's `FILE` of variables for the compose file, instead of .env and of each env_file that is not in git (repeatable)")
	f.BoolVar(&o.ComposeFromPullRequest, "compose-from-pull-request", false, "Use the pull request's compose file, except for forks. It gets only --env-file and --pass-env")
	f.StringSliceVar(&o.PassEnv, "pass-env", nil, "`NAME` of a variable of the job that the pull request's compose file gets (repeatable)")
	f.StringArrayVar(&o.Images, "image", nil, "Image that a service runs instead of its own or a build, as `SERVICE=IMAGE` (repeatable)")
	f.BoolVar(&o.Forks, "forks", false, "Also run pull requests from forks, whose authors can then read what the services get, and the tenant's pull Secret")
	f.BoolVar(&o.BuildSecrets, "build-secrets", false, "Give builds the compose file's secrets and ssh, which the pull request's author can then read")
	f.BoolVar(&o.PrivateLogs, "private-logs", false, "Do not share the logs of new previews with the tenant's members")
	o.Settings.AddEnvironmentFlags(cmd, c)
	f.Lookup("expire-after").Usage = "Delete a preview after this `PERIOD` without a commit, in case its closing was missed"
	f.Lookup("wake").DefValue = "true"
	f.Lookup("no-expose").Hidden = true
	f.DurationVar(&o.Timeout, "timeout", 10*time.Minute, "How long to wait for the platform at each step; 0 is no limit")
	return cmd
}
