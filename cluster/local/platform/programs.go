package platform

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/steading-dev/steading/cluster/local"
	"github.com/steading-dev/steading/cluster/local/toolchain"
)

// programs are the paths of our own binaries, by component.
type programs map[string]string

// buildPrograms builds function and providers from the source tree.
func (p *Platform) buildPrograms(ctx context.Context) (programs, error) {
	sources := map[string]string{Function: "./functions/cmd"}
	for _, name := range p.options.Providers {
		sources[name] = providers[name]
	}
	if slices.Contains(p.options.Providers, EngineProvider) { // It looks for the shim in its own folder.
		sources["steading-shim-"+runtime.GOARCH] = "./providers/engine/process/shim"
	}
	built := programs{}
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		p.say("building " + name)
		path, err := p.buildProgram(ctx, name, sources[name])
		if err != nil {
			return nil, err
		}
		built[name] = path
	}
	return built, nil
}

// buildProgram builds into the user's cache folder, so that an unchanged program is not linked again. It returns a copy, so that
// another build cannot replace a running program.
func (p *Platform) buildProgram(ctx context.Context, name, pkg string) (string, error) {
	cache, err := local.CacheDir("bin")
	if err != nil {
		return "", err
	}
	built := filepath.Join(cache, name)
	unlock, err := local.Lock(ctx, built+".lock", func() { p.say("waiting for another process that builds " + name) })
	if err != nil {
		return "", err
	}
	defer unlock()
	args := slices.Concat([]string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-w", "-o", built}, toolchain.BuildFlags(), []string{pkg})
	cmd := exec.CommandContext(ctx, "go", args...) //nolint:gosec // A package of ours.
	cmd.Dir = p.source
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("cannot build %s from %s: %w: %s", name, pkg, err, bytes.TrimSpace(out))
	}
	path := filepath.Join(p.Bin(), name)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", err
	}
	b, err := os.ReadFile(built) //nolint:gosec // Just built.
	if err != nil {
		return "", err
	}
	if old, err := os.ReadFile(path); err == nil && bytes.Equal(old, b) { //nolint:gosec // What was built before.
		return path, nil
	}
	if err := os.WriteFile(path+".new", b, 0o700); err != nil { //nolint:gosec // A program has to be executable.
		return "", err
	}
	return path, os.Rename(path+".new", path)
}
