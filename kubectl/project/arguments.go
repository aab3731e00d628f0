package project

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// A Subject is what the arguments of a command such as logs mean.
type Subject struct {
	Environment *steading.Environment
	// Rest are the arguments after the environment, such as services.
	Rest []string
	// InFolder is true if the environment was not named, and is that of the project in the current folder.
	InFolder bool
}

// Find reads [ENVIRONMENT] [SERVICE...]. A first argument that names an environment means that environment. Only otherwise is it a
// service of the project in the current folder. Notes gets a warning if it could be either.
func Find(ctx context.Context, c *caller.Caller, args []string, notes io.Writer) (Subject, error) {
	var notFound error
	if len(args) > 0 {
		e, err := c.Environment(ctx, args[0])
		if err == nil {
			warnOfNamesake(ctx, c, args[0], e, notes)
		}
		_, invalid := caller.ParseEnvironment(args[0])
		if invalid == nil && !errors.As(err, new(*caller.NotFoundError)) {
			return Subject{Environment: e, Rest: args[1:]}, err
		}
		notFound = err
	}
	p, err := new(Files).Read(ctx)
	switch {
	case notFound != nil && (err != nil || !p.has(args[0])):
		return Subject{}, notFound
	case errors.Is(err, compose.ErrNoFile):
		return Subject{}, terminal.UsageError("name an environment, or run this in a folder with a compose file or a dev container")
	case err != nil:
		return Subject{}, err
	}
	e, err := p.environment(ctx, c)
	return Subject{Environment: e, Rest: args, InFolder: true}, err
}

func warnOfNamesake(ctx context.Context, c *caller.Caller, name string, e *steading.Environment, notes io.Writer) {
	if own := WithService(ctx, c, name); own != nil && own.Name != e.Name {
		terminal.Sayf(notes, "Warning: %s means the environment %s. For this project's service, write: %s %[1]s", name, caller.NameOf(e), own.Name)
	}
}

// WithService returns the caller's environment of the project in the current folder if that has the service, or else nil.
func WithService(ctx context.Context, c *caller.Caller, service string) *steading.Environment {
	if strings.Contains(service, "/") {
		return nil
	}
	p, err := new(Files).Read(ctx)
	if err != nil || !p.has(service) {
		return nil
	}
	e, _ := p.environment(ctx, c)
	return e
}

func (p *Project) has(service string) bool {
	return service == p.Runtime() || slices.Contains(p.Services(), service)
}

// environment returns the one that the caller's up has made under its default name.
func (p *Project) environment(ctx context.Context, c *caller.Caller) (*steading.Environment, error) {
	e, err := c.Environment(ctx, names.ComposeEnvironment(p.Name))
	if !isOwn(ctx, c, e) {
		if personal, _ := c.Environment(ctx, names.PersonalEnvironment(p.Name, c.UserName(ctx))); isOwn(ctx, c, personal) {
			e, err = personal, nil
		}
	}
	if !isOwn(ctx, c, e) {
		scope, _ := c.Scope(ctx) // Its error is reported below.
		if given, _ := handedOver(ctx, c, scope, p.Name); given != nil {
			return given, nil
		}
	}
	if missing, ok := errors.AsType[*caller.NotFoundError](err); ok {
		return nil, fmt.Errorf("this project has no environment %s: run kubectl steading up, or name the environment first", missing.Name.Name)
	}
	if err != nil {
		return nil, err
	}
	switch by := c.Colleague(ctx, e); {
	case e.Annotations[names.AnnotationProject] != p.Name:
		return nil, fmt.Errorf("%s does not come from this project: name the environment first", caller.NameOf(e))
	case by != "": // A team's checkouts all have the same name.
		return nil, fmt.Errorf("%s was created by %s: name it first, or name your own environment", caller.NameOf(e), by)
	default:
		return e, nil
	}
}
