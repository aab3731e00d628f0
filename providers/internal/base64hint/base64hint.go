// Package base64hint provides a hint for a rejected credential that was copied without decoding it from base64.
package base64hint

import (
	"bytes"
	"encoding/base64"
)

// Advice is the hint for a value for which [Applies] returns true.
const Advice = "the value appears to be still base64 encoded, as kubectl get secret prints it: decode it with base64 -d, and store the result"

// Applies reports whether a value is base64-encoded text. A random token may also be valid base64, but does not decode to text. The result
// is a heuristic: use it to explain a rejection, never to reject a value.
func Applies(value string) bool {
	const shortest = 6
	text, err := base64.StdEncoding.DecodeString(value)
	return err == nil && len(text) >= shortest && !bytes.ContainsFunc(text, func(r rune) bool { return r > '~' || r < ' ' && r != '\n' && r != '\r' })
}
