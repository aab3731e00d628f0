package compose

import (
	"context"
	"errors"
	"fmt"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/types"
)

// Steps disable parts of the loading, like the flags of docker compose config. The zero value runs all parts.
type Steps struct {
	NoInterpolation, NoNormalization, NoPathResolution, NoConsistencyCheck bool
}

// Resolve returns the project as docker compose reads it, with the library's warnings. Unlike [Load], it prepares nothing for a
// translation, and it leaves the services' env_file unread.
func Resolve(ctx context.Context, s Source, steps Steps) (*types.Project, []string, error) {
	return readWith(ctx, s, steps, (*cli.ProjectOptions).LoadProject)
}

// Model returns the merged files as plain data. Unlike a project, that can hold variables which are not interpolated.
func Model(ctx context.Context, s Source, steps Steps) (map[string]any, []string, error) {
	return readWith(ctx, s, steps, (*cli.ProjectOptions).LoadModel)
}

func readWith[T any](ctx context.Context, s Source, steps Steps, load func(*cli.ProjectOptions, context.Context) (T, error)) (result T, warnings []string, err error) {
	warnings = warningsOf(func() {
		defer func() { // The library asserts the types of some values that its schema lets through.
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
		result, err = load(options, ctx)
		if err != nil {
			err = explain(err, options.ConfigPaths)
		}
	})
	if err != nil && !errors.Is(err, ErrNoFile) {
		err = fmt.Errorf("cannot read the compose file: %w", err)
	}
	return result, warnings, err
}
