package containercmd

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/kubectl/cli/envfile"
	"github.com/steading-dev/steading/kubectl/project"
)

// withVariablesOfFiles adds the variables of --env-from-file to those of -e, all as NAME=VALUE. As under docker compose, the first
// definition of a name applies, and a file can refer only to the variables that precede it.
func withVariablesOfFiles(variables, files []string) ([]string, error) {
	for _, file := range files {
		earlier := types.NewMapping(variables)
		read, err := envfile.Load(envfile.Parse, earlier.Resolve, file)
		if err != nil {
			return nil, fmt.Errorf("the command has not run, since --env-from-file %s cannot be read: %w", file, err)
		}
		for _, name := range slices.Sorted(maps.Keys(read)) {
			if _, defined := earlier[name]; !defined {
				variables = append(variables, name+"="+read[name])
			}
		}
	}
	return variables, nil
}

// withOwnValues resolves each -e NAME that has no value. It takes the value from the shell, or else from .env or --env-file. It drops a
// name that is set in none of them.
func withOwnValues(ctx context.Context, files *project.Files, p *project.Project, variables []string) (all []string, _ error) {
	if p == nil && slices.ContainsFunc(variables, func(v string) bool { return !strings.Contains(v, "=") }) {
		var err error
		p, err = files.Read(ctx)
		if err != nil && files.Given() {
			return nil, err
		}
	}
	lookup := os.LookupEnv
	if p != nil && p.Compose != nil {
		lookup = p.Compose.Environment.Resolve
	}
	for _, v := range variables {
		if strings.Contains(v, "=") {
			all = append(all, v)
		} else if value, set := lookup(v); set {
			all = append(all, v+"="+value)
		}
	}
	return all, nil
}
