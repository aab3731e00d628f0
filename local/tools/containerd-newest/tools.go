//go:build tools

// Package tools pins the containerd that make test-node-newest builds. Debian's containerd cannot mount images as volumes.
package tools

import (
	_ "github.com/containerd/containerd/v2/cmd/containerd"
	_ "github.com/containerd/containerd/v2/cmd/containerd-shim-runc-v2"
)
