package local

import (
	"context"
	"errors"
	"maps"
	"runtime"
	"slices"

	"github.com/steading-dev/steading/local/hostcheck"
	"github.com/steading-dev/steading/local/internal/apt"
)

// CanRunNode installs the packages that a real node needs. If this machine cannot run a node, the error gives the reason and the remedy.
func CanRunNode(ctx context.Context, progress func(string)) error {
	if runtime.GOOS != "linux" {
		return errors.New("cannot run a real node: it needs Linux")
	}
	if !hostcheck.Privileged() {
		return errors.New("cannot run a real node: containers and networks need root: run this as root, or through `make up`, which uses sudo or docker")
	}
	return apt.Provide(ctx, progress, "a real node", apt.Node...)
}

// CanRunExamples is like [CanRunNode], but also installs the packages for the node's uplink and for the BusyBox image.
func CanRunExamples(ctx context.Context, progress func(string)) error {
	if err := CanRunNode(ctx, progress); err != nil {
		return err
	}
	return apt.Provide(ctx, progress, "a real node", apt.Examples...)
}

// InstallPrograms installs the Debian package for each missing binary. packages maps the binaries' paths to package names.
func InstallPrograms(ctx context.Context, progress func(string), what string, packages map[string]string) error {
	var needs []apt.Need
	for _, program := range slices.Sorted(maps.Keys(packages)) {
		needs = append(needs, apt.Need{Program: program, Package: packages[program]})
	}
	return apt.Provide(ctx, progress, what, needs...)
}
