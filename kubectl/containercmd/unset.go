package containercmd

import (
	"context"
	"io"
	"net/url"
	"slices"
	"strings"

	"k8s.io/client-go/tools/remotecommand"

	"github.com/steading-dev/steading/agent"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// unsetVariables removes the variables that the files name without a value, and that the container does not remove yet. An agent before
// chart 0.6.0 would make them empty instead, also where the image does not set them, so with that agent they stay.
func (o *oneOff) unsetVariables(ctx context.Context, n *namespace, p pod, stored steading.Container) {
	if o.definition == nil {
		return
	}
	unset := slices.DeleteFunc(slices.Clone(o.definition.UnsetEnv), func(name string) bool {
		return slices.Contains(stored.UnsetEnv, name) || slices.Contains(o.Env, name)
	})
	if len(unset) == 0 {
		return
	}
	probe := url.Values{"container": {n.containerOf(p)}, "command": {agent.Path, agent.SessionsSupported}, "stdout": {"true"}}
	if p.exec(ctx, probe, remotecommand.StreamOptions{Stdout: io.Discard}) != nil {
		n.Sayf("Note: if the image sets %s, the command gets that value, since the pod of %s is from before v0.6.0. To unset it, run up --force-recreate %[2]s.",
			strings.Join(unset, ", "), stored.Name)
		return
	}
	o.Env = slices.Concat(unset, o.Env) // A value from -e comes later, and so applies.
}
