package ensure

import (
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Differs reports whether have needs an update to match want. It compares want's labels and annotations, and the spec. For kinds without a
// spec it compares the data, the rules, the subjects, or whether a ServiceAccount's token is mounted.
//
// A typed want must include the API server's defaults. For an unstructured want, the spec is compared with [Within].
func Differs(want, have client.Object) bool {
	if !contains(have.GetLabels(), want.GetLabels()) || !contains(have.GetAnnotations(), want.GetAnnotations()) {
		return true
	}
	if w, ok := want.(*unstructured.Unstructured); ok {
		h, ok := have.(*unstructured.Unstructured)
		return !ok || !Within(w.Object["spec"], h.Object["spec"])
	}
	return slices.ContainsFunc(ownedFields(want), func(name string) bool {
		return !equality.Semantic.DeepEqual(field(want, name).Interface(), field(have, name).Interface())
	})
}

// Merge returns a copy of have in which everything that [Differs] compares is set as in want.
func Merge(want, have client.Object) client.Object {
	out, _ := have.DeepCopyObject().(client.Object)
	out.SetLabels(labels.Merge(have.GetLabels(), want.GetLabels()))
	out.SetAnnotations(labels.Merge(have.GetAnnotations(), want.GetAnnotations()))
	if w, ok := want.(*unstructured.Unstructured); ok {
		o, _ := out.(*unstructured.Unstructured)
		o.Object["spec"] = w.Object["spec"]
		return o
	}
	for _, name := range ownedFields(want) {
		field(out, name).Set(field(want, name))
	}
	return out
}

// ownedFields names the mutable fields of a typed object that are reconciled.
func ownedFields(obj client.Object) []string {
	switch obj.(type) {
	case *corev1.Namespace:
		return nil
	case *corev1.ServiceAccount:
		return []string{"AutomountServiceAccountToken"}
	case *corev1.Secret:
		return []string{"Data"}
	case *corev1.ConfigMap:
		return []string{"Data", "BinaryData"}
	case *rbacv1.Role, *rbacv1.ClusterRole:
		return []string{"Rules"}
	case *rbacv1.RoleBinding, *rbacv1.ClusterRoleBinding:
		return []string{"Subjects"}
	default:
		return []string{"Spec"}
	}
}

func field(obj client.Object, name string) reflect.Value {
	return reflect.ValueOf(obj).Elem().FieldByName(name)
}

// immutable reports whether have must be recreated to match want.
func immutable(want, have client.Object) bool {
	switch have.(type) {
	case *rbacv1.RoleBinding, *rbacv1.ClusterRoleBinding:
		return !field(want, "RoleRef").Equal(field(have, "RoleRef"))
	case *corev1.Secret:
		return !field(want, "Type").IsZero() && !field(want, "Type").Equal(field(have, "Type"))
	default:
		return false
	}
}

// Within reports whether have matches want, ignoring extra fields such as defaults. A nil in want requires the field to be
// absent. An empty list or map matches an absent one.
func Within(want, have any) bool {
	switch w := want.(type) {
	case map[string]any:
		h, ok := have.(map[string]any)
		if !ok {
			return len(w) == 0 && have == nil
		}
		for k := range w {
			if !Within(w[k], h[k]) {
				return false
			}
		}
		return true
	case []any:
		h, ok := have.([]any)
		if !ok || len(h) != len(w) {
			return len(w) == 0 && have == nil
		}
		for i := range w {
			if !Within(w[i], h[i]) {
				return false
			}
		}
		return true
	default:
		return equality.Semantic.DeepEqual(want, have)
	}
}

func contains(have, want map[string]string) bool {
	for k, v := range want {
		if have[k] != v {
			return false
		}
	}
	return true
}
