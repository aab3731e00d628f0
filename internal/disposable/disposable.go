// Package disposable decides which environments are meant to expire, so that they need neither scheduled backups nor warnings.
package disposable

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Is reports whether an environment is a preview, the sandbox of a coding agent, or a builder.
func Is(e *steading.Environment) bool { return ByMetadata(e, e.Spec.Builder != nil) }

// ByMetadata is like [Is], for a caller that does not have the claim's spec.
func ByMetadata(claim metav1.Object, isBuilder bool) bool {
	return isBuilder || claim.GetAnnotations()[names.AnnotationPullRequest] != "" || claim.GetLabels()[names.LabelAgent] != ""
}
