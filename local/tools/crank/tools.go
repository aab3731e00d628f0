//go:build tools

// Package tools pins Crossplane's own command line tool. The newer tool, which has its own module, is not available.
package tools

import _ "github.com/crossplane/crossplane/v2/cmd/crank"
