//go:build tools

// Package tools pins the provider of the example that extends the platform.
package tools

import _ "github.com/crossplane-contrib/provider-kubernetes/cmd/provider"
