//go:build tools

// Package tools pins the Gitea runner that runner pools are tested with.
package tools

import _ "gitea.com/gitea/runner"
