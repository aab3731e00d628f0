// Package machines embeds the files that an operator installs on an engine node.
package machines

import _ "embed" // Required for go:embed.

// Firewall is the script that confines the workloads of a docker host.
//
//go:embed steading-firewall
var Firewall string
