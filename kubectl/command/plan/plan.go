// Package plan implements the plan command, which shows what admission would do with a new or changed environment, without modifying that
// environment.
package plan

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/draft"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/envfile"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

// Options holds the options of the plan command.
type Options struct {
	applyenv.Writer
	Settings specflags.Settings
	// Either Names contains the name of one environment, or File is the path of its manifest.
	Names []string
	File  string
}

// Run shows the plan. It returns exit code 1 if admission would reject the environment.
func (o *Options) Run(ctx context.Context) error {
	e, err := o.subject(ctx)
	if err != nil {
		return err
	}
	if o.Settings.NamesHosts() && o.DryRun != client.DryRunClient {
		o.Settings.Tenant = o.Caller.TenantNetwork(ctx, e)
	}
	envfile.Warn(o.Err, o.Settings.VariableFiles...)
	if _, err := o.Settings.FileVariables(); err != nil { // Only check the files: their variables do not affect admission.
		return err
	}
	if err := o.Settings.Apply(e); err != nil {
		return err
	}
	if o.DryRun == client.DryRunClient {
		return o.Report(e, "not planned")
	}
	if err := o.validate(ctx, e); err != nil {
		return err
	}
	if e.Spec.From != nil {
		terminal.Say(o.Err, "Warning: the plan ignores spec.from")
	}
	answer, err := draft.Evaluate(ctx, o.Caller, e, o.Timeout)
	if err != nil {
		return err
	}
	return Show(o.Out, o.Format, e, answer)
}

// subject returns the environment that the flags are applied to: the one in the file, the existing one, or a new empty one.
func (o *Options) subject(ctx context.Context) (*steading.Environment, error) {
	switch {
	case o.File != "" && len(o.Names) == 0:
		return o.fromFile(ctx)
	case o.File != "", len(o.Names) != 1:
		return nil, terminal.UsageError("specify either one environment name or -f")
	}
	e, err := o.Caller.Environment(ctx, o.Names[0])
	if errors.As(err, new(*client.NotFoundError)) && o.Settings.NamesImage() {
		return o.Caller.NewEnvironment(ctx, o.Names[0])
	}
	return e, err
}

func (o *Options) fromFile(ctx context.Context) (*steading.Environment, error) {
	in := o.In
	if o.File != "-" {
		text, err := os.ReadFile(o.File)
		if err != nil {
			return nil, err
		}
		in = bytes.NewReader(text)
	}
	e, err := manifest.Read(in)
	if err != nil {
		return nil, fmt.Errorf("cannot use %s: %w", o.File, err)
	}
	name := e.Name
	if tenant, ok := names.TenantOf(e.Namespace); ok {
		name = "environment/" + tenant + "/" + name
	} else if e.Namespace != "" {
		return nil, fmt.Errorf("cannot use %s: namespace %q is not a tenant's namespace: use tenant-NAME", o.File, e.Namespace)
	}
	placed, err := o.Caller.NewEnvironment(ctx, name)
	if err != nil {
		return nil, err
	}
	e.Namespace = placed.Namespace
	return e, nil
}

// validate uses a server-side dry run to check the environment's name and, for an existing environment, its immutable fields. The temporary
// claim of [draft.Evaluate] cannot check these, because it is a new object with another name.
func (o *Options) validate(ctx context.Context, e *steading.Environment) error {
	ref := client.RefOf(e)
	ref.DryRun = true
	err := o.Caller.Create(ctx, ref, manifest.Of(e))
	if kerrors.IsAlreadyExists(err) {
		err = o.Caller.Patch(ctx, ref, map[string]any{"spec": map[string]any{"type": e.Spec.Type, "from": e.Spec.From}})
	}
	if kerrors.IsInvalid(err) {
		return err
	}
	return nil // Ignore other errors: draft.Evaluate reports a missing tenant or permission.
}
