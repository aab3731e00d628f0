//go:build tools

// Package tools pins the binaries that provide DNS records and certificates for environments in tests.
package tools

import _ "github.com/letsencrypt/pebble/v2/cmd/pebble"
