// Package docs embeds the part of the manual that programs show.
package docs

import _ "embed"

// Reasons is reasons.yaml: what each reason of a condition means, and what to do about it.
//
//go:embed reasons.yaml
var Reasons []byte

// ComposeCommands is the page whose table says what becomes of each command and flag of docker compose.
//
//go:embed reference/compose.md
var ComposeCommands string
