package class

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Mark records a class in the label and annotations of the namespace ns, for the admission policy. The parameter "have" is the existing
// namespace. Keys that remain there from an earlier class, and that c does not use, are set to empty strings. Both c and "have" may be
// nil.
func Mark(ns, have *corev1.Namespace, c *v1alpha1.GrantedClass) {
	have = cmp.Or(have, &corev1.Namespace{})
	if c != nil || have.Labels[names.LabelClass] != "" {
		metav1.SetMetaDataLabel(&ns.ObjectMeta, names.LabelClass, c.GetName())
	}
	for key, value := range annotations(c) {
		if value != "" || have.Annotations[key] != "" {
			metav1.SetMetaDataAnnotation(&ns.ObjectMeta, key, value)
		}
	}
}

// Marked reports whether a namespace is marked with this class, or with no class if c is nil.
func Marked(ns *corev1.Namespace, c *v1alpha1.GrantedClass) bool {
	for key, value := range annotations(c) {
		if ns.Annotations[key] != value {
			return false
		}
	}
	return ns.Labels[names.LabelClass] == c.GetName()
}

// annotations returns a class's namespace annotations, with the same keys for every class. All values are empty for nil.
func annotations(c *v1alpha1.GrantedClass) map[string]string {
	var tolerations, userNamespace string
	if c != nil {
		tolerations = strings.Join(tolerated(c), ",")
	}
	s := cmp.Or(c, &v1alpha1.GrantedClass{}).ClassSettings
	if s.UserNamespace {
		userNamespace = "true"
	}
	return map[string]string{
		names.AnnotationRuntimeClass:      s.RuntimeClassName,
		names.AnnotationUserNamespace:     userNamespace,
		names.AnnotationNodeSelector:      labels.Set(NodeSelector(s)).String(),
		names.AnnotationTolerations:       tolerations,
		names.AnnotationStorageClass:      s.StorageClassName,
		names.AnnotationExtendedResources: strings.Join(slices.Sorted(maps.Keys(s.ExtendedResources)), ","),
	}
}
