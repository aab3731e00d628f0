package kubectl

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/devcontainer"
)

// A source is what a folder says of its environment.
type source struct {
	// name of the project, and the files that were read.
	name  string
	files []string
	// project is nil without a compose file.
	project *compose.Project
	// runtime is the service that becomes spec.runtime, if any.
	runtime string
	// builds are the images to make.
	builds []compose.Build
	// features is the file whose features go into the runtime's image, or nil.
	features *devcontainer.File
	// amend completes each new stack. The images are by service, and lack those that are not built yet. It may be nil.
	amend func(stack *compose.Stack, images map[string]string) error
	// lastLine says what to do with the running environment. It may be nil.
	lastLine func(*steading.Environment) string
}

func (o *up) read(cmd *cobra.Command) (*source, error) {
	if path, err := o.devContainer.find(o.files); err != nil {
		return nil, err
	} else if path != "" {
		return o.readDevContainer(cmd, path)
	}
	project, err := compose.Load(cmd.Context(), o.files)
	if errors.Is(err, compose.ErrNoFile) {
		return nil, fmt.Errorf("%w, and no devcontainer.json here: name one with -f", err)
	}
	if err != nil {
		return nil, err
	}
	return &source{name: project.Name, files: project.ComposeFiles, project: project, builds: project.Builds()}, nil
}
