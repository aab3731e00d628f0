//go:build tools

// Package tools pins the metrics-server that usage sampling is tested against.
package tools

import _ "sigs.k8s.io/metrics-server/cmd/metrics-server"
