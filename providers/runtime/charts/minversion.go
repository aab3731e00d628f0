package charts

import (
	"fmt"

	"github.com/Masterminds/semver/v3"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Release is the version of Steading.
const Release = "v0.11.0"

// An IncompatibleError means that a chart is incompatible with this version of Steading. Retrying does not help.
type IncompatibleError struct{ Why string }

// Error returns the chart's requirement and the remedy.
func (e *IncompatibleError) Error() string { return e.Why }

// CheckMinVersion returns an [IncompatibleError] if the chart in an archive requires a later version of Steading.
func CheckMinVersion(archive []byte) error {
	annotations, _ := Annotations(archive) // Ignore the error: rendering reports a better one for an invalid archive.
	named, found := annotations[v1alpha1.AnnotationMinVersion]
	if !found {
		return nil
	}
	switch oldest, err := semver.NewVersion(named); {
	case err != nil:
		return &IncompatibleError{fmt.Sprintf("the chart's annotation %s is %.40q, which is not a version: use a version such as %s",
			v1alpha1.AnnotationMinVersion, named, Release)}
	case oldest.GreaterThan(semver.MustParse(Release)):
		return &IncompatibleError{fmt.Sprintf("the chart needs Steading v%.40s or later, but the platform runs %s: choose an earlier version of the chart, "+
			"or ask the operator to upgrade Steading", oldest, Release)}
	default:
		return nil
	}
}
