//go:build tools

// Package tools pins the OpenFGA version that the OpenFGA backup recipe is tested against.
package tools

import _ "github.com/openfga/openfga/cmd/openfga"
