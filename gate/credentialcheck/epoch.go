package credentialcheck

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

const annotationRequiresEpoch = "steading.dev/requires-epoch"

// RequireEpoch annotates an Account that is about to be created as requiring an epoch. The epoch is in the status, which cannot be written
// together with a new object. Without the annotation, the new Account would look like an Account of v0.5.0 until its epoch is written.
func RequireEpoch(account metav1.Object) {
	annotations := account.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations[annotationRequiresEpoch] = "true"
	account.SetAnnotations(annotations)
}

// AwaitsEpoch reports whether an Account has the annotation that [RequireEpoch] sets, and no epoch yet. Such an Account is not in use,
// because its [AccountID] is going to change.
func AwaitsEpoch(a *v1alpha1.Account) bool {
	return a.Annotations[annotationRequiresEpoch] == "true" && a.Status.Epoch == ""
}

// EnsureEpoch sets the first epoch of an Account that awaits it. The caller writes the status.
func EnsureEpoch(a *v1alpha1.Account) {
	if AwaitsEpoch(a) {
		NewEpoch(&a.Status)
	}
}
