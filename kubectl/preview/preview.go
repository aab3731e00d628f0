package preview

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"os"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/forge"
	"github.com/steading-dev/steading/kubectl/settings"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Options are those of the command preview.
type Options struct {
	terminal.Streams
	// Caller acts unless there is an Invitation.
	Caller *client.Client
	// Invitation is the link with which CI signs in, or empty.
	Invitation string
	Job        forge.Job
	// Name is [TENANT/]NAME, and gets "-pr-" and the number. Default: the repository's name.
	Name string
	// Branch has the compose file. Default: the repository's default branch.
	Branch string
	// Source has paths from the repository's top, except for its EnvFiles, which are the job's.
	Source compose.Source
	// ComposeFromPullRequest takes the compose file from the pull request, unless that comes from a fork.
	ComposeFromPullRequest bool
	// PassEnv names the job's variables that a pull request's compose file gets.
	PassEnv []string
	// Expose is SERVICE[:PORT]. Default: the services that publish a port for HTTP.
	Expose []string
	// Images are SERVICE=IMAGE.
	Images []string
	// DataFrom is the environment whose newest backup a new preview starts with.
	DataFrom string
	// Settings has in ExpireAfter how long a preview outlives its last job.
	Settings settings.Settings
	// Forks also get previews. BuildSecrets gives builds the compose file's secrets and ssh.
	Forks, BuildSecrets bool
	// PrivateLogs does not share the logs with the tenant's members.
	PrivateLogs bool
	// Timeout bounds each wait for the platform. Zero is no limit.
	Timeout time.Duration

	// scratch is a folder that goes when the job ends.
	scratch string
	// connected is the caller, once the platform was needed.
	connected *client.Client
	signOut   func()
}

// Run brings the preview, the comment and the status in line with the pull request.
func (o *Options) Run(ctx context.Context) (err error) {
	if err := o.check(); err != nil {
		return err
	}
	o.scratch, err = os.MkdirTemp("", "steading-preview-")
	if err != nil {
		return err
	}
	defer o.cleanUp()
	if o.Job.ObeysOutput { // A build's output is the pull request's to choose.
		end := rand.Text()
		terminal.Say(o.Err, "::stop-commands::"+end)
		defer terminal.Say(o.Err, "::"+end+"::")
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

// follow takes turns until the pull request has stood still for one, or a newer job can be left to do the rest.
func (o *Options) follow(ctx context.Context, state forge.State) error {
	for {
		t := &turn{job: o.Job, state: state}
		err := o.take(ctx, t)
		next, moved := t.successor()
		if !moved {
			return err
		}
		if !state.Closed {
			o.setStatus(ctx, state.Head, forge.Canceled, "The pull request has changed", o.Job.Log)
		}
		if !t.mayHaveUndone && !next.Closed { // After a closing, this job's builder may be all that is left.
			o.sayReplaced(state.Head, next)
			return nil
		}
		terminal.Say(o.Err, "The pull request has just changed, so this job begins again.")
		state = next
	}
}

func (o *Options) take(ctx context.Context, t *turn) error {
	switch {
	case t.state.Closed, o.Job.Stops:
		return o.close(ctx, t)
	case t.state.Fork && !o.Forks:
		terminal.Say(o.Err, "This pull request comes from a fork, so it gets no preview. To change that, pass --forks.")
		return nil
	}
	n := news{outcome: forge.Pending, links: o.earlierLinks(ctx)}
	if err := o.report(ctx, t, n); err != nil {
		return err
	}
	log := newTail(o.Err)
	links, failure := o.deploy(ctx, t, log)
	switch {
	case failure == nil:
		n = news{outcome: forge.Success, links: links}
	case ctx.Err() != nil:
		n.outcome = forge.Canceled
	default:
		n.outcome = forge.Failure
		n.cause = log.cause(failure, o.Invitation)
	}
	n.differences = t.differences
	// A job that is canceled has a few seconds left.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
	defer cancel()
	if err := o.report(ctx, t, n); err != nil {
		if isSilent(failure) { // That would hide the message.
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
	terminal.Sayf(o.Err, "Commit %.7s has replaced %.7s, so its job deploys the preview.", by.Head, commit)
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
	given, _ := client.ParseEnvironment(o.Name) // It is checked, or empty.
	name := names.ComposeEnvironment(cmp.Or(given.Name, path.Base(o.Job.Repository)) + "-pr-" + strconv.Itoa(number))
	return path.Join("environment", given.Tenant, name)
}

// name is that of this job's environment, without its tenant.
func (o *Options) name() string { return path.Base(o.nameOf(o.Job.Number)) }

// title names the comment and the status, of which a repository with several compose files has several.
func (o *Options) title() string {
	if o.Name == "" {
		return "Preview"
	}
	return "Preview of " + path.Base(o.Name)
}
