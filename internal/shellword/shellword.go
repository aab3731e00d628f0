// Package shellword quotes text as one word of a POSIX shell.
//
// The results must not change. They are part of pod specs and of committed manifests, so another spelling of the same word would restart
// environments after an upgrade.
package shellword

import (
	"regexp"
	"strings"
)

var plain = regexp.MustCompile(`^[A-Za-z0-9_./:@+-]+$`)

// Quote returns text in single quotes.
func Quote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

// QuoteIfNeeded is like [Quote], but returns text unchanged if it is not empty and has no character that a shell might interpret.
func QuoteIfNeeded(text string) string {
	if plain.MatchString(text) {
		return text
	}
	return Quote(text)
}
