// Package gomodule reads pinned Go modules of other projects from Go's module cache, without adding them to go.mod.
package gomodule

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
)

// A Module identifies a pinned Go module of another project.
type Module struct {
	// Path is the module's path@version.
	Path string
	// Sum is the module's checksum, in the format of go.sum.
	Sum string
}

// Dir returns the module's directory, and verifies it against the pinned checksum. If the module is not cached, Dir downloads it from
// outside any module, so that no go.mod is changed.
func (m Module) Dir(ctx context.Context) (string, error) {
	cmd := exec.CommandContext(ctx, "go", "mod", "download", "-json", m.Path) //nolint:gosec // A pinned module.
	cmd.Dir = os.TempDir()
	cmd.Env = append(os.Environ(), "GOFLAGS=", "GOWORK=off", "GO111MODULE=on")
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	ran := cmd.Run()
	var got struct {
		Dir   string `json:"Dir"`
		Sum   string `json:"Sum"`
		Error string `json:"Error"`
	}
	if err := json.Unmarshal(stdout.Bytes(), &got); err != nil || got.Error != "" {
		return "", fmt.Errorf("cannot download module %s: %w: %s%s", m.Path, errors.Join(ran, err), got.Error, stderr.String())
	}
	if got.Sum != m.Sum {
		return "", fmt.Errorf("cannot use module %s: it has the checksum %s and not %s", m.Path, got.Sum, m.Sum)
	}
	return got.Dir, nil
}
