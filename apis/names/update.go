package names

import "time"

// AnnotationUpdate on an Environment triggers one check of the registries for each new value, and applies the available updates.
const AnnotationUpdate = "steading.dev/update"

// UpdateExport is the TenantExport that precedes an update of an environment.
func UpdateExport(environment string, at time.Time) string {
	return environment + at.UTC().Format("-update-20060102-150405")
}

// UpdateRestore returns the name of the TenantRestore that follows a failed update. The name has at most 63 characters.
func UpdateRestore(environment string, at time.Time) string {
	return environment + at.UTC().Format("-back-20060102-150405")
}
