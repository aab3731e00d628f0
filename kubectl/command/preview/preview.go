package preview

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// Options holds the options of the preview command.
type Options struct {
	terminal.Streams
	// Caller is the client to use if there is no Invitation.
	Caller *client.Client
	// Invitation is the link with which CI signs in, or empty.
	Invitation string
	Job        forge.Job
	// Name is [TENANT/]NAME, to which "-pr-" and the pull request's number are appended. The default is the repository's name.
	Name string
	// Branch is the trusted branch, which provides the compose file. The default is the repository's default branch.
	Branch string
	// Source selects the compose files. Its paths are relative to the repository's root, except for EnvFiles, which are files of the CI job
	// outside the checkout.
	Source compose.Source
	// ComposeFromPullRequest takes the compose file from the pull request instead of the trusted branch. It has no effect on a pull request
	// from a fork.
	ComposeFromPullRequest bool
	// PassEnv names the job's environment variables that are passed to a pull request's compose file.
	PassEnv []string
	// Expose lists the services that get a URL, each as SERVICE[:PORT]. Default: the services that publish an HTTP port.
	Expose []string
	// Images overrides the images of services, each as SERVICE=IMAGE.
	Images []string
	// DataFrom is the environment whose backup a new preview starts with.
	DataFrom string
	// Settings describe the environment. Settings.ExpireAfter is how long a preview is kept after its last CI job.
	Settings specflags.Settings
	// StatesAccess is true if the user has chosen Settings.Access. Otherwise the platform limits that access to the access of DataFrom.
	StatesAccess bool
	// Forks enables previews for pull requests from forks. BuildSecrets passes the compose file's secrets and ssh settings to builds.
	Forks, BuildSecrets bool
	// PrivateLogs disables sharing the logs with the tenant's members, and keeps them out of the job's output.
	PrivateLogs bool
	// Timeout bounds each wait for the platform, and Limit the whole deployment. Zero is no limit.
	Timeout, Limit time.Duration

	// scratch is a temporary directory that is removed when the job ends.
	scratch string
	// connected is the signed-in client. It is set when the platform is first accessed.
	connected *client.Client
	signOut   func()
	// login is the URL of the login service with which the job has signed in, or empty.
	login string
	// details receives the output that can quote a service's log. It is set when the first deployment begins.
	details io.Writer
}

// Run updates the preview, the comment and the commit status to match the pull request.
func (o *Options) Run(ctx context.Context) (err error) {
	if err := o.check(); err != nil {
		return err
	}
	o.scratch, err = os.MkdirTemp("", "steading-preview-")
	if err != nil {
		return err
	}
	defer o.cleanUp()
	if o.Job.ObeysOutput { // Disable workflow commands: the pull request controls the build's output.
		end := rand.Text()
		terminal.Say(o.Err, "::stop-commands::"+end)
		defer terminal.Say(o.Err, "::"+end+"::")
	}
	o.Job.OnRateLimit = func(wait time.Duration) {
		terminal.Sayf(o.Err, "The forge's rate limit is exhausted, and ends in %s.", wait.Round(time.Second))
	}
	now, err := o.Job.State(ctx)
	if err != nil {
		return err
	}
	if !now.Closed && !o.Job.Stops && cmp.Or(o.Job.Commit, now.Head) != now.Head {
		o.sayReplaced(o.Job.Commit, now)
		return nil
	}
	return o.follow(ctx, now)
}

func (o *Options) check() error {
	if steading.Period(o.Settings.ExpireAfter).Duration() <= 0 {
		return terminal.UsageError("write --expire-after as a number and a unit, such as 14d")
	}
	if _, err := client.ParseEnvironment(cmp.Or(o.Name, "any")); err != nil {
		return terminal.UsageError("--name: " + err.Error())
	}
	if len(o.PassEnv) > 0 && !o.ComposeFromPullRequest {
		return terminal.UsageError("--pass-env needs --compose-from-pull-request: the trusted branch's compose file gets all of the job's variables")
	}
	for _, name := range o.PassEnv {
		switch value := os.Getenv(name); {
		case name == "" || strings.Contains(name, "="):
			return terminal.UsageError("--pass-env takes only the name of a variable: set its value in the job's environment")
		case o.Job.IsToken(value), o.Invitation != "" && strings.Contains(value, o.Invitation):
			return terminal.UsageError("--pass-env " + name + " would give the job's credentials to the pull request: remove that flag")
		}
	}
	return nil
}

// follow runs one attempt for each state of the pull request. It returns when the pull request did not change during an attempt, or when
// the remaining work can be left to a newer job.
func (o *Options) follow(ctx context.Context, state forge.State) error {
	for {
		t := &attempt{job: o.Job, state: state}
		err := o.runAttempt(ctx, t)
		next, moved := t.successor()
		if !moved {
			return err
		}
		if !state.Closed {
			o.setStatus(ctx, state, forge.Canceled, "The pull request has changed", o.Job.Log)
		}
		// Do not return if the pull request was closed, because this job's builder may still have to be removed.
		if !t.mayHaveUndone && !next.Closed {
			o.sayReplaced(state.Head, next)
			return nil
		}
		terminal.Say(o.Err, "The pull request has just changed, so this job starts over.")
		state = next
	}
}

func (o *Options) runAttempt(ctx context.Context, t *attempt) error {
	switch {
	case t.state.Closed, o.Job.Stops:
		return o.close(ctx, t)
	case t.state.Fork && !o.Forks:
		terminal.Say(o.Err, "This pull request comes from a fork, so it gets no preview. To change that, pass --forks.")
		return nil
	}
	n := previewStatus{outcome: forge.Pending, links: o.earlierLinks(ctx)}
	if err := o.report(ctx, t, n); err != nil {
		return err
	}
	log := newTail(o.Err)
	var links []steading.Address
	failure := applyenv.Within(ctx, o.Limit, func(ctx context.Context) (err error) {
		links, err = o.deploy(ctx, t, log)
		return err
	})
	switch {
	case failure == nil:
		n = previewStatus{outcome: forge.Success, links: links}
	case ctx.Err() != nil:
		n.outcome = forge.Canceled
	default:
		n.outcome = forge.Failure
		n.cause = log.cause(failure, o.Invitation)
		n.logs = o.whereToReadLogs(ctx)
	}
	n.differences = t.differences
	// Report even if ctx is canceled: a canceled CI job still has a few seconds before it is killed.
	ctx, cancel := withGracePeriod(ctx)
	defer cancel()
	if err := o.report(ctx, t, n); err != nil {
		if isSilent(failure) { // Drop a bare exit code, which would suppress err's message.
			failure = nil
		}
		return errors.Join(failure, err)
	}
	if failure == nil {
		terminal.Say(o.Out, links[0].URL)
	}
	return failure
}

func (o *Options) sayReplaced(commit string, by forge.State) {
	terminal.Sayf(o.Err, "Skipping %.7s: the CI job of the newer commit %.7s deploys the preview.", commit, by.Head)
}

func (o *Options) cleanUp() {
	if o.signOut != nil {
		o.signOut()
	}
	if err := os.RemoveAll(o.scratch); err != nil {
		terminal.Say(o.Err, "Warning: "+err.Error())
	}
}

// nameOf returns the name of a pull request's environment, with the tenant if that was given.
func (o *Options) nameOf(number int) string {
	given, _ := client.ParseEnvironment(o.Name) // Ignore the error: the name is already validated, or empty.
	name := names.ComposeEnvironment(cmp.Or(given.Name, path.Base(o.Job.Repository)) + "-pr-" + strconv.Itoa(number))
	return path.Join("environment", given.Tenant, name)
}

// name returns the name of this job's environment, without its tenant.
func (o *Options) name() string { return path.Base(o.nameOf(o.Job.Number)) }

// title returns the title of the comment, which is also the name of the commit status. It includes --name, so that a repository with
// several compose files gets a comment and a status for each.
func (o *Options) title() string {
	if o.Name == "" {
		return "Preview"
	}
	return "Preview of " + path.Base(o.Name)
}
