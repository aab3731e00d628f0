package kubectl

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/compose"
)

type up struct {
	change
	files             compose.Source
	settings          settings
	building          building
	devContainer      devContainer
	images, expose    []string
	dataFrom          string
	secretOnly, force bool
	// largest bounds the amounts of a size that the flags leave open. It is nil if it is not known.
	largest *steading.Resources
}

func upCommand(c *caller.Caller) *cobra.Command {
	o := &up{change: change{caller: c}}
	cmd := &cobra.Command{
		Use:   "up [[TENANT/]NAME] [flags]",
		Short: "Run this folder's compose file or dev container as an environment",
		Long: `Run this folder's compose file as an environment, and wait until its services run.

It reads the files as docker compose does, and says of every key whether it is kept, changed or refused.
The environment is called as the project. Run it again after a change: only what has changed restarts.`,
		Example: `  # In a folder with a compose file
  kubectl steading up

  # Under a name of your own, with an address for the service web
  kubectl steading up globex/shop-ada --expose web

  # With other files, a profile, and an image that CI has built
  kubectl steading up -f compose.yaml -f compose.ci.yaml --profile debug --image web=ghcr.io/acme/shop:1.2

  # With a copy of the data in the newest backup of shop-main
  kubectl steading up globex/shop-pr-7 --data-from shop-main

  # The dev container of a folder that has a compose file too
  kubectl steading up --devcontainer

  # The manifest for git, and the Secret that it needs
  kubectl steading up globex/shop --dry-run=client -o yaml > shop.yaml
  kubectl steading up globex/shop --secret-only`,
		Args:              atMostOneName,
		ValidArgsFunction: c.CompleteEnvironment,
		RunE:              o.run,
	}
	f := cmd.Flags()
	f.SortFlags = false
	o.fileFlags(cmd)
	f.StringArrayVar(&o.images, "image", nil, "Image that a service runs, and is not built for, as `SERVICE=IMAGE` (repeatable)")
	f.StringSliceVar(&o.expose, "expose", nil, "`SERVICE[:PORT]` that gets an address outside, for HTTP (repeatable)")
	f.StringVar(&o.dataFrom, "data-from", "", "`ENVIRONMENT` of the same tenant whose newest backup a new environment starts with")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("data-from", func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		return c.CompleteEnvironment(cmd, nil, typed)
	}))
	o.building.flags(cmd)
	o.devContainer.flags(cmd)
	ofCreate := &cobra.Command{}
	o.settings.flags(ofCreate, c)
	for _, name := range []string{
		"no-expose", "access", "wake", "cpu", "memory", "storage", "home-size", "class", "on", "hours", "stop-after-idle", "expire-after", "isolated", "allow",
	} {
		f.AddFlag(ofCreate.Flag(name))
	}
	f.Lookup("no-expose").Usage = "Take its addresses away"
	f.BoolVar(&o.secretOnly, "secret-only", false, "Write only the Secret, for a claim that is in git")
	f.BoolVar(&o.force, "force", false, "Change the environment even if it comes from git or from another project")
	f.BoolP("detach", "d", true, "Has no effect: the services always keep running")
	f.Lookup("detach").Hidden = true
	o.flags(cmd)
	o.waitFlag(cmd)
	return cmd
}

// fileFlags say what to read. Most are those of docker compose.
func (o *up) fileFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringArrayVarP(&o.files.Files, "file", "f", nil, "Compose `FILE`, or - for standard input (repeatable)")
	f.StringArrayVar(&o.files.Profiles, "profile", nil, "`PROFILE` to enable (repeatable)")
	f.StringArrayVar(&o.files.EnvFiles, "env-file", nil, "`FILE` of variables for the compose file, instead of .env (repeatable)")
	f.StringVar(&o.files.Dir, "project-directory", "", "`FOLDER` in which relative paths begin (default: that of the first file)")
	o.devContainer.fileFlag(cmd)
}

func atMostOneName(cmd *cobra.Command, args []string) error {
	if len(args) > 1 {
		return usageError(cmd, "give at most one name: that of the environment, not of its services")
	}
	return nil
}

func (o *up) run(cmd *cobra.Command, args []string) error {
	src, err := o.read(cmd)
	if err != nil {
		return err
	}
	images, err := o.givenImages(cmd, src, args)
	if err != nil {
		return err
	}
	e, err := o.target(cmd.Context(), src, args)
	if err != nil {
		return err
	}
	o.largest = o.askLargestSize(cmd.Context(), e)
	if err := o.copyData(cmd, e); err != nil {
		return err
	}
	stack, err := o.translate(src, e, images)
	if err != nil {
		return err
	}
	if err := o.describe(e.DeepCopy(), src, stack); err != nil { // A wrong flag should not cost a build.
		return err
	}
	builds := slices.DeleteFunc(slices.Clone(src.builds), func(b compose.Build) bool { return images[b.Service] != "" || o.secretOnly })
	if len(builds)+len(stack.Report.With(compose.Refused)) > 0 {
		o.askAboutImages(cmd, e, stack)
	}
	if err := showReport(cmd, src, stack.Report); err != nil {
		return err
	}
	if len(builds) > 0 {
		built, err := o.build(cmd, src, e, builds)
		if err != nil {
			return err
		}
		maps.Copy(images, built)
		if stack, err = o.translate(src, e, images); err != nil {
			return err
		}
	}
	return o.deploy(cmd, src, e, stack)
}

// givenImages are those of --image, by service. It also catches an argument that is meant as docker compose would take it.
func (o *up) givenImages(cmd *cobra.Command, src *source, args []string) (map[string]string, error) {
	var known []string
	if src.project != nil {
		known = slices.Concat(src.project.ServiceNames(), src.project.DisabledServiceNames())
	}
	if len(args) == 1 && args[0] != src.name && slices.Contains(known, args[0]) {
		return nil, usageError(cmd, fmt.Sprintf("%s is a service, and up starts them all: leave it out, or write TENANT/%[1]s to call the environment so", args[0]))
	}
	if src.runtime != "" {
		known = append(known, src.runtime)
	}
	slices.Sort(known)
	images := map[string]string{}
	for _, text := range o.images {
		service, image, _ := strings.Cut(text, "=")
		if image == "" || !slices.Contains(known, service) {
			return nil, usageError(cmd, fmt.Sprintf("--image %q: write SERVICE=IMAGE, for one of %s", text, strings.Join(slices.Compact(known), ", ")))
		}
		images[service] = image
	}
	return images, nil
}

func (o *up) translate(src *source, e *steading.Environment, images map[string]string) (*compose.Stack, error) {
	stack := compose.NewStack(e.Name)
	switch {
	case src.project != nil:
		stack = compose.Translate(src.project, compose.Options{Tenant: caller.TenantOf(e), Name: e.Name, Images: images, Runtime: src.runtime, Expose: o.expose})
	case len(o.expose) > 0:
		return nil, errors.New("--expose names a service, and there is no compose file")
	}
	if src.amend == nil {
		return stack, nil
	}
	return stack, src.amend(stack, images)
}

// describe writes the stack and the flags into a claim. What neither of them names stays as it is.
func (o *up) describe(e *steading.Environment, src *source, stack *compose.Stack) error {
	spec, from := &e.Spec, stack.Spec.DeepCopy()
	if e.Annotations == nil {
		e.Annotations = map[string]string{}
	}
	e.Annotations[names.AnnotationProject] = src.name
	// A service that leaves takes its address along.
	spec.Expose.Services = slices.DeleteFunc(spec.Expose.Services, func(text string) bool {
		name, _, _ := strings.Cut(text, ":")
		called := func(s steading.Service) bool { return s.Name == name }
		return slices.ContainsFunc(spec.Services, called) && !slices.ContainsFunc(from.Services, called)
	})
	spec.Services, spec.Volumes = from.Services, from.Volumes
	if from.Runtime != nil {
		spec.Runtime, spec.Repository = from.Runtime, from.Repository
	}
	if len(from.Expose.Services) > 0 {
		spec.Expose.Services, spec.Expose.Enabled = from.Expose.Services, nil
	}
	if from.Expose.Enabled != nil && e.UID == "" {
		spec.Expose.Enabled = from.Expose.Enabled
	}
	spec.Docker.Enabled = spec.Docker.Enabled || from.Docker.Enabled
	if from.Size != nil {
		spec.Size = from.Size
	}
	if o.guessesSize(e) {
		spec.Size = sizeFor(spec, o.largest)
	}
	return o.settings.apply(e)
}
