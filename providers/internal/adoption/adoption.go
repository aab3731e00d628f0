// Package adoption reads and writes the value of the annotation steading.dev/adopt-from, a list of composites' UIDs with the newest first.
// A Tenant needs several UIDs, because each recovery gives it a new UID, and its bundles keep the UID under which they were written.
package adoption

import (
	"slices"
	"strings"
)

// UIDs returns the UIDs in an annotation's value.
func UIDs(value string) []string { return strings.Fields(strings.ReplaceAll(value, ",", " ")) }

// Join returns the value that lists each UID of the given values once.
func Join(values ...string) string {
	var all []string
	for _, uid := range UIDs(strings.Join(values, ",")) {
		if !slices.Contains(all, uid) {
			all = append(all, uid)
		}
	}
	return strings.Join(all, ",")
}
