package kubectl

import (
	"fmt"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/compose"
)

// build returns the image of each build, by service.
func (o *up) build(_ *cobra.Command, _ *steading.Environment, builds []compose.Build) (map[string]string, error) {
	return nil, fmt.Errorf("service %s needs a build: push its image, and pass --image %[1]s=IMAGE", builds[0].Service)
}
