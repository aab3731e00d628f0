//go:build tools

// Package tools pins KWOK, which simulates a local plane's node.
package tools

import _ "sigs.k8s.io/kwok/cmd/kwok"
