package v1alpha1

import (
	"encoding/base64"
	"strings"
)

// caBundleOf decodes text as base64, ignoring white space. If text is not base64, such as PEM, it is returned unchanged.
func caBundleOf(text string) []byte {
	compact := strings.TrimRight(strings.Join(strings.Fields(text), ""), "=")
	if decoded, err := base64.RawStdEncoding.DecodeString(compact); err == nil && len(decoded) > 0 {
		return decoded
	}
	return []byte(text)
}
