//go:build tools

// Package tools pins the programs that give environments their names and certificates in tests.
package tools

import _ "github.com/letsencrypt/pebble/v2/cmd/pebble"
