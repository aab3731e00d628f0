// Package base64hint explains a refused credential that was copied without decoding it.
package base64hint

import (
	"bytes"
	"encoding/base64"
)

// Advice is the hint for a value to which it [Applies].
const Advice = "it looks as if it is still base64 encoded, as kubectl get secret prints it: decode it with base64 -d, and store the result"

// Applies reports whether a value is text in base64. A random token may be valid base64 too, but does not decode to text.
// It is a guess: use it to explain a refusal, never to refuse.
func Applies(value string) bool {
	const shortest = 6
	text, err := base64.StdEncoding.DecodeString(value)
	return err == nil && len(text) >= shortest && !bytes.ContainsFunc(text, func(r rune) bool { return r > '~' || r < ' ' && r != '\n' && r != '\r' })
}
