//go:build tools

// Package tools pins the Crossplane CLI.
package tools

import _ "github.com/crossplane/cli/v2/cmd/crossplane"
