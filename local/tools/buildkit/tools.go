//go:build tools

// Package tools pins BuildKit, which builds images on the local platform.
package tools

import (
	_ "github.com/moby/buildkit/cmd/buildctl"
	_ "github.com/moby/buildkit/cmd/buildkitd"
)
