package up

import (
	"context"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/build"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// allowInspection sets o.inspect, which lets the compose translation query registries about images and caches the results. A dry run
// queries no registry, so that the same files always produce the same manifest.
func (o *Options) allowInspection(ctx context.Context, p *project.Project, e *steading.Environment) {
	type answer struct {
		compose.Image
		err error
	}
	answers := map[string]answer{}
	if !o.IsDryRun() && !o.SecretOnly {
		o.inspect = func(image string) (compose.Image, bool) {
			a, asked := answers[image]
			if !asked {
				a.Image, a.err = build.Inspect(ctx, image)
				answers[image] = a
			}
			if !asked && a.err != nil {
				terminal.Sayf(o.Err, "Warning: the command, the HEALTHCHECK and the labels of %s are not known, since this computer cannot read the image: %v", image, a.err)
			}
			return a.Image, a.err == nil
		}
	}
	if p.DevContainer != nil {
		p.DevContainer.Inspect = o.inspect
		p.DevContainer.OnMachine = o.onMachine(ctx, e)
	}
}

// onMachine reports whether the environment's Context is a machine. It returns false if the Context cannot be read, in which case admission
// reports the settings that a machine does not support.
func (o *Options) onMachine(ctx context.Context, e *steading.Environment) bool {
	name := contextOf(e, o.Settings.Context)
	if name == "" || name == steading.PlatformContext {
		return false
	}
	on, err := client.Get[steading.Context](ctx, o.Caller, client.Ref{Resource: client.Contexts, Namespace: e.Namespace, Name: name})
	return err == nil && on.Spec.Machine != nil
}
