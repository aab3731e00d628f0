package chartfeatures

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Annotation on a Placement lists all features that its claim needs, oldest first and separated by commas. The request's field feature
// names only the newest, because providers up to v0.8.0 read that field as a single name. Functions up to v0.8.0 set only the field.
const Annotation = "steading.dev/chart-features"

// Record sets the annotation of a new Placement.
func Record(p *runtimev1.Placement, used []runtimev1.ChartFeature) {
	if len(used) > 0 {
		metav1.SetMetaDataAnnotation(&p.ObjectMeta, Annotation, Format(used))
	}
}

// Recorded returns the features in a Placement's annotation.
func Recorded(p *runtimev1.Placement) []runtimev1.ChartFeature {
	return Parse(p.Annotations[Annotation])
}

// Format joins features with commas.
func Format(list []runtimev1.ChartFeature) string {
	names := make([]string, len(list))
	for i, name := range list {
		names[i] = string(name)
	}
	return strings.Join(names, ",")
}

// Parse splits a list of features at its commas.
func Parse(text string) (list []runtimev1.ChartFeature) {
	for name := range strings.SplitSeq(text, ",") {
		if trimmed := strings.TrimSpace(name); trimmed != "" {
			list = append(list, runtimev1.ChartFeature(trimmed))
		}
	}
	return list
}
