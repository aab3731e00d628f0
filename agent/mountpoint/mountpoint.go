// Package mountpoint interprets the mounts in /proc/self/mountinfo.
package mountpoint

import "strings"

var escapes = strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`)

// Decode restores the characters that the kernel escapes in a mount point.
func Decode(path string) string { return escapes.Replace(path) }
