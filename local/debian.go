package local

import (
	"context"
	"maps"
	"slices"
)

// InstallPrograms installs Debian's package for each program that is missing. The keys are the programs' paths.
func InstallPrograms(ctx context.Context, progress func(string), what string, packages map[string]string) error {
	var needs []need
	for _, program := range slices.Sorted(maps.Keys(packages)) {
		needs = append(needs, need{program, packages[program]})
	}
	return provide(ctx, progress, what, needs)
}
