package framework

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/adoption"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// Stamp marks an object that a controller creates with its owner's identity, in both labels and annotations. The labels are for selectors.
// The annotations preserve the identity if the labels are changed.
func Stamp(obj client.Object, id v1alpha1.Identity) {
	obj.SetLabels(labels.Merge(obj.GetLabels(), Labels(id)))
	obj.SetAnnotations(labels.Merge(obj.GetAnnotations(), stampOf(id)))
}

// Labels returns the labels that [Stamp] sets.
func Labels(id v1alpha1.Identity) map[string]string {
	l := stampOf(id)
	l[names.LabelManagedBy] = names.ManagedBy
	return l
}

// Stamped reports whether the object carries the whole stamp of the identity.
func Stamped(obj client.Object, id v1alpha1.Identity) bool {
	for k, v := range stampOf(id) {
		if obj.GetLabels()[k] != v || obj.GetAnnotations()[k] != v {
			return false
		}
	}
	return obj.GetLabels()[names.LabelManagedBy] == names.ManagedBy
}

// IdentityOf returns the identity that an object carries, or false if it carries none.
func IdentityOf(obj client.Object) (v1alpha1.Identity, bool) {
	at := func(key string) string {
		if v, ok := obj.GetAnnotations()[key]; ok {
			return v
		}
		return obj.GetLabels()[key]
	}
	id := v1alpha1.Identity{
		Tenant:      at(names.LabelTenant),
		Environment: at(names.LabelEnvironment),
		UID:         types.UID(at(names.LabelComposite)),
	}
	return id, id.UID != ""
}

// Ours returns nil if an existing object carries the identity, or one that it may adopt. adoptFrom is the claim's
// steading.dev/adopt-from annotation. Otherwise it returns a [NotOursError], and the caller must neither change nor delete the
// object.
func Ours(obj client.Object, id v1alpha1.Identity, adoptFrom string) error {
	found, ok := IdentityOf(obj)
	if ok && found == id {
		return nil
	}
	if ok && slices.Contains(adoption.UIDs(adoptFrom), string(found.UID)) && found.Tenant == id.Tenant && found.Environment == id.Environment {
		return nil
	}
	e := &NotOursError{What: ensure.Describe(obj), Want: id}
	if ok {
		e.Found = &found
	}
	return e
}

// LeftByPredecessor reports whether an object is being deleted, and belongs to an earlier environment with the same tenant and name.
func LeftByPredecessor(obj client.Object, id v1alpha1.Identity) bool {
	found, ok := IdentityOf(obj)
	return ok && obj.GetDeletionTimestamp() != nil && found.Tenant == id.Tenant && found.Environment == id.Environment && found.UID != id.UID
}

// A NotOursError means that an object with the wanted name exists, but has another owner.
type NotOursError struct {
	// What names the existing object, by kind and name.
	What string
	// Found is the identity that the object carries, or nil if it carries none.
	Found *v1alpha1.Identity
	// Want is the identity that the object should carry.
	Want v1alpha1.Identity
}

// Error describes the existing object and the remedy.
func (e *NotOursError) Error() string {
	switch {
	case e.Found == nil:
		return fmt.Sprintf("%s exists and was not created by Steading, so it is neither changed nor deleted: delete or rename it, or delete this claim", e.What)
	case e.Found.Tenant != e.Want.Tenant || e.Found.Environment != e.Want.Environment:
		return fmt.Sprintf("%s exists and belongs to %s (composite %s), so it is neither changed nor deleted: delete that owner first, or delete this claim",
			e.What, owner(*e.Found), e.Found.UID)
	default:
		return fmt.Sprintf("%s exists and belongs to another %s (composite %s, this claim's composite is %s), so it is neither changed nor deleted: "+
			"to adopt it, ask an operator to set the annotation %s: %s on the claim",
			e.What, owner(*e.Found), e.Found.UID, e.Want.UID, names.AnnotationAdoptFrom, e.Found.UID)
	}
}

func stampOf(id v1alpha1.Identity) map[string]string {
	s := map[string]string{names.LabelTenant: id.Tenant, names.LabelComposite: string(id.UID)}
	if id.Environment != "" {
		s[names.LabelEnvironment] = id.Environment
	}
	return s
}

func owner(id v1alpha1.Identity) string {
	if id.Environment == "" {
		return "tenant " + id.Tenant
	}
	return "environment " + id.Tenant + "/" + id.Environment
}
