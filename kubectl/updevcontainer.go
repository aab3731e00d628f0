package kubectl

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/devcontainer"
)

// devContainer are the flags of up for a devcontainer.json.
type devContainer struct {
	// path is the file, or a folder that has one.
	path string
	devcontainer.Options
}

func (d *devContainer) fileFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&d.path, "devcontainer", "", "Use the devcontainer.json although there is a compose file, or the one of --devcontainer=`PATH`")
	cmd.Flag("devcontainer").NoOptDefVal = "."
}

func (d *devContainer) flags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.BoolVar(&d.Copy, "copy", false, "Give a dev container a copy of this folder, instead of a clone of its remote")
	f.StringVar(&d.Secret, "repository-secret", "", "`SECRET` of the tenant with the password or SSH key for a dev container's clone")
	f.BoolVar(&d.SkipCommands, "skip-setup", false, "Leave a dev container's commands out, to get in and see why they fail")
}

// find returns the devcontainer.json to use, or "". Unless one is asked for, what docker compose would read in this folder goes first.
func (d *devContainer) find(files compose.Source) (string, error) {
	if d.path != "" {
		if len(files.Files) > 0 {
			return "", errors.New("a dev container names its own compose files: leave out -f or --devcontainer")
		}
		if info, err := os.Stat(d.path); err != nil || !info.IsDir() {
			return d.path, err
		}
		return devcontainer.Find(d.path)
	}
	hasCompose := len(files.Files) > 0 || os.Getenv("COMPOSE_FILE") != "" || slices.ContainsFunc(cli.DefaultFileNames, func(name string) bool {
		_, err := os.Stat(filepath.Join(files.Dir, name))
		return err == nil
	})
	path, err := devcontainer.Find(filepath.Clean(files.Dir))
	switch absent := hasCompose || errors.Is(err, devcontainer.ErrNoFile); {
	case absent && d.Options != (devcontainer.Options{}):
		return "", errors.New("--copy, --repository-secret and --skip-setup are for a devcontainer.json: add --devcontainer")
	case absent:
		return "", nil
	default:
		return path, err
	}
}

func (o *up) readDevContainer(cmd *cobra.Command, path string) (*source, error) {
	file, err := devcontainer.Load(path)
	if err != nil {
		return nil, err
	}
	options := o.devContainer.Options
	options.Secret = strings.TrimPrefix(options.Secret, "secret/")
	plan, err := file.Plan(cmd.Context(), options, o.files)
	if err != nil {
		return nil, err
	}
	src := &source{
		// The compose file of the same folder is another environment.
		name: filepath.Base(file.Workspace) + "-dev", files: []string{file.Path}, project: plan.Project, runtime: plan.Runtime, builds: plan.Builds(),
		amend: func(stack *compose.Stack, images map[string]string) error {
			plan.Apply(stack, images[plan.Runtime])
			return nil
		},
		lastLine: func(e *steading.Environment) string {
			return "Open it in your editor: kubectl steading code " + argumentFor(chain.Summarize(e)) + " " + plan.Folder
		},
	}
	if plan.Project != nil {
		src.files = append(src.files, plan.Project.ComposeFiles...)
	}
	if plan.HasFeatures() {
		src.features = file
	}
	return src, nil
}
