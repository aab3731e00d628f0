//go:build tools

// Package tools pins the OpenFGA that its recipe is tested against.
package tools

import _ "github.com/openfga/openfga/cmd/openfga"
