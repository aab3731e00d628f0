//go:build tools

// Package tools pins crank, the command line tool in Crossplane's main module. The newer Crossplane CLI, which has its own module, is not
// available.
package tools

import _ "github.com/crossplane/crossplane/v2/cmd/crank"
