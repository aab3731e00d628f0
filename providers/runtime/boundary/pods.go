package boundary

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/imagerepo"
)

// wantedNamespace returns the desired namespace, including the settings that the admission policies enforce on its pods: the class and the
// allowed images. Settings that no longer apply are set to empty values, because server-side apply would not remove metadata that was set
// at creation.
func (e *external) wantedNamespace(p v1alpha1.BoundaryParameters, have *corev1.Namespace) *corev1.Namespace {
	ns := namespace(p)
	class.Mark(ns, have, p.Class)
	class.MarkReserved(ns, have, p.Reserved)
	images := p.AllowedImages
	if unit, valid := imagerepo.Of(e.unitImage); valid && len(images) > 0 {
		images = append(slices.Clip(images), unit)
	}
	if len(images) > 0 || have != nil && have.Annotations[names.AnnotationAllowedImages] != "" {
		metav1.SetMetaDataAnnotation(&ns.ObjectMeta, names.AnnotationAllowedImages, strings.Join(images, ","))
	}
	return ns
}

// withExtended adds the extended resources of a class to a quota's limits.
func withExtended(c *v1alpha1.GrantedClass, hard corev1.ResourceList) corev1.ResourceList {
	for name, amount := range c.GetExtendedResources() {
		hard[corev1.ResourceName(corev1.DefaultResourceRequestsPrefix+name)] = *resource.NewQuantity(amount, resource.DecimalSI)
	}
	return hard
}
