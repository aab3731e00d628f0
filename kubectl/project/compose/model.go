package compose

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/kubectl/cli/envfile"
)

// Steps holds options that skip individual loading steps, like the flags of docker compose config. The zero value runs all steps.
type Steps struct {
	NoInterpolation, NoNormalization, NoPathResolution, NoConsistencyCheck bool
}

// Resolve returns the project as docker compose reads it, and any warnings. Unlike [Load], it does not prepare the project for
// [Translate], and does not resolve the services' env_file entries.
func Resolve(ctx context.Context, s Source, steps Steps) (*types.Project, []string, error) {
	p, warnings, err := readWith(ctx, s, steps, loadProject)
	if err != nil {
		return nil, warnings, err
	}
	for _, warning := range envfile.Warnings(containerFiles(p)...) {
		if !slices.Contains(warnings, warning) { // The project's .env can also be an env_file.
			warnings = append(warnings, warning)
		}
	}
	return p, warnings, nil
}

// Model returns the merged compose files as plain data. Unlike a typed project, plain data can hold variables that are not interpolated.
func Model(ctx context.Context, s Source, steps Steps) (map[string]any, []string, error) {
	return readWith(ctx, s, steps, (*cli.ProjectOptions).LoadModel)
}

func readWith[T any](ctx context.Context, s Source, steps Steps, load func(*cli.ProjectOptions, context.Context) (T, error)) (result T, warnings []string, err error) {
	var envFiles []string
	warnings = warningsOf(func() {
		defer func() { // compose-go panics on some wrongly typed values that its schema accepts.
			if cause := recover(); cause != nil {
				err = fmt.Errorf("a value has the wrong type: %v", cause)
			}
		}()
		var options *cli.ProjectOptions
		options, err = s.options(cli.WithInterpolation(!steps.NoInterpolation), cli.WithNormalization(!steps.NoNormalization),
			cli.WithResolvedPaths(!steps.NoPathResolution), cli.WithConsistency(!steps.NoConsistencyCheck))
		if err != nil {
			return
		}
		envFiles = options.EnvFiles
		result, err = load(options, ctx)
		if err != nil {
			err = explain(err, options.ConfigPaths)
		}
	})
	if err != nil && !errors.Is(err, ErrNoFile) {
		err = fmt.Errorf("cannot read the compose file: %w", err)
	}
	return result, append(warnings, envfile.Warnings(envFiles...)...), err
}
