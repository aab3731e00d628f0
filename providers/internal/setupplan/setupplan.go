// Package setupplan encodes an Environment's setup steps for the agent that runs in its pods, so that the agent does not depend on the API
// types.
package setupplan

import (
	"cmp"
	"encoding/json"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/setupsteps"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Encode returns the argument that passes an Environment's setup steps to the agent in the pod. An empty home means the default home. image
// identifies the container image, which the results of a step also depend on.
func Encode(home, image string, steps []steading.SetupStep) string {
	p := setupsteps.Plan{Home: cmp.Or(home, imagevolumes.DefaultHome)}
	for _, s := range steps {
		step := setupsteps.Step{Name: s.Name, Command: s.Command, Once: s.When == steading.SetupOnce, Seconds: int(s.Timeout().Seconds())}
		if s.UnlessKept() {
			step.KeptFor = image
		}
		p.Steps = append(p.Steps, step)
	}
	text, _ := json.Marshal(p) //nolint:errchkjson // The plan holds only strings and integers.
	return string(text)
}
