package build

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
)

// binary builds a command reproducibly. The result depends only on the sources, the Go version and BuildFlags, not on paths, git or
// the caller's environment.
func (o Options) binary(ctx context.Context, pkg string, p v1.Platform) ([]byte, error) {
	dir, err := os.MkdirTemp("", "steading-build-")
	if err != nil {
		return nil, fmt.Errorf("cannot build %s: %w", pkg, err)
	}
	defer os.RemoveAll(dir) //nolint:errcheck // A temporary folder.
	out := filepath.Join(dir, "binary")
	args := append([]string{"build", "-trimpath", "-buildvcs=false", "-ldflags", "-s -w -buildid=", "-o", out}, o.BuildFlags...)
	cmd := exec.CommandContext(ctx, "go", append(args, pkg)...) //nolint:gosec // G204: a package of ours.
	cmd.Dir = o.RepoDir
	cmd.Env = goEnvironment(os.Environ(), p)
	log := &bytes.Buffer{}
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("cannot build %s for %s: %w\n%s", pkg, p.String(), err, strings.TrimSpace(log.String()))
	}
	b, err := os.ReadFile(out) //nolint:gosec // G304: just made.
	if err != nil {
		return nil, fmt.Errorf("cannot build %s: %w", pkg, err)
	}
	return b, nil
}

// goEnvironment returns the caller's environment with fixed values for the variables that affect a binary.
func goEnvironment(environ []string, p v1.Platform) []string {
	fixed := map[string]string{
		"CGO_ENABLED": "0", "GOOS": p.OS, "GOARCH": p.Architecture, "GOFLAGS": "-mod=readonly", "GOWORK": "off", "GOEXPERIMENT": "",
		"GO386": "", "GOAMD64": "", "GOARM": "", "GOARM64": "", "GODEBUG": "", "GOFIPS140": "",
	}
	var out []string
	for _, kv := range environ {
		if k, _, _ := strings.Cut(kv, "="); k != "" {
			if _, ok := fixed[k]; !ok {
				out = append(out, kv)
			}
		}
	}
	for k, v := range fixed {
		if v != "" {
			out = append(out, k+"="+v)
		}
	}
	if p.Architecture == "arm" && p.Variant != "" {
		out = append(out, "GOARM="+strings.TrimPrefix(p.Variant, "v"))
	}
	return out
}
