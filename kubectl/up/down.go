package up

import (
	"context"
	"fmt"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/change"
	"github.com/steading-dev/steading/kubectl/lifecycle"
	"github.com/steading-dev/steading/kubectl/power"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Down has the options of the command down.
type Down struct {
	change.Writer
	Files project.Files
	// Name of the environment. Default: that of the project.
	Name string
	// Volumes deletes the environment, and Yes does so without a question.
	Volumes, Yes bool
	// Force takes the environment even if it comes from git or from another project.
	Force bool
}

// Run stops the project's environment, or deletes it with its Secrets.
func (o *Down) Run(ctx context.Context) error {
	e, err := o.target(ctx)
	if err != nil {
		return err
	}
	switch name := caller.ArgumentFor(e); {
	case e.UID == "":
		terminal.Say(o.Err, "There is no environment "+caller.NameOf(e))
	case o.Volumes:
		deletion := lifecycle.Delete{Writer: o.Writer, Names: []string{name}, Yes: o.Yes, Force: o.Force}
		err = deletion.Run(ctx)
	default:
		stop := lifecycle.Power{Writer: o.Writer, Name: name, To: power.Change{State: steading.StateStopped}, Force: o.Force}
		err = stop.Run(ctx)
	}
	if err != nil || !o.Volumes || o.IsDryRun() {
		return err
	}
	return secretsOf(ctx, &role{caller: o.Caller}, e).remove(ctx)
}

// target reads the project's files only if the environment is not named.
func (o *Down) target(ctx context.Context) (*steading.Environment, error) {
	target := project.Target{Name: o.Name, Force: o.Force}
	if o.Name == "" {
		p, err := o.Files.Read(ctx)
		if err != nil {
			return nil, fmt.Errorf("%w; or give the environment's name", err)
		}
		target.Project = p.Name
		target.Folder = p.Folder
	}
	return target.ToChange(ctx, o.Caller)
}
