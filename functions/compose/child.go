package compose

import (
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ObjectMeta returns the metadata of a managed resource. It includes the finalizer, so that the resource's controller does not have to add
// it. That saves a write, and an event on the composite that would count toward Crossplane's circuit breaker.
func ObjectMeta(name string, id runtimev1.Identity) metav1.ObjectMeta {
	labels := map[string]string{names.LabelTenant: id.Tenant, names.LabelComposite: string(id.UID)}
	if id.Environment != "" {
		labels[names.LabelEnvironment] = id.Environment
	}
	return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name, Labels: labels, Finalizers: []string{names.Finalizer}}
}
