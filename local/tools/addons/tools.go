//go:build tools

// Package tools pins the addons of a real node: CoreDNS, a volume provisioner and a network policy controller.
package tools

import (
	_ "sigs.k8s.io/kube-network-policies/cmd"
)
