// Package docs embeds the parts of the documentation that commands display.
package docs

import _ "embed"

// Reasons is reasons.yaml: what each reason of a condition means, and what to do about it.
//
//go:embed reasons.yaml
var Reasons []byte

// ComposeCommands is the documentation page whose table lists the equivalent of each command and flag of docker compose.
//
//go:embed reference/compose.md
var ComposeCommands string
