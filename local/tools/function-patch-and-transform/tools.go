//go:build tools

// Package tools pins the function of the example that extends the platform.
package tools

import _ "github.com/crossplane-contrib/function-patch-and-transform"
