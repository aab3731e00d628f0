// Package composeconfig prints a project's compose files as docker compose config does.
package composeconfig

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"

	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// Options holds the flags and arguments of the command config.
type Options struct {
	terminal.Streams
	Source compose.Source
	Steps  compose.Steps
	// Services limits the output to these services and their dependencies. Default: all enabled services.
	Services []string
	// List, if set, selects a list of names to print instead of the project.
	List List
	// Variables prints a list of the variables that the files use, instead of printing the project.
	Variables bool
	// NoEnvFiles leaves the services' env_file unread.
	NoEnvFiles bool
	// Format is [terminal.JSON] or [terminal.YAML]. Default: YAML, or a table of the variables.
	Format string
	// Output is the file to write. Default: standard output.
	Output string
	// Quiet prints nothing.
	Quiet bool
}

// Run reads the files, and prints what the options select.
func (o *Options) Run(ctx context.Context) error {
	content, err := o.render(ctx)
	switch {
	case err != nil, o.Quiet:
		return err
	case o.Output != "":
		return os.WriteFile(o.Output, content, 0o600) // Mode 0600, because the output may contain secrets.
	default:
		_, err = o.Out.Write(content)
		return err
	}
}

func (o *Options) render(ctx context.Context) ([]byte, error) {
	if o.Variables || o.Steps.NoInterpolation && o.List == "" {
		return o.renderModel(ctx)
	}
	p, err := o.project(ctx)
	if err != nil {
		return nil, err
	}
	if o.List != "" {
		return o.List.render(p), nil
	}
	if !o.NoEnvFiles {
		p, err = compose.WithEnvFilesResolved(p, false)
		if err != nil {
			return nil, err
		}
	}
	var content []byte
	if o.Format == terminal.JSON {
		content, err = p.MarshalJSON()
		content = append(content, '\n')
	} else {
		content, err = o.encode(p)
	}
	return bytes.ReplaceAll(content, []byte("$"), []byte("$$")), err // Escape $, so that the output is a valid compose file.
}

func (o *Options) project(ctx context.Context) (*types.Project, error) {
	p, warnings, err := compose.Resolve(ctx, o.Source, o.Steps)
	o.warn(warnings...)
	if err != nil {
		return nil, err
	}
	if len(o.Services) > 0 {
		p, err = p.WithServicesEnabled(o.Services...)
		if err != nil {
			return nil, err
		}
		p, err = p.WithSelectedServices(o.Services)
		if err != nil {
			return nil, fmt.Errorf("%w: run kubectl steading config --services to list the services", err)
		}
	}
	return p.WithoutUnnecessaryResources(), nil
}

// renderModel prints the files without interpolation, or their variables.
func (o *Options) renderModel(ctx context.Context) ([]byte, error) {
	steps := o.Steps
	steps.NoInterpolation = true
	model, warnings, err := compose.Model(ctx, o.Source, steps)
	o.warn(warnings...)
	if err != nil {
		return nil, err
	}
	if len(o.Services) > 0 {
		o.warn("the output covers all services, since --no-interpolate and --variables cannot select services")
	}
	if !o.Variables {
		return o.encode(model)
	}
	variables := template.ExtractVariables(model, template.DefaultPattern)
	if o.Format != "" {
		return o.encode(variables)
	}
	table := terminal.Rows{{"NAME", "REQUIRED", "DEFAULT VALUE", "ALTERNATE VALUE"}}
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		v := variables[name]
		table.Add(name, strconv.FormatBool(v.Required), v.DefaultValue, v.PresenceValue)
	}
	var text bytes.Buffer
	s := terminal.NewScreen(&text)
	s.Block(terminal.Cut, table)
	err = s.Flush()
	return text.Bytes(), err
}

// encode marshals value in the selected format. For YAML it uses the same encoder as compose-go, so that the keys and the indentation match
// the output of docker compose. It does not fold long lines, because scripts search the output line by line.
func (o *Options) encode(value any) ([]byte, error) {
	if o.Format == terminal.JSON {
		content, err := json.MarshalIndent(value, "", "    ")
		return append(content, '\n'), err
	}
	return yaml.Dump(value, yaml.WithV3Defaults(), yaml.WithIndent(2), yaml.WithLineWidth(-1))
}

func (o *Options) warn(warnings ...string) {
	for _, warning := range warnings {
		terminal.Say(o.Err, "Warning: "+warning)
	}
}
