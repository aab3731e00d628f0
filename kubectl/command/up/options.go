package up

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

// Options holds the arguments of one call of up. Run does not modify them.
type Options struct {
	applyenv.Writer
	Flags
	// Project is set instead of Files by a caller that has already read the project. In that case, up does not remember the environment's
	// name for the project's directory.
	Project *project.Project
	// Arguments holds the command-line arguments [NAME] [SERVICE...]. They are split into Name and Services once the project has been read.
	Arguments []string
	// Amend is an optional hook that modifies the claim after the project and the settings have been applied.
	Amend func(*steading.Environment)
	// Guard is an optional wrapper around the function that writes the Secrets and the claim. It may return an error instead of calling
	// that function.
	Guard func(ctx context.Context, write func() error) error
	// Details, if set, receives the output that can quote a service's log: the progress, the full cause of a failure, and the last log lines.
	// Err and the returned error then have only the cause without that output, so that they can be published.
	Details io.Writer

	// confirmed skips the prompts before a secret switches, and before an upgrade restarts a server.
	confirmed bool
}

// Flags holds the settings that determine what up deploys. It has no client and no streams, so a [planner] can use it.
type Flags struct {
	Files project.Files
	// Name is the name of the environment. Default: the project's environment.
	Name string
	// Services lists the services to start, together with their dependencies. Other services are left unchanged. Default: all services.
	Services []string
	// NoDeps leaves out the services that Services depend on.
	NoDeps bool
	// RemoveOrphans also removes the services of compose files that are not read this time.
	RemoveOrphans bool
	Recreate      Recreate
	Abort         Abort
	Settings      specflags.Settings
	Build         Build
	// Images holds the values of --image, as SERVICE=IMAGE. Expose holds the values of --expose, as SERVICE[:PORT].
	Images, Expose []string
	// Pull is the value of --pull. [PullAlways] runs the newest image of each tag. Any non-empty value overrides the services' pull_policy.
	Pull string
	// DataFrom is the environment whose backup a new environment starts with.
	DataFrom string
	// SecretOnly writes only the Secrets, for a claim that is in git.
	SecretOnly bool
	// Force changes the environment even if it comes from git or from another project.
	Force bool
	// Watch keeps running after the deployment to send each edit, follow the logs and forward the ports.
	Watch bool
	// NoSync disables file sync. Bind mounts are then translated as in a manifest for git.
	NoSync bool
	// SendIgnored controls whether the files that git ignores are sent. The default is the choice stored on the environment, or else the
	// answer to a prompt.
	SendIgnored *bool
	// Verbose prints the full report, as a dry run does.
	Verbose bool
	// InCI is true if up runs in a CI job that a push triggered, so no user is at the machine.
	InCI bool
}

// splitArguments splits [NAME] [SERVICE...] into Name and Services. The first argument is the environment, unless it refers to a service.
func (o *Options) splitArguments(ctx context.Context, p *project.Project) error {
	if len(o.Arguments) == 0 {
		return nil
	}
	service, err := o.meansService(ctx, p, o.Arguments[0])
	if err != nil {
		return err
	}
	o.Services = o.Arguments
	if !service {
		o.Name, o.Services = o.Arguments[0], o.Arguments[1:]
		if meant := similarService(p, o.Name); meant != "" {
			terminal.Sayf(o.Err, "Note: %s is not a service of this project, so it is the environment's name. Did you mean the service %s?", o.Name, meant)
		}
	}
	for _, name := range o.Services {
		if !p.Has(name) {
			return terminal.UsageError(fmt.Sprintf("%s is not a service: specify at most one environment name, followed by any of the services %s", name, abbreviateList(p.Services())))
		}
	}
	return nil
}

// similarService returns the service of which word is probably a misspelling, or "". It ignores short words, which resemble too many others.
func similarService(p *project.Project, word string) string {
	if len(word) < 4 || word == p.Name {
		return ""
	}
	for _, name := range slices.Sorted(slices.Values(p.Services())) {
		if differsByOneTypo(name, word) {
			return name
		}
	}
	return ""
}

// differsByOneTypo reports whether b is a with one character added, removed or replaced, or with two adjacent characters swapped.
func differsByOneTypo(a, b string) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return max(len(a), len(b)) == 1 || len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0]
}

// meansService reports whether an argument names a service rather than an environment. If the project and a service have the same name, the
// argument names the project's environment as long as that environment does not exist yet.
func (o *Options) meansService(ctx context.Context, p *project.Project, word string) (bool, error) {
	if o.DryRun == client.DryRunClient || o.SecretOnly {
		return p.Has(word) && word != p.Name, nil
	}
	service, err := p.MeansService(ctx, o.Caller, word, o.Err)
	if service && word == p.Name {
		_, missing := o.Caller.Environment(ctx, word)
		return missing == nil, nil
	}
	return service, err
}

func (o *Options) checkAbort(p *project.Project) error {
	const flags = "--abort-on-container-exit, --abort-on-container-failure and --exit-code-from"
	switch from := o.Abort.ExitCodeFrom; {
	case !o.Abort.enabled():
		return nil
	case o.Watch || o.IsDryRun() || o.SecretOnly || !o.Wait:
		return terminal.UsageError(flags + " wait for a service to exit: do not combine them with --watch, --dry-run, --secret-only and --wait=false")
	case p.DevContainer != nil:
		return terminal.UsageError(flags + " are for a compose file, not for a dev container: use kubectl steading run instead")
	case from != "" && !p.Has(from):
		return terminal.UsageError(fmt.Sprintf("--exit-code-from %s is not a service: name one of %s", from, abbreviateList(p.Services())))
	default:
		return nil
	}
}

// forGit reports whether this dry run prints a manifest to commit to git, or builds the images for such a manifest. No files are synced to
// an environment that is deployed from git.
func (o *Options) forGit() bool {
	return o.DryRun == client.DryRunClient && (o.Format != "" || o.Build.Afresh)
}

// syncs reports whether bind mounts are translated to paths on a synced volume. They are not in these cases:
//   - A manifest for git, because no files are sent to its environment.
//   - A preview, because it runs the images that it is given.
//   - A dev container, because it has its own git clone.
//   - An environment that keeps the project's files on the volume of the writable mounts, unless --watch requests the sync. The synced
//     volume would not have what the services wrote among those files.
func (o *Options) syncs(p *project.Project, e *steading.Environment) bool {
	return !o.forGit() && o.wouldSync(p, e)
}

// wouldSync returns what [Options.syncs] would return for a real up with the same flags.
func (o *Options) wouldSync(p *project.Project, e *steading.Environment) bool {
	if o.NoSync || o.SecretOnly || p.Compose == nil || p.DevContainer != nil {
		return false
	}
	return o.Watch || steading.SyncedVolume(e.Spec.Volumes) != nil || len(o.Images) == 0 && !hasUnsyncedFiles(e)
}

// givenImages returns the images of --image, by service.
func (f *Flags) givenImages(p *project.Project) (map[string]string, error) {
	known := p.Services()
	if p.Runtime() != "" {
		known = append(known, p.Runtime())
	}
	slices.Sort(known)
	images := map[string]string{}
	for _, text := range f.Images {
		service, image, _ := strings.Cut(text, "=")
		if image == "" || !slices.Contains(known, service) {
			return nil, terminal.UsageError(fmt.Sprintf("--image %q: write SERVICE=IMAGE, where SERVICE is one of %s", text, strings.Join(slices.Compact(known), ", ")))
		}
		images[service] = image
	}
	return images, nil
}

// isImageGiven reports whether --image names a service.
func (f *Flags) isImageGiven(service string) bool {
	return slices.ContainsFunc(f.Images, func(text string) bool { return strings.HasPrefix(text, service+"=") })
}

func (o *Options) guarded(ctx context.Context, write func() error) error {
	if o.Guard == nil {
		return write()
	}
	return o.Guard(ctx, write)
}
