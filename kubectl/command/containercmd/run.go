package containercmd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/mattn/go-shellwords"
	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/remotecommand"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/envfile"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

const (
	// steadyAfter is how long a container must have run since a crash before it is used for a command.
	steadyAfter = 30 * time.Second
	// holdTimeout is how long to wait for the pod that is started for a one-off command.
	holdTimeout = 10 * time.Minute
)

// A oneOff holds a command to run with a service's image, user, variables and mounts.
type oneOff struct {
	service.OneOff
	terminal.Streams
	// ownEntrypoint is true if --entrypoint was given, even with an empty value.
	ownEntrypoint bool
	command       []string
	tty           bool
	// definition holds the service's settings from the project's current files. It is nil if the command runs with the settings in the
	// claim.
	definition *Definition
}

func runCommand(c *client.Client, provide Provide, define Define, around Around) *cobra.Command {
	var (
		ch         choice
		prepare    = preparation{provide: provide, define: define}
		o          oneOff
		entrypoint string
		envFiles   []string
		noTTY      bool
	)
	cmd := &cobra.Command{
		Use:   "run [ENVIRONMENT] SERVICE [-- COMMAND...]",
		Short: "Run a one-off command in a service, even if the service is crashing or has exited",
		Long: `Run a one-off command with a service's entrypoint, image, user, variables and mounts, as docker compose run does.

The command runs in the service's container and shares its resources. If the service is crashing, waiting or has exited, it gets a temporary pod
in which the service's own command is not started. That pod is replaced afterwards.

In a project directory, the command gets the variables, entrypoint, user and working directory that the compose files, --env-file and the shell
currently define. The command does not run if the image, the mounts or a dependency of the service has changed since the last "up".
If you name the environment and no files, the command gets the settings of the last "up". After an environment's name, put "--" before the command.

The service's dependencies are started. In a project directory, a service that is missing from the environment is added first, and stays stopped.
You can therefore use "run" before the first "up", and for a service whose profile is not enabled.`,
		Example: `  # Run a command from the project directory
  kubectl steading run web python manage.py makemigrations

  # Start a shell in the image of a task, without its entrypoint
  kubectl steading run shop migrate --entrypoint= -- sh`,
		ValidArgsFunction: completeService(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			line, err := parseCommandLine(cmd, c, &prepare.Files, args)
			if err != nil {
				return err
			}
			o.command = line.command
			s, err := line.subject(cmd, c, &prepare.Files, subjectOfRun)
			if len(s.Rest) > 0 && errors.As(err, new(project.NotUpError)) {
				err = nil
			}
			if err := cmp.Or(err, oneService(cmd, s)); err != nil {
				return err
			}
			o.Streams = cmdline.Streams(cmd)
			o.tty = !noTTY && terminal.Is(o.Out)
			o.ownEntrypoint = cmd.Flags().Changed("entrypoint")
			o.Entrypoint, err = shellwords.Parse(entrypoint)
			if err != nil {
				return terminal.UsageError("--entrypoint has an unclosed quote")
			}
			o.Env, err = withOwnValues(cmd.Context(), &prepare.Files, s.Project, o.Env)
			if err != nil {
				return err
			}
			envfile.Warn(cmd.ErrOrStderr(), envFiles...)
			o.Env, err = withVariablesOfFiles(o.Env, envFiles)
			if err != nil {
				return err
			}
			ch.Service = cmp.Or(s.Rest...)
			w := applyenv.Writer{Streams: o.Streams, Caller: c, Wait: true, Timeout: holdTimeout}
			s.Environment, o.definition, err = prepare.run(cmd.Context(), w, s)
			if err != nil {
				return err
			}
			v, err := ch.begin(cmd.Context(), c, s.Environment, o.Err)
			if err != nil {
				return err
			}
			return around.call(cmd, c, prepare.Files, s, func(streams terminal.Streams) error {
				o.Streams = streams
				return o.run(cmd.Context(), v)
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&entrypoint, "entrypoint", "", "`PROGRAM` that overrides the service's entrypoint; an empty value disables the entrypoint")
	addSettingsFlags(cmd, &o.OneOff)
	f.StringArrayVar(&envFiles, "env-from-file", nil, "`FILE` of extra environment variables for the command; -e takes precedence (repeatable)")
	ch.addUserFlag(cmd)
	f.BoolVar(&prepare.NoDeps, "no-deps", false, "Do not start the service's dependencies")
	f.BoolVar(&prepare.Build, "build", false, "Build the image and update the service first, as \"up --build SERVICE\" does")
	f.BoolVarP(&noTTY, "no-tty", "T", false, "Do not allocate a terminal")
	addBackFlag(cmd)
	ch.addRelayFlag(cmd)
	prepare.Files.AddFlags(cmd)
	stopAtArguments(cmd)
	return cmd
}

// subjectOfRun treats a single argument as the project's service, even if an environment has that name, because run requires a service.
func subjectOfRun(cmd *cobra.Command, c *client.Client, files *project.Files, args []string) (project.Subject, error) {
	if len(args) == 1 && !strings.Contains(args[0], "/") {
		if p, err := files.Read(cmd.Context()); err == nil && p.Has(args[0]) {
			e, err := p.Environment(cmd.Context(), c)
			return project.Subject{Environment: e, Rest: args, InFolder: true, Project: p}, err
		}
	}
	return subjectOf(cmd, c, files, args)
}

func (o *oneOff) run(ctx context.Context, v *visit) error {
	chosen, err := v.SelectedService()
	if err != nil {
		return err
	}
	all := v.Env.Spec.Containers()
	spec := all[slices.IndexFunc(all, func(c steading.Container) bool { return c.Name == cmp.Or(chosen.Name, names.RuntimeContainer) })]
	n, err := v.inNamespace(ctx)
	if err != nil {
		return err
	}
	p, err := n.servicePod(ctx, spec.Name)
	hasNone := IsMissing(err) && power.IsStopped(v.Env, spec.Name)
	if err != nil && !hasNone {
		return err
	}
	container := names.ServiceContainer
	if !hasNone {
		container = n.containerOf(p)
	}
	if !hasNone && !p.remote().HasAgent(container) {
		return fmt.Errorf("environment %s has no agent that supports \"run\": use exec instead", v.Env.Name)
	}
	if err := o.takeSettings(ctx, n, spec); err != nil {
		return err
	}
	switch status := p.status(container); {
	case p.takesCommands(container, spec, v.Env.Annotations[names.AnnotationHoldOf(spec.Name)]):
		if p.Annotations[names.AnnotationHeld] == "" {
			v.Sayf("Note: unlike under docker compose, the command runs in the container of %s, which keeps any files that the command changes.", spec.Name)
		}
		if v.Env.Status.Rollback != nil {
			v.Sayf("The last change was rolled back, so the command runs in the previous version.")
		}
	case spec.Once && status.State.Running != nil && status.RestartCount == 0 && p.Annotations[names.AnnotationHeld] == "":
		return fmt.Errorf("the task %s is running, and would be interrupted: wait until it has finished", spec.Name)
	default:
		defer n.release(ctx, spec.Name)
		p, err = n.hold(ctx, spec.Name)
		if err != nil {
			return err
		}
	}
	o.unsetVariables(spec)
	return execute(ctx, o.Streams, inPod{n, p}, o.commandLine(), true, o.tty)
}

// takeSettings fills in the settings that no flag has set. It takes them from o.definition, or from stored, the service in the claim, if
// there is no definition.
func (o *oneOff) takeSettings(ctx context.Context, n *namespace, stored steading.Container) error {
	d := o.definition
	if d == nil {
		return o.complete(ctx, n, stored, slices.Contains(strings.Fields(n.Env.Annotations[names.AnnotationEntrypoints]), stored.Name))
	}
	if err := d.resolveGeneratedSecrets(ctx, n, stored); err != nil {
		return err
	}
	if err := d.resolveAddresses(ctx, n); err != nil {
		return err
	}
	o.Env = slices.Concat(d.Variables, o.Env)
	if d.WorkingDir != stored.WorkingDir {
		o.WorkingDir = cmp.Or(o.WorkingDir, d.WorkingDir)
	}
	if d.User != stored.User {
		n.user = cmp.Or(n.user, d.User)
	}
	return o.complete(ctx, n, d.Container, d.CommandIsEntrypoint)
}

// commandLine returns the agent command line for the one-off command. If the entrypoint refers to variables, it nests two agent calls, and
// the outer call sets the variables. This is needed because the agent expands an entrypoint before it sets any variable.
func (o *oneOff) commandLine() []string {
	settings := o.OneOff
	if len(settings.Expand) == 0 {
		return withSettings(settings, o.command)
	}
	settings.Env = nil
	return withSettings(service.OneOff{Env: o.Env}, withSettings(settings, o.command))
}

// takesCommands reports whether a container will keep running while a command runs in it. The argument held is the value of the claim's
// hold annotation for the container.
func (p pod) takesCommands(container string, spec steading.Container, held string) bool {
	status := p.status(container)
	switch {
	case status.State.Running == nil, p.DeletionTimestamp != nil, p.Annotations[names.AnnotationHeld] != held:
		return false
	case held != "":
		return status.RestartCount == 0
	default:
		return !spec.Once && (status.RestartCount == 0 || p.isIdle(container) || time.Since(status.State.Running.StartedAt.Time) > steadyAfter)
	}
}

// complete fills in the entrypoint and the command from the service, unless the caller has specified them.
func (o *oneOff) complete(ctx context.Context, n *namespace, spec steading.Container, commandIsEntrypoint bool) error {
	if o.ownEntrypoint {
		return nil
	}
	entrypoint, args := spec.Command, spec.Args
	switch {
	case len(entrypoint) == 0:
		image, err := n.imageOf(ctx, spec)
		if err != nil {
			return err
		}
		entrypoint = image.Entrypoint
		if len(args) == 0 {
			args = image.Cmd
		}
	case len(args) == 0 && !commandIsEntrypoint: // The claim's command holds no entrypoint, only the full command line.
		entrypoint, args = nil, entrypoint
	}
	o.Entrypoint = entrypoint
	if len(o.command) == 0 {
		o.Entrypoint = slices.Concat(entrypoint, args)
	}
	o.Expand = append(o.Expand, generatedsecrets.In(o.Entrypoint...)...)
	for _, v := range spec.Env {
		isSecret := v.From != nil || len(generatedsecrets.In(v.Value)) > 0
		if isSecret && strings.Contains(strings.Join(o.Entrypoint, " "), "$("+v.Name+")") {
			o.Expand = append(o.Expand, v.Name)
		}
	}
	return nil
}

// An image holds the fields that a one-off command needs from the annotation [names.AnnotationImageFacts], in which the platform records an
// image's configuration.
type image struct {
	Digest     string   `json:"digest"`
	Entrypoint []string `json:"entrypoint"`
	Cmd        []string `json:"cmd"`
}

func (n *namespace) imageOf(ctx context.Context, spec steading.Container) (i image, _ error) {
	c, err := n.Login(ctx)
	if err != nil {
		return i, err
	}
	ref := client.Ref{Resource: appsv1.SchemeGroupVersion.WithResource("deployments"), Namespace: n.Namespace(), Name: names.ServiceWorkload(n.Tenant, spec.Name)}
	if spec.IsRuntime() {
		ref.Name = names.Release(n.Tenant)
	}
	d, err := client.Get[metav1.PartialObjectMetadata](ctx, c, ref)
	if err != nil {
		return i, err
	}
	if json.Unmarshal([]byte(d.Annotations[names.AnnotationImageFacts]), &i) != nil || i.Digest == "" {
		n.Sayf("The image's entrypoint could not be read from the registry, so the command runs without an entrypoint. To set one, pass --entrypoint.")
	}
	return i, nil
}

// hold requests a new pod for a service, in which the service's own command is held back so that a one-off command can run. It waits for
// that pod and returns it.
func (n *namespace) hold(ctx context.Context, name string) (pod, error) {
	since := time.Now().UTC().Format(time.RFC3339Nano)
	if err := n.annotate(ctx, map[string]*string{names.AnnotationHoldOf(name): &since}, false); err != nil {
		return pod{}, err
	}
	n.Sayf("%s is not running, so a new pod is created for this command.", name)
	power.SayFollowers(n.Progress, n.Env, []string{name})
	held := func(p pod) bool { return p.Annotations[names.AnnotationHeld] == since }
	p, err := n.awaitPod(ctx, name, holdTimeout, held, func(p pod) bool {
		status := p.status(n.containerOf(p))
		return status.State.Running != nil || status.State.Terminated != nil
	})
	if err == nil && !p.runs(n.containerOf(p)) {
		return p, fmt.Errorf("cannot keep a pod of %s running, because its image's command could not be read from the registry: give the service a command or an entrypoint", name)
	}
	return p, err
}

// release removes the service's hold annotation, so that the held pod is replaced by a normal one. It sends the request even if ctx is
// canceled.
func (n *namespace) release(ctx context.Context, name string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), client.ProviderTimeout)
	defer cancel()
	if err := n.annotate(ctx, map[string]*string{names.AnnotationHoldOf(name): nil}, false); err != nil {
		n.Sayf("Warning: %s will take a minute to resume, because its annotation %s could not be removed: %v", name, names.AnnotationHoldOf(name), err)
	}
}

// inPod is a namespace that sends commands to the agent of one specific pod, even if that pod belongs to a one-off service.
type inPod struct {
	*namespace
	chosen pod
}

func (in inPod) exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	err := in.chosen.execByAgent(ctx, in.containerOf(in.chosen), in.user, query["command"], s)
	if errors.Is(err, errNoSession) {
		return errors.New("the container exited before the command started: run the command again")
	}
	return err
}
