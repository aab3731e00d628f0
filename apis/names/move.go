package names

import "time"

// Annotations that the command move writes.
const (
	// AnnotationMove on an Environment records, as JSON, that an unfinished move has stopped it. On a TenantExport, it marks the backup of a
	// move, and holds the parts of the claim that the backup does not have.
	AnnotationMove = "steading.dev/move"
	// AnnotationCheckOnly on a TenantExport, set to true, only tests the access to the bucket, and lists the data that a backup of the
	// stopped environment would omit. The export pauses nothing, and ends in the phase Skipped.
	AnnotationCheckOnly = "steading.dev/check-only"
	// AnnotationPlanMove, set to true, accompanies [AnnotationPlanFor]. The plan is then for moving that environment to another context.
	AnnotationPlanMove = "steading.dev/plan-move"
)

// MoveExport returns the name of the TenantExport from which an environment is recreated on another context.
func MoveExport(environment string, at time.Time) string {
	return environment + at.UTC().Format("-move-20060102-150405")
}
